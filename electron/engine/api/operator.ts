import type { Question } from '../../../shared/contract/hosts.ts';
import { openReach, type Operator, type Reaching } from '../hosts/reach.ts';
import type { ClusterAccess } from '../use-cases/session.ts';
import { presentCluster } from '../use-cases/workspaces.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { OpenClusters } from './open-clusters.ts';
import type { PracticeHostsOfWorkspaces } from './practice-hosts.ts';
import type { Questions } from './questions.ts';

/** Opens a workspace's cluster with the means to connect to its hosts. Their prompts are sent to `put` as stream items. */
export async function accessTo(
  engine: { readonly clusters: OpenClusters } & Parameters<typeof reachBy>[0],
  dir: string,
  put: (item: { type: 'question'; question: Question }) => void,
  signal: AbortSignal,
): Promise<ClusterAccess> {
  const cluster = await presentCluster(await engine.clusters.of(dir));
  return { ...cluster, ...(await reachBy(engine, cluster.workspace, put, signal)) };
}

/** Prepares connections to the hosts of a workspace. Their prompts are sent to `put` as stream items. */
export async function reachBy(
  { questions, practiceHosts }: { readonly questions: Questions; readonly practiceHosts: PracticeHostsOfWorkspaces },
  workspace: Workspace,
  put: (item: { type: 'question'; question: Question }) => void,
  signal: AbortSignal,
): Promise<Reaching> {
  const show = (question: Question) => put({ type: 'question', question });
  const operator = operatorOf(questions, signal, { show }, await practiceHosts.reachable(workspace));
  return openReach(workspace, operator, signal);
}

/** An `Operator` backed by the UI: each prompt of a host is shown there and waits for the answer. */
export function operatorOf(
  questions: Questions,
  signal: AbortSignal,
  listeners: { readonly show: (question: Question) => void; readonly onClosed?: (question: Question) => void },
  inProcess?: Operator['inProcess'],
): Operator {
  const callbacks = { show: listeners.show, onClosed: listeners.onClosed ?? (() => undefined) };
  return {
    given: new Map(),
    askSecret: undefined,
    local: undefined,
    inProcess,
    onFirstContact: async (host, fingerprint, address) =>
      (await questions.ask({ host, ask: { kind: 'trust', address, fingerprint } }, callbacks, signal)) !== null,
    ask: async ({ host, instruction, prompts }, abort) => {
      const ask = { kind: 'prompts' as const, instruction, prompts: prompts.map(({ text, echo }) => ({ text, echo })) };
      // without answers the login is refused, as it is with wrong answers
      return [...((await questions.ask({ host, ask }, callbacks, abort)) ?? prompts.map(() => ''))];
    },
  };
}
