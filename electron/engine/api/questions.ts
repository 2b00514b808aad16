import { randomUUID } from 'node:crypto';
import type { Question } from '../../../shared/contract/hosts.ts';
import { onAbort } from '../ssh/abort.ts';

type Answer = readonly string[] | null;

/** The prompts that await the operator's answer, raised while probing hosts, previewing a plan or running it. */
export class Questions {
  readonly #open = new Map<string, (answers: Answer) => void>();

  /** @param onAsked called for each question, since there may be no window that shows it */
  constructor(readonly onAsked: () => void = () => undefined) {}

  /**
   * Shows a question with `show` and waits for the answer; `null` if the operator declined. `onClosed` is called when the question is
   * closed.
   * @throws the signal's reason if it was aborted
   */
  async ask(
    question: Omit<Question, 'id'>,
    { show, onClosed }: { readonly show: (question: Question) => void; readonly onClosed: (question: Question) => void },
    signal: AbortSignal,
  ): Promise<Answer> {
    signal.throwIfAborted();
    const pending = { id: randomUUID(), ...question };
    let removeAbortListener = (): void => undefined;
    try {
      return await new Promise<Answer>((resolve, reject) => {
        this.#open.set(pending.id, resolve);
        removeAbortListener = onAbort(signal, reject);
        show(pending);
        this.onAsked();
      });
    } finally {
      removeAbortListener();
      this.#open.delete(pending.id);
      onClosed(pending);
    }
  }

  /** Answers a question; ignored if it is closed. */
  answer(id: string, answers: Answer): void {
    this.#open.get(id)?.(answers);
  }
}
