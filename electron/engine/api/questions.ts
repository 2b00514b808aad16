import { randomUUID } from 'node:crypto';
import type { Question } from '../../../shared/contract/hosts.ts';
import { onAbort } from '../ssh/abort.ts';

type Answer = readonly string[] | null;

/** Open questions to the operator from surveys, previews and runs. */
export class Questions {
  readonly #open = new Map<string, (answers: Answer) => void>();

  /** @param onAsked called for each question, since there may be no window that shows it */
  constructor(readonly onAsked: () => void = () => undefined) {}

  /**
   * Shows a question with `show` and waits for the answer; `null` if the operator declined. `over` is called when the question is
   * closed.
   * @throws the signal's reason if it was aborted
   */
  async ask(
    question: Omit<Question, 'id'>,
    { show, over }: { readonly show: (question: Question) => void; readonly over: (question: Question) => void },
    signal: AbortSignal,
  ): Promise<Answer> {
    signal.throwIfAborted();
    const asked = { id: randomUUID(), ...question };
    let stop = (): void => undefined;
    try {
      return await new Promise<Answer>((resolve, reject) => {
        this.#open.set(asked.id, resolve);
        stop = onAbort(signal, reject);
        show(asked);
        this.onAsked();
      });
    } finally {
      stop();
      this.#open.delete(asked.id);
      over(asked);
    }
  }

  /** Answers a question; ignored if it is closed. */
  answer(id: string, answers: Answer): void {
    this.#open.get(id)?.(answers);
  }
}
