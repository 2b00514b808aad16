import * as addOns from '../components/add-ons.ts';
import { endpointChoices, networkChoices, registryChoices, runtimeChoices } from '../components/chosen.ts';
import * as preparations from '../components/preparations.ts';
import type { Language } from '../model/language.ts';
import * as backup from '../plan/steps/backup.ts';
import * as core from '../plan/steps/core.ts';
import { hooks } from '../plan/steps/hooks.ts';
import * as etcd from '../plan/steps/etcd.ts';
import * as lifecycle from '../plan/steps/node-lifecycle.ts';
import * as healthChecks from '../plan/steps/health-checks.ts';
import * as renewal from '../plan/steps/renewal.ts';
import * as settings from '../plan/steps/settings.ts';
import type { StepKind } from '../plan/step-kind.ts';
import { allOperations } from './requests.ts';
import * as adopted from '../adopt/steps.ts';

/** The kinds of steps of all components and operations. */
export const stepKinds: readonly StepKind[] = [
  ...Object.values(core),
  ...Object.values(hooks),
  ...[...Object.values(preparations), ...Object.values(addOns)].map(({ step }) => step),
  ...[...endpointChoices, ...networkChoices, ...runtimeChoices, ...registryChoices].flatMap(({ steps }) => steps),
  ...Object.values(healthChecks),
  ...Object.values(renewal),
  ...Object.values(lifecycle),
  ...Object.values(backup),
  ...Object.values(settings),
  ...Object.values(etcd),
  ...Object.values(adopted),
  ...allOperations.flatMap(({ steps = [] }) => steps),
];
const byTitle = new Map(stepKinds.map((kind) => [kind.title, kind]));

export const findStepKind = (title: string): StepKind | undefined => byTitle.get(title);

/** The localised label of a step, by its title. Titles from other versions of Barque are shown unchanged. */
export const stepLabel = (title: string, language: Language): string => byTitle.get(title)?.label[language] ?? title;

/** How long a step with this title usually takes, in ms; undefined if it was never measured. */
export const typicalStepMs = (title: string): number | undefined => byTitle.get(title)?.typicalMs;

/** The consequences of skipping a step, by its title; undefined if it must not be skipped or the title is unknown. */
export const skipConsequence = (title: string, language: Language): string | undefined =>
  byTitle.get(title)?.skipWarning?.[language];
