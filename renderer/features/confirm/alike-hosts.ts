import type { PlannedStep } from '../../../shared/contract/plans.ts';
import { same, type Some } from '../../components/same.ts';

/** The steps on one host. */
export type HostSteps = Some<PlannedStep>;

/**
 * The steps of a plan by host, in groups of hosts on which the same is done: with the same steps, and the same things in them,
 * whatever is written into their files.
 */
export const alikeHosts = (steps: readonly PlannedStep[]): Some<HostSteps>[] =>
  same(
    same(steps, ({ host }) => [host]),
    (own) => own.map(({ title, risk, satisfied, changes }) => [title, risk, satisfied, changes.map(whatOf)]),
  );

/** The names of some hosts, in the order in which people count. */
export const namesOf = (hosts: readonly HostSteps[]): string[] => hosts.map(([{ host }]) => host).sort(numerically.compare);
const numerically = new Intl.Collator('en', { numeric: true });

const whatOf = ({ what, kind, argv }: PlannedStep['changes'][number]) => [kind, argv?.[0] ?? what];
