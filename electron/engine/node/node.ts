import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Dial, Transport } from '../ssh/transport.ts';
import { VerbFailed, type Answer, type Ask, type Results } from './ask.ts';
import { productionDirectories, type HelperDirectories } from './channel.ts';
import { ChannelPool } from './channel-pool.ts';
import { Pace } from './pace.ts';

/** A host with a running node helper. */
export interface Node {
  /** The host's name in the spec. */
  readonly host: string;
  /**
   * Sends requests (created in verbs.ts) to the host in one round trip and returns their results. They are done in order. If one
   * fails, the later ones are still done (except after a failed payload), and the first failure is thrown. After a cancellation
   * or a timeout it is unknown whether a request was done.
   * @throws {ProblemError} `node.*`, `ssh.*`, `root.*`; the signal's reason if it was aborted
   */
  readonly ask: <const A extends readonly Ask<unknown>[]>(asks: A, signal: AbortSignal) => Promise<Results<A>>;
  /** How fast the host is; every time limit of work on it follows that. */
  readonly pace: Pace;
  /** Opens a TCP connection from the host; absent if that is impossible. */
  readonly dial?: Dial | undefined;
  /** Ends the helper's processes on the host. Supervised commands continue. */
  readonly close: () => void;
}

/** Creates a node; the helper is started with the first request. */
export function openNode(transport: Transport, directories: HelperDirectories = productionDirectories, pace = new Pace()): Node {
  const pool = new ChannelPool(transport, directories);
  const { host } = transport;
  return {
    host,
    pace,
    ask: async <const A extends readonly Ask<unknown>[]>(asks: A, signal: AbortSignal) => {
      if (asks.length === 0) return readAll(host, asks, []);
      const answers = await pace.exchange(asks, (scaled) => pool.exchange(scaled, signal));
      return readAll(host, asks, answers);
    },
    dial: transport.dial,
    close: () => pool.close(),
  };
}

function readAll<const A extends readonly Ask<unknown>[]>(host: string, asks: A, answers: readonly Answer[]): Results<A> {
  const results = asks.map((ask, i) => {
    const answer = answers[i];
    if (!answer) throw new ProblemError(problem('node.malformed', { verb: ask.verb }, { host }));
    return readOne(host, ask, answer);
  });
  // TypeScript cannot infer a mapped tuple from map(); each result has the type of the request at its position
  return results as Results<A>;
}

function readOne(host: string, ask: Ask<unknown>, answer: Answer): unknown {
  try {
    return ask.read(answer);
  } catch (error) {
    if (error instanceof ProblemError) throw error;
    if (error instanceof VerbFailed) {
      const params = { verb: ask.verb, target: (ask.args[0] ?? '').slice(0, 200), status: error.status };
      throw new ProblemError(problem('node.verb-failed', params, { host, evidence: error.evidence }));
    }
    // any other error of a reader (zod, a failed match) also means that the answer has the wrong form
    throw new ProblemError(problem('node.malformed', { verb: ask.verb }, { host }));
  }
}
