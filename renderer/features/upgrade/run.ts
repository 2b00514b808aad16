import type { Language } from '../../../shared/model/language.ts';
import { stageOf } from '../../../shared/operations/run/grid.ts';
import type { RunState, StepState } from '../../../shared/operations/run/state.ts';
import { upgradeControlPlane, upgradeEtcd, upgradeNode } from '../../../shared/operations/upgrade/steps.ts';
import type { HostVersions, RunExtension } from '../operations/extensions.ts';
import { upgradePageMessages } from './words.ts';

/** Extends the run page of an upgrade: which master is being upgraded to which version, and the versions that were reached. */
export const upgradeRun: RunExtension = { measurements: versionLines, hostVersions };

const isDone = ({ status }: Pick<StepState, 'status'>): boolean => status === 'changed' || status === 'satisfied';

/** Kubelets are upgraded after all control planes, so while one of those is in the plan, each still has the recorded version. */
function hostVersions({ steps }: Pick<RunState, 'steps'>, recorded: string | undefined): HostVersions | undefined {
  const last = [...steps].findLast(({ title }) => title === upgradeControlPlane.title);
  const to = last && stageOf(last);
  if (to === undefined) return undefined;
  const from = recorded === undefined || recorded === to ? '…' : recorded;
  return (hostSteps) => {
    const step = hostSteps.find(({ title }) => title === upgradeNode.title);
    return step === undefined ? {} : isDone(step) ? { to } : { from, to };
  };
}

function versionLines({ steps }: RunState, language: Language): string[] {
  const messages = upgradePageMessages[language];
  return Object.entries({ Kubernetes: upgradeControlPlane, etcd: upgradeEtcd }).flatMap(([part, { title }]) => {
    const updates = [...steps]
      .filter((step) => step.title === title)
      .map(({ id, host, status }) => ({ host, status, version: stageOf({ id }) ?? '' }));
    const last = updates.at(-1);
    const next = updates.find((update) => !isDone(update));
    if (last === undefined) return [];
    if (next === undefined) return [messages.reached(part, last.version)];
    return [messages.progress(part, last.version, next.status === 'running', next.host, next.version)];
  });
}
