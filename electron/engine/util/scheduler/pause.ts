/** Whether a run may start further steps. */
export interface PauseGate {
  readonly paused: boolean;
  /** Called when steps may start again. */
  readonly onContinue: (listener: () => void) => void;
}

/** Pauses a run. Running steps continue to their end. */
export class Pause implements PauseGate {
  #paused = false;
  readonly #told: (() => void)[] = [];

  get paused(): boolean {
    return this.#paused;
  }

  pause(): void {
    this.#paused = true;
  }

  continue(): void {
    this.#paused = false;
    for (const listener of this.#told) listener();
  }

  onContinue(listener: () => void): void {
    this.#told.push(listener);
  }
}
