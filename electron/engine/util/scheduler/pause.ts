/** Whether a run may start further steps. */
export interface PauseGate {
  readonly paused: boolean;
  /** Registers a listener that is called when steps may start again. */
  readonly onContinue: (listener: () => void) => void;
}

/** Pauses a run. Running steps continue to their end. */
export class Pause implements PauseGate {
  #paused = false;
  readonly #listeners: (() => void)[] = [];

  get paused(): boolean {
    return this.#paused;
  }

  pause(): void {
    this.#paused = true;
  }

  continue(): void {
    this.#paused = false;
    for (const listener of this.#listeners) listener();
  }

  onContinue(listener: () => void): void {
    this.#listeners.push(listener);
  }
}
