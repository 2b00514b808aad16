import { setTimeout as sleep } from 'node:timers/promises';
import type { RebootedResource } from '../../../shared/plan/resources/rebooted.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { Deadline } from '../node/deadline.ts';
import { statPaths, put, run } from '../node/verbs.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import type { ResourceContext } from './context.ts';
import { differs, type SequentialHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** How long a host may take to end its sessions, in seconds. */
const shutdownSeconds = 300;

/**
 * Reboots a host once. Both paths are marker files: `requested` survives the reboot, and `pending` does not. Like every
 * `SequentialHandler`, it is reconciled on its own, not batched with other resources.
 */
export const rebooted: SequentialHandler<RebootedResource> = {
  probes: ({ requested, pending }) => ({ paths: [requested, pending] }),
  differences: ({ requested, pending }, current) => {
    const isDone = observedPath(current, requested).type !== 'missing' && observedPath(current, pending).type === 'missing';
    return differs('rebooted', isDone ? 'yes' : 'no', 'yes');
  },
  reconcile,
};

/** The runner connects again after the reboot, and repeats the step. */
async function reconcile({ requested, pending }: RebootedResource, { node, signal }: ResourceContext): Promise<undefined> {
  // `own`: a file of Barque, so no backup copy is kept
  // in this order: `requested` alone would mean that the reboot is done
  for (const path of [pending, requested]) await node.request([put(path, 0o600, Buffer.alloc(0), 'own')], signal);
  return rebootAndDisconnect(pending, { node, signal });
}

/**
 * Requests a reboot, and waits until the connection ends or the marker file `pending` has vanished.
 * @throws {ProblemError} `ssh.connection-lost` when the host goes down; `node.not-rebooted` if it does not
 */
async function rebootAndDisconnect(
  pending: string,
  { node, signal }: Pick<ResourceContext, 'node' | 'signal'>,
): Promise<undefined> {
  const { host } = node;
  const deadline = new Deadline(shutdownSeconds, node);
  let errors: string;
  try {
    const [answer] = await node.request([run(30, ['systemctl', 'reboot'])], signal);
    errors = answer.errors;
    // systemctl also fails if a shutdown is under way already
    while (!deadline.passed) {
      await sleep(node.speed.pauseMs(1000), undefined, { signal });
      const [[state]] = await node.request([statPaths([pending])], signal);
      // the host has rebooted between two polls
      if (state?.type === 'missing') return undefined;
    }
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    // a shutdown may end the helper before the connection
    throw new ProblemError(problem('ssh.connection-lost', { address: host, reason: 'closed' }, { host }));
  }
  throw new ProblemError(
    problem('node.not-rebooted', { seconds: deadline.seconds }, { host, evidence: extractEvidence(errors, 10) }),
  );
}
