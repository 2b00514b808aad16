import type { Answer, NodeRequest } from './request.ts';

/** A query that takes this long, in seconds, indicates a slow host. Normally it takes a tenth of that. */
const SLOW_QUERY_SECONDS = 1.5;
/** The largest timeout factor that Barque derives from measurements. */
const MAX_MEASURED_FACTOR = 10;
const MAX_PAUSE_MS = 30_000;
/** The exit status of a command that timeout(1) has stopped. */
const TIMED_OUT = 124;

/** Tracks a host's speed, and derives the factor for its timeouts and its poll interval. */
export class HostSpeed {
  /** The durations of the latest kubectl queries, in seconds. */
  #queries: readonly number[] = [];

  /** @param minFactor the timeout factor that the operator has set */
  constructor(readonly minFactor = 1) {}

  /** Uses the fastest query, because a single query may be slow for other reasons, such as an election in etcd. */
  get #querySeconds(): number {
    return this.#queries.length === 0 ? 0 : Math.min(...this.#queries);
  }

  get isSlow(): boolean {
    return this.#querySeconds >= SLOW_QUERY_SECONDS;
  }

  get factor(): number {
    return Math.max(this.minFactor, Math.min(MAX_MEASURED_FACTOR, 1 + Math.floor(this.#querySeconds / SLOW_QUERY_SECONDS)));
  }

  /** The pause between two polls. On a slow host each poll takes CPU time from the awaited work. */
  pauseMs(defaultMs: number): number {
    return this.isSlow ? Math.min(MAX_PAUSE_MS, Math.max(defaultMs, 2000 * this.#querySeconds)) : defaultMs;
  }

  /**
   * Sends requests with scaled timeouts, and measures how long kubectl takes. A kubectl that timed out because the host is slow
   * is retried once with the longer timeout.
   */
  async exchange(
    requests: readonly NodeRequest<unknown>[],
    send: (requests: readonly NodeRequest<unknown>[]) => Promise<Answer[]>,
  ): Promise<Answer[]> {
    const { factor } = this;
    const answers = await this.#sendAndMeasure(requests, send);
    for (const [i, request] of requests.entries()) {
      if (this.factor <= factor || !timedOutOnSlowHost(request, answers[i])) continue;
      answers.splice(i, 1, ...(await this.#sendAndMeasure([request], send)));
    }
    return answers;
  }

  async #sendAndMeasure(
    requests: readonly NodeRequest<unknown>[],
    send: (requests: readonly NodeRequest<unknown>[]) => Promise<Answer[]>,
  ): Promise<Answer[]> {
    const scaled = requests.map((request) => scaleTimeouts(request, this.factor));
    const sentAt = Date.now();
    const answers = await send(scaled);
    for (const [i, request] of scaled.entries()) {
      const answer = answers[i];
      if (timedOutOnSlowHost(request, answer)) this.#queries = [Number(request.args[0])];
      else if (answer?.status === 0 && isKubectl(request) && request.args.includes('get'))
        this.#queries = [...this.#queries.slice(-2), (answer.at - (answers[i - 1]?.at ?? sentAt)) / 1000];
    }
    return answers;
  }
}

/** Whether it runs kubectl, perhaps in a script. In a list of files, another path follows kubectl's. */
export const isKubectl = ({ verb, args }: NodeRequest<unknown>): boolean =>
  verb === 'run' && args.some((arg, at) => arg.endsWith('/kubectl') && args[at + 1]?.startsWith('/') === false);

/** Whether kubectl timed out without an error message, although it would have reported an unresponsive API server by then. */
function timedOutOnSlowHost(request: NodeRequest<unknown>, answer: Answer | undefined): boolean {
  if (answer?.status !== TIMED_OUT || answer.errors.length > 0 || !isKubectl(request)) return false;
  const requestTimeout = /--request-timeout[= ](\d+)s/.exec(request.args.join(' '))?.[1];
  // kubectl queries the kinds one after the other, and reports errors only at the end
  const kinds = request.args[request.args.indexOf('get') + 1]?.split(',').length ?? 1;
  return Number(requestTimeout) * kinds < Number(request.args[0]);
}

/** The timeout flags of kubectl and etcdctl, by request verb. A long command (`start`), such as Helm, also has `--timeout`. */
const timeoutFlags: Readonly<Record<string, RegExp>> = {
  run: /^--(request|command|dial)-timeout(=|$)/,
  start: /^--(request-|command-|dial-)?timeout(=|$)/,
};

/** A request with all its time limits multiplied: in the engine, in the helper script on the host, and in the command. */
function scaleTimeouts(request: NodeRequest<unknown>, factor: number): NodeRequest<unknown> {
  if (factor === 1) return request;
  const option = timeoutFlags[request.verb];
  const args = request.args.map((arg, i) => {
    const previousArg = request.args[i - 1] ?? '';
    const isLimit = i === request.limitAt || option?.exec(arg)?.[2] === '=' || option?.exec(previousArg)?.[2] === '';
    return isLimit ? arg.replace(/\d+(?=[sm]?$)/, (limit) => String(Number(limit) * factor)) : arg;
  });
  return { ...request, args, seconds: request.seconds * factor };
}
