import type { PlannedStep } from '../../contract/plans.ts';
import { type NamedCluster, practiceLabels } from '../../bundle/practice/labels.ts';
import type { Language } from '../../model/language.ts';
import { findResourceKind } from '../../plan/resources/kind-of.ts';
import { translateDifference, translateResourceName } from '../../plan/resources/translate.ts';
import { stepLabel } from '../../operations/step-kinds.ts';
import { runbookMessages } from './markdown-messages.ts';
import { commandLine } from '../../model/text/shell-quoting.ts';

/** The changes on one host, described for a reader. */
export interface HostChanges {
  readonly host: string;
  readonly steps: readonly {
    readonly title: string;
    readonly risk: PlannedStep['risk'];
    /** The step's actions, such as `writes files: /etc/hosts, /etc/fstab`. */
    readonly actions: readonly string[];
  }[];
  readonly services: readonly string[];
  readonly undo: readonly string[];
}

/** What a plan changes, host by host: for the runbook, the change sheet and the screen before the run. */
export function changesByHost(planned: readonly PlannedStep[], language: Language): readonly HostChanges[] {
  const msg = runbookMessages[language];
  const changing = planned.filter(
    ({ satisfied, changes }) => !satisfied && changes.some(({ kind }) => !findResourceKind(kind)?.isTest),
  );
  const hosts = [...new Set(changing.map(({ host }) => host))];
  return hosts.map((host) => {
    const steps = changing.filter((step) => step.host === host);
    const changes = steps.flatMap((step) => step.changes);
    const irreversible = steps.filter(({ risk }) => risk === 'irreversible').map(({ title }) => stepLabel(title, language));
    return {
      host,
      steps: steps.map(({ title, risk, changes }) => ({
        title: stepLabel(title, language),
        risk,
        actions: describeActions(changes, language),
      })),
      services: [...new Set(changes.filter(({ kind }) => findResourceKind(kind)?.isService).map(changeTarget))],
      undo: [
        ...distinctKinds(changes).flatMap(({ undoHint }) => undoHint?.[language] ?? []),
        ...(irreversible.length > 0 ? [msg.irreversibleSteps.replace('{steps}', msg.joinList(irreversible))] : []),
      ],
    };
  });
}

type Change = PlannedStep['changes'][number];

/** The distinct resource kinds of these changes, in order of first appearance. */
const distinctKinds = (changes: readonly Change[]) =>
  [...new Set(changes.map(({ kind }) => findResourceKind(kind)))].filter((kind) => kind !== undefined);

/** The target of a change: `/etc/hosts` for `file /etc/hosts`, or a command's command line. */
const changeTarget = ({ what, kind, argv }: Change): string =>
  argv ? commandLine(argv) : what.slice((findResourceKind(kind)?.namePrefix ?? kind).length + 1);

const describeActions = (changes: readonly Change[], language: Language): string[] =>
  distinctKinds(changes).map((kind) => {
    const targets = [...new Set(changes.filter((change) => findResourceKind(change.kind) === kind).map(changeTarget))];
    const action = kind.action[language];
    if (typeof action === 'function') return action(targets);
    const msg = runbookMessages[language];
    return kind.subject ? msg.labelled(action, msg.joinList(targets)) : action;
  });

/** Renders the plan as Markdown for approval: a description per host, then every diff. Contains no secret. */
export function runbookMarkdown(cluster: NamedCluster, planned: readonly PlannedStep[], language: Language): string {
  const msg = runbookMessages[language];
  const hosts = changesByHost(planned, language);
  const count = (risk?: PlannedStep['risk']) =>
    hosts.flatMap(({ steps }) => steps).filter((s) => !risk || s.risk === risk).length;
  const parts = [
    `# ${escapeInline(msg.title(cluster.name))}`,
    ...(cluster.practice === true ? [`**${practiceLabels[language].note}**`] : []),
    count() === 0 ? msg.nothing : msg.summary(count(), hosts.length, count('irreversible')),
    ...hosts.flatMap(({ host, steps, services, undo }) => [
      `## ${escapeInline(host)}`,
      `### ${msg.changes}`,
      list(
        steps.map(
          ({ title, risk, actions }) =>
            `**${escapeInline(title)}**${msg.parenthesize(msg.risk[risk])}\n${list(actions.map(escapeInline), '  ')}`,
        ),
      ),
      `### ${msg.services}`,
      services.length === 0 ? msg.noServices : list(services.map(escapeInline)),
      `### ${msg.undo}`,
      list(undo.map(escapeInline)),
      ...renderHostDiffs(host, planned, language),
    ]),
  ];
  return `${parts.join('\n\n')}\n`;
}

const list = (items: readonly string[], indent = ''): string => items.map((item) => `${indent}- ${item}`).join('\n');

/** Escapes text for Markdown and collapses it to one line. */
const escapeInline = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').replace(/[\\`*_[\]<>#|]/g, '\\$&');

function renderHostDiffs(host: string, planned: readonly PlannedStep[], language: Language): string[] {
  const diffs = planned
    .filter((step) => step.host === host && !step.satisfied)
    .flatMap((step) => renderStepDiffs(step, language));
  return diffs.length === 0 ? [] : [`### ${runbookMessages[language].details}`, ...diffs];
}

function renderStepDiffs({ title, changes }: PlannedStep, language: Language): string[] {
  const withDiffs = changes.filter(({ differences }) => differences.length > 0);
  return withDiffs.flatMap(({ what, differences }) => {
    const text = differences.map((line) => translateDifference(line.replace(/[\p{Cc}\p{Cf}]+/gu, ' '), language)).join('\n');
    // the fence must be longer than any run of backticks in the text
    const fence = '`'.repeat(Math.max(3, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length + 1)));
    return [
      runbookMessages[language].labelled(
        escapeInline(stepLabel(title, language)),
        escapeInline(translateResourceName(what, language)),
      ),
      `${fence}diff\n${text}\n${fence}`,
    ];
  });
}
