import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { renewalLease } from '../../../shared/templates/auto-renewal.ts';
import { printable } from '../../runtime/printable.ts';
import { requireSuccess, type Answer, type NodeRequest } from './request.ts';
import type { Node } from './node.ts';

/**
 * A host's lease, which lets one run at a time change the host. `life`: the holder is connected (`alive`), disconnected with
 * commands still running (`busy`), or disconnected with none (`gone`).
 */
export interface Lease {
  /** The workspace's uid. */
  readonly owner: string;
  readonly run: string;
  /** The user, machine and time, for other people to read. */
  readonly who: string;
  readonly life: 'alive' | 'busy' | 'gone';
  /** The process on the host that ends with the holder's connection. */
  readonly session: string;
}

/** How long to wait for an earlier run of the same workspace whose session has not ended yet, in seconds. */
const OWN_RUN_WAIT_SECONDS = 10;
/** How long to wait for the automatic certificate renewal, which may only be checking expiry dates, as after each boot. */
const RENEWAL_WAIT_SECONDS = 30;

const identifier = z.string().regex(/^[A-Za-z0-9._:-]{1,128}$/);
const leaseLines = z
  .tuple([z.string(), z.string(), z.string(), z.enum(['alive', 'busy', 'gone']), z.string().regex(/^\d{1,10}$/)])
  .transform(([owner, run, who, life, session]): Lease => ({ owner, run, who: printable(who).slice(0, 200), life, session }));
const parseLease = (output: Buffer): Lease | undefined =>
  output.length === 0 ? undefined : leaseLines.parse(output.toString('utf8').trimEnd().split('\n'));

const acquireRequest = (owner: string, run: string, holderLabel: string): NodeRequest<Lease | undefined> => ({
  verb: 'lease',
  args: ['take', identifier.parse(owner), identifier.parse(run), printable(holderLabel).replace(/\s+/g, ' ').trim()],
  seconds: 60,
  read: (answer: Answer) => (answer.status === 3 ? parseLease(answer.output) : (requireSuccess(answer), undefined)),
});

/** Releases the lease, if this run holds it. */
export const releaseHostLease = (owner: string, run: string): NodeRequest<void> => ({
  verb: 'lease',
  args: ['drop', identifier.parse(owner), identifier.parse(run)],
  seconds: 60,
  read: (answer) => void requireSuccess(answer),
});

/** The current holder of the lease, if there is one. */
export const queryHostLease = (): NodeRequest<Lease | undefined> => ({
  verb: 'lease',
  args: ['show'],
  seconds: 60,
  read: (answer) => parseLease(requireSuccess(answer)),
});

/**
 * Takes a host's lease for one run. It is held until it is released, or until the connection has ended and no background command
 * runs any more. The same run may take it again. A later run of the same workspace takes over the lease and the commands of a
 * disconnected run.
 * @throws {ProblemError} `node.held`, with the name of the holder; `node.renewing` if that is the master's automatic certificate renewal
 */
export async function takeLease(node: Node, owner: string, run: string, holderLabel: string, signal: AbortSignal): Promise<void> {
  for (let waited = 0; ; waited += 0.5) {
    const [holder] = await node.request([acquireRequest(owner, run, holderLabel)], signal);
    if (!holder) return;
    if (holder.owner === renewalLease.owner) {
      // fail at once if a renewal holds the lease file; an older renewal script only shows as a running unit, and is waited for
      if (holder.run === renewalLease.runId || waited >= RENEWAL_WAIT_SECONDS)
        throw new ProblemError(problem('node.renewing', {}, { host: node.host }));
    } else if (holder.owner !== owner || waited >= OWN_RUN_WAIT_SECONDS)
      throw new ProblemError(
        problem(
          'node.held',
          { who: holder.who, run: holder.run, life: holder.life, session: holder.session },
          { host: node.host },
        ),
      );
    await sleep(node.speed.pauseMs(500), undefined, { signal });
  }
}
