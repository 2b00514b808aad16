import type { Problem } from '../../shared/problems/problem.ts';
import { toProblems } from '../api/to-problems.ts';

/** The state of saving. */
export type Saving =
  | { readonly state: 'saved' }
  | { readonly state: 'saving' }
  | { readonly state: 'failed'; readonly problems: readonly Problem[] };

/** How often changes are saved while somebody keeps typing. */
const saveDelayMs = 250;

/** Saves the latest version of a value that changes often: shortly after each change, one save at a time, and on `flush`. */
export class Saver<T> {
  readonly #save: (value: T) => Promise<void>;
  readonly #onState: (saving: Saving) => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #pending: { readonly value: T } | undefined;
  #busy: Promise<void> | undefined;

  /** @param onState is called with every change of the state */
  constructor(save: (value: T) => Promise<void>, onState: (saving: Saving) => void) {
    this.#save = save;
    this.#onState = onState;
  }

  /** Schedules a save of `value`, replacing any value that is not saved yet. */
  put(value: T): void {
    this.#pending = { value };
    this.#onState({ state: 'saving' });
    this.#timer ??= setTimeout(() => void this.flush(), saveDelayMs);
  }

  /** Saves unsaved changes; resolves when that succeeded or failed, which `onState` reports. */
  async flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#busy ??= this.#drain().finally(() => {
      this.#busy = undefined;
    });
    await this.#busy;
  }

  async #drain(): Promise<void> {
    while (this.#pending !== undefined) {
      const { value } = this.#pending;
      this.#pending = undefined;
      try {
        await this.#save(value);
      } catch (error) {
        // Keep the value pending, so that the next change or flush tries again.
        this.#pending ??= { value };
        this.#onState({ state: 'failed', problems: toProblems(error) });
        return;
      }
      if (this.#isSaved()) this.#onState({ state: 'saved' });
    }
  }

  #isSaved = (): boolean => this.#pending === undefined;
}
