import {
  type CallName,
  type Calls,
  type EngineApi,
  isCallName,
  isStreamName,
  type Input,
  type Name,
  type Output,
  schemas,
  type StreamName,
  type Streams,
} from '../../../shared/contract/engine-api.ts';
import {
  type FromEngine,
  fromRenderer,
  maxUnacknowledgedItems,
  type Port,
  maxOpenRequests,
} from '../../../shared/contract/wire.ts';
import { problem, type Problem, ProblemError } from '../../../shared/problems/problem.ts';

/**
 * Serves the engine's API to one UI page until the message port closes; then open requests are aborted, but runs continue. Every
 * request and every answer is validated. An invalid message closes the port.
 */
export function serve(api: EngineApi<AbortSignal>, port: Port): void {
  const open = new Map<number, PendingRequest>();
  const send = (message: FromEngine) => port.send(message);
  port.onClose(() => {
    for (const request of open.values()) request.abort();
  });
  port.onMessage((raw) => {
    const parsed = fromRenderer.safeParse(raw);
    if (!parsed.success) {
      port.close();
      return;
    }
    const message = parsed.data;
    switch (message.type) {
      case 'cancel':
        open.get(message.id)?.abort();
        return;
      // the UI has consumed one item of a stream
      case 'took':
        open.get(message.id)?.acknowledge();
        return;
      // a new request
      case 'ask': {
        const { id, name, input } = message;
        if (open.has(id) || open.size >= maxOpenRequests) {
          port.close();
          return;
        }
        const request = new PendingRequest();
        open.set(id, request);
        void handleRequest(api, name, input, request, (output) => send({ type: 'item', id, output })).then((final) => {
          open.delete(id);
          if (!request.signal.aborted) send({ id, ...final });
        });
      }
    }
  });
}

/** A request that is being answered: whether it was cancelled, and how many items of its stream are unacknowledged. */
class PendingRequest {
  readonly #controller = new AbortController();
  #inFlight = 0;
  #wake: (() => void) | undefined;

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  abort(): void {
    this.#controller.abort();
    this.#wake?.();
  }

  acknowledge(): void {
    this.#inFlight = Math.max(0, this.#inFlight - 1);
    this.#wake?.();
  }

  /** Resolves when one more item may be sent, or at once if the request was aborted. */
  async waitForCapacity(): Promise<void> {
    while (this.#inFlight >= maxUnacknowledgedItems && !this.signal.aborted) {
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    this.#inFlight += 1;
  }
}

type FinalMessage =
  | { readonly type: 'answer'; readonly output: unknown }
  | { readonly type: 'end' }
  | { readonly type: 'problems'; readonly problems: [Problem, ...Problem[]] };

/** Calls the engine and sends the result; never rejects. */
async function handleRequest(
  api: EngineApi<AbortSignal>,
  name: string,
  input: unknown,
  request: PendingRequest,
  sendItem: (output: unknown) => void,
): Promise<FinalMessage> {
  try {
    if (isCallName(name)) return { type: 'answer', output: await call(api, name, input, request.signal) };
    if (!isStreamName(name)) throw notUnderstood(name, ['no such question']);
    await stream(api, name, input, request, sendItem);
    return { type: 'end' };
  } catch (error) {
    const [first, ...more] = toProblems(name, error);
    return { type: 'problems', problems: [first, ...more] };
  }
}

async function call<N extends CallName>(
  api: Calls<AbortSignal>,
  name: N,
  input: unknown,
  signal: AbortSignal,
): Promise<Output<N>> {
  return schemas[name].output.parse(await api[name](parseInput(name, input), signal));
}

async function stream<N extends StreamName>(
  api: Streams<AbortSignal>,
  name: N,
  input: unknown,
  request: PendingRequest,
  sendItem: (output: Output<N>) => void,
): Promise<void> {
  const { output } = schemas[name];
  for await (const next of api[name](parseInput(name, input), request.signal)) {
    const parsed = output.parse(next);
    await request.waitForCapacity();
    if (request.signal.aborted) return;
    sendItem(parsed);
  }
}

/** @throws {ProblemError} `engine.not-understood` */
function parseInput<N extends Name>(name: N, input: unknown): Input<N> {
  const parsed = schemas[name].input.safeParse(input);
  if (parsed.success) return parsed.data;
  // never echo the value: it may be a secret
  throw notUnderstood(
    name,
    parsed.error.issues.slice(0, 5).map((issue) => `${issue.path.join('.')}: ${issue.code}`),
  );
}

const notUnderstood = (call: string, issues: readonly string[]) =>
  new ProblemError(problem('engine.not-understood', { call, issues }));

/** Only problems are sent to the UI; any other exception is a bug in Barque. */
function toProblems(call: string, error: unknown): ProblemError['problems'] {
  if (error instanceof ProblemError) return error.problems;
  const reason = (error instanceof Error ? error.message : String(error)).slice(0, 500);
  return [problem('engine.fault', { call, reason })];
}
