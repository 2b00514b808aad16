import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { renewalLease } from '../../../shared/templates/auto-renewal.ts';
import { printable } from '../../runtime/printable.ts';
import { okay, type Answer, type Ask } from './ask.ts';
import type { Node } from './node.ts';

/**
 * Who uses a host. `life`: the holder is connected; or it is gone but its commands are still running (`busy`); or it is `gone`.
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
const PATIENCE = 10;
/** The same for a renewal that may only be reading its certificates, as it does after each boot. */
const RENEWAL_PATIENCE = 30;

const word = z.string().regex(/^[A-Za-z0-9._:-]{1,128}$/);
const leaseLines = z
  .tuple([z.string(), z.string(), z.string(), z.enum(['alive', 'busy', 'gone']), z.string().regex(/^\d{1,10}$/)])
  .transform(([owner, run, who, life, session]): Lease => ({ owner, run, who: printable(who).slice(0, 200), life, session }));
const readLease = (output: Buffer): Lease | undefined =>
  output.length === 0 ? undefined : leaseLines.parse(output.toString('utf8').trimEnd().split('\n'));

const take = (owner: string, run: string, who: string): Ask<Lease | undefined> => ({
  verb: 'lease',
  args: ['take', word.parse(owner), word.parse(run), printable(who).replace(/\s+/g, ' ').trim()],
  seconds: 60,
  read: (answer: Answer) => (answer.status === 3 ? readLease(answer.output) : (okay(answer), undefined)),
});

/** Returns the lease, if this run has it. */
export const dropLease = (owner: string, run: string): Ask<void> => ({
  verb: 'lease',
  args: ['drop', word.parse(owner), word.parse(run)],
  seconds: 60,
  read: (answer) => void okay(answer),
});

/** The present holder of the lease, if there is one. */
export const showLease = (): Ask<Lease | undefined> => ({
  verb: 'lease',
  args: ['show'],
  seconds: 60,
  read: (answer) => readLease(okay(answer)),
});

/**
 * Takes a host's lease for one run. It is held until it is returned, or until the connection has ended and no supervised command
 * runs any more. The same run may take it again. Another run of the same workspace takes over from a dead one, including its
 * commands.
 * @throws {ProblemError} `node.held`, with the name of the holder; `node.renewing` if that is the master's own renewal
 */
export async function takeLease(node: Node, owner: string, run: string, who: string, signal: AbortSignal): Promise<void> {
  for (let waited = 0; ; waited += 0.5) {
    const [held] = await node.ask([take(owner, run, who)], signal);
    if (!held) return;
    if (held.owner === renewalLease.owner) {
      if (held.run === renewalLease.turn || waited >= RENEWAL_PATIENCE)
        throw new ProblemError(problem('node.renewing', {}, { host: node.host }));
    } else if (held.owner !== owner || waited >= PATIENCE)
      throw new ProblemError(
        problem('node.held', { who: held.who, run: held.run, life: held.life, session: held.session }, { host: node.host }),
      );
    await sleep(node.pace.pauseMs(500), undefined, { signal });
  }
}
