import { type MessagePortMain, utilityProcess, type UtilityProcess } from 'electron';
import { fromEngineProcess, type ToEngine } from './engine-messages.ts';
import { keep, systemKeeper } from './system-keeper.ts';

/** Runs the engine in its own process. If it has ended, it is started again for the next page. */
export class EngineProcess {
  readonly #script: string;
  readonly #onBusy: (busy: boolean) => void;
  readonly #onAsked: () => void;
  #process: UtilityProcess | undefined;
  #busy = false;

  constructor(script: string, onBusy: (busy: boolean) => void, onAsked: () => void) {
    this.#script = script;
    this.#onBusy = onBusy;
    this.#onAsked = onAsked;
  }

  /** Whether a run is in progress. */
  get busy(): boolean {
    return this.#busy;
  }

  /** Starts its process, unless that runs already. */
  start(): UtilityProcess {
    return (this.#process ??= this.#started());
  }

  /** Connects one more page to the engine, through this port. */
  connect(port: MessagePortMain): void {
    const message: ToEngine = { type: 'connect' };
    this.start().postMessage(message, [port]);
  }

  /** Cancels its runs and waits until it has ended. */
  async close(): Promise<void> {
    const running = this.#process;
    if (running === undefined) return;
    const ended = new Promise((resolve) => running.once('exit', resolve));
    const message: ToEngine = { type: 'close' };
    running.postMessage(message);
    await ended;
  }

  #started(): UtilityProcess {
    const started = utilityProcess.fork(this.#script, [], { serviceName: 'Barque engine', stdio: 'inherit' });
    const tell = (message: ToEngine) => started.postMessage(message);
    started.on('message', (message) => {
      const told = fromEngineProcess.parse(message);
      if (told.type === 'busy') this.#is(told.busy);
      else if (told.type === 'asked') this.#onAsked();
      else void keep(told.how, told.bytes).then((bytes) => tell({ type: 'kept', id: told.id, bytes }));
    });
    void systemKeeper().then((name) => tell({ type: 'keeper', name }));
    started.once('exit', () => {
      this.#process = undefined;
      this.#is(false);
    });
    return started;
  }

  #is(busy: boolean): void {
    if (this.#busy === busy) return;
    this.#busy = busy;
    this.#onBusy(busy);
  }
}
