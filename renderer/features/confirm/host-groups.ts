import type { PlannedStep } from '../../../shared/contract/plans.ts';
import { groupByKey, type NonEmptyGroup } from '../../components/group-by-key.ts';
import { init, join } from '../../../shared/plan/steps/core.ts';

/** The steps on one host. */
export type HostSteps = NonEmptyGroup<PlannedStep>;

const isJoiningCluster = (steps: HostSteps): boolean =>
  steps.some(({ title, satisfied }) => !satisfied && (title === init.title || title === join.title));

/** Splits a plan's steps by host, and groups hosts that have the same steps and resources, ignoring file contents. Hosts that join come first. */
export const groupSimilarHosts = (steps: readonly PlannedStep[]): NonEmptyGroup<HostSteps>[] =>
  groupByKey(
    groupByKey(steps, ({ host }) => [host]).sort((a, b) => Number(isJoiningCluster(b)) - Number(isJoiningCluster(a))),
    (hostSteps) => hostSteps.map(({ title, risk, satisfied, changes }) => [title, risk, satisfied, changes.map(changeKey)]),
  );

/** Returns the hosts' names, sorted numerically (m3 before m10). */
export const sortedHostNames = (hosts: readonly HostSteps[]): string[] =>
  hosts.map(([{ host }]) => host).sort(numericCollator.compare);
const numericCollator = new Intl.Collator('en', { numeric: true });

const changeKey = ({ what, kind, argv }: PlannedStep['changes'][number]) => [kind, argv?.[0] ?? what];
