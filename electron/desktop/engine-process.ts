import { type MessagePortMain, utilityProcess, type UtilityProcess } from 'electron';
import type { ToEngine } from './engine-messages.ts';
import { callKeyring, detectKeyring } from './keyring.ts';

/** The schema is loaded on the engine's first message, because importing zod at startup would delay the window. */
const loadMessageSchema = async () => (await import('./engine-messages.ts')).fromEngineProcess;

/** Runs the engine in its own process, and restarts it for the next page if it has exited. */
export class EngineProcess {
  readonly #script: string;
  readonly #onBusy: (busy: boolean) => void;
  readonly #onPrompt: () => void;
  #process: UtilityProcess | undefined;
  #busy = false;

  constructor(script: string, onBusy: (busy: boolean) => void, onPrompt: () => void) {
    this.#script = script;
    this.#onBusy = onBusy;
    this.#onPrompt = onPrompt;
  }

  /** Whether a run is in progress. */
  get busy(): boolean {
    return this.#busy;
  }

  /** Starts the process unless it is running. */
  start(): UtilityProcess {
    return (this.#process ??= this.#spawn());
  }

  /** Connects one more page to the engine, through this port. */
  connect(port: MessagePortMain): void {
    const message: ToEngine = { type: 'connect' };
    this.start().postMessage(message, [port]);
  }

  /** Cancels the engine's runs and waits for the process to exit. */
  async close(): Promise<void> {
    const running = this.#process;
    if (running === undefined) return;
    const exited = new Promise((resolve) => running.once('exit', resolve));
    const message: ToEngine = { type: 'close' };
    running.postMessage(message);
    await exited;
  }

  #spawn(): UtilityProcess {
    const child = utilityProcess.fork(this.#script, [], { serviceName: 'Barque engine', stdio: 'inherit' });
    const send = (message: ToEngine) => child.postMessage(message);
    // one promise keeps the messages in order
    let schema: ReturnType<typeof loadMessageSchema> | undefined;
    const receive = async (message: unknown) => {
      const received = (await (schema ??= loadMessageSchema())).parse(message);
      // the process may have exited meanwhile
      if (this.#process !== child) return;
      // `asked` means that a run waits at a prompt; the remaining type is a keyring request, answered with `kept`
      if (received.type === 'busy') this.#setBusy(received.busy);
      else if (received.type === 'asked') this.#onPrompt();
      else void callKeyring(received.how, received.bytes).then((bytes) => send({ type: 'kept', id: received.id, bytes }));
    };
    child.on('message', (message) => void receive(message));
    // tells the engine which OS keyring is available
    void detectKeyring().then((name) => send({ type: 'keeper', name }));
    child.once('exit', () => {
      this.#process = undefined;
      this.#setBusy(false);
    });
    return child;
  }

  #setBusy(busy: boolean): void {
    if (this.#busy === busy) return;
    this.#busy = busy;
    this.#onBusy(busy);
  }
}
