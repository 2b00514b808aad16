// Translates between runs and what release 0.4.0 had for adopted clusters: `adopt.care`, and the JSON lines `care-*`.
import { type CareRequest, type CareStep, careStep, type StepName } from '../../../shared/adopt/care.ts';
import { formatBackupName, isScheduled } from '../../../shared/cluster/backups/backup.ts';
import type { CareMeasurement, CareSummary } from '../../../shared/contract/adopt.ts';
import { everythingKept, type Impact } from '../../../shared/operations/impact.ts';
import { backupNamesInStep } from '../../../shared/operations/planner/snapshot/steps.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { stepTarget } from '../../../shared/operations/summary.ts';
import type { Step } from '../../../shared/plan/plan.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { AnyRun } from '../operations/deployment.ts';
import type { PreparedRun } from '../operations/prepared-run.ts';
import { type AdoptedRun, detailsOf } from './prepare.ts';
import { toMeasurement } from './drill.ts';

export function toRequest(care: CareRequest): AnyRequest {
  const now = formatBackupName(new Date());
  switch (care.action) {
    case 'renew':
    case 'release':
    case 'undo-restore':
      return { operation: care.action };
    case 'extend-ca':
      return { operation: 'extend-ca', requestedAt: now };
    case 'backup':
      return { operation: 'back-up', name: now };
    case 'fetch-backup':
      return { operation: 'back-up', name: now, fetch: true, ...(care.snapshot !== undefined && { snapshot: care.snapshot }) };
    case 'schedule-backup':
      return { operation: 'schedule-backup', schedule: care.schedule };
    case 'unschedule-backup':
      return { operation: 'schedule-backup' };
    case 'restore':
      return { operation: 'restore', backup: care.backup, cluster: care.cluster, ordered: now };
    case 'defrag':
      return { operation: 'defrag', ordered: now };
    case 'cordon':
    case 'drain':
    case 'uncordon':
      return { operation: 'node-maintenance', action: care.action, nodes: care.nodes, losePods: care.losePods };
    case 'reboot':
      return { operation: 'reboot', ordered: now, nodes: care.nodes, skipDrain: care.skipDrain, losePods: care.losePods };
    case 'drill':
      return { operation: 'drill', ordered: now, ...(care.faults.length > 0 && { faults: care.faults }) };
  }
}

/** The released names of steps whose titles differ. A step without a released name is left out. */
const releasedNames: Readonly<Record<string, StepName>> = {
  ...{ 'take-snapshot': 'snapshot', 'restart-kubelet': 'restart-kubelets', 'swap-back': 'swap-data', 'forget-hosts': 'forget' },
  ...{ 'compact-etcd': 'compact', 'disarm-etcd': 'disarm', 'await-shared-workloads': 'await-workloads' },
  ...{ 'start-drill-pods': 'create-namespace', 'delete-drill-pods': 'remove-objects' },
};
const withoutHosts: readonly StepName[] = ['sign', 'sign-ca', 'renew-others', 'inject-fault', 'forget'];

function toCareStep(steps: readonly [Step, ...Step[]], plan: readonly Step[]): CareStep | undefined {
  const [{ title, resources }] = steps;
  const faults = resources.flatMap((one) => (one.kind === 'fault' ? [one.fault] : []));
  const backups = title === 'take-snapshot' ? plan.flatMap(backupNamesInStep) : [];
  const step = careStep.shape.step.safeParse(
    faults.length > 0
      ? 'inject-fault'
      : backups.some(isScheduled)
        ? 'fetch-snapshot'
        : title === 'return-to-service' && resources.some(({ kind }) => kind === 'command')
          ? 'uncordon'
          : (releasedNames[title] ?? title),
  ).data;
  const details = [...new Set([...faults, ...backups, ...steps.flatMap(detailsOf)])];
  return step && careStep.parse({ step, hosts: withoutHosts.includes(step) ? [] : steps.map(stepTarget), details });
}

/** A planned run in the released form. */
export interface Care {
  readonly summary: CareSummary;
  readonly warnings: readonly Problem[];
  /** Those of the warnings that name what the run leaves undone. */
  readonly leftOut: readonly Problem[];
  readonly translate: (event: RunEvent) => { readonly step?: CareStep; readonly measured?: CareMeasurement };
}

const isAdoptedRun = (run: AnyRun): run is AdoptedRun => 'leftOut' in run;

export function toCare({ deployment, start }: PreparedRun<AnyRun>, impact: Impact | undefined): Care {
  const { plan, warnings } = deployment;
  const { notices, leftOut } = isAdoptedRun(deployment) ? deployment : { notices: [], leftOut: [] };
  // steps of one kind that run at the same time were one step
  const groups: [Step, ...Step[]][] = [];
  for (const step of start === 'if-confirmed' ? plan.steps : []) {
    const group = groups.at(-1);
    if (group?.[0].title === step.title && !group.some(({ id }) => step.needs.includes(id))) group.push(step);
    else groups.push([step]);
  }
  const steps = new Map(groups.map((group) => [group[0].id, toCareStep(group, plan.steps)]));
  return {
    summary: {
      steps: [...steps.values()].filter((step) => step !== undefined),
      notices: [...notices],
      impact: impact ?? { kept: everythingKept, seconds: 0 },
    },
    warnings: warnings.map(({ problem }) => problem),
    leftOut,
    translate: (event) => {
      const step = event.type === 'step-started' ? steps.get(event.step) : undefined;
      if (event.type === 'fault-measured') return { measured: toMeasurement(event) };
      return step ? { step } : {};
    },
  };
}
