import { StepLog } from '../workspace/journal/step-log.ts';

/** How many indexes are kept. An index of a journal with millions of lines takes some MB, and people look at one or two runs. */
const most = 4;

/** The logs of runs that are being viewed; the least recently used one is dropped. */
export class StepLogs {
  readonly #logs = new Map<string, StepLog>();

  of(journal: string): StepLog {
    const log = this.#logs.get(journal) ?? new StepLog(journal);
    this.#logs.delete(journal);
    this.#logs.set(journal, log);
    const [oldest] = this.#logs;
    if (oldest !== undefined && this.#logs.size > most) {
      this.#logs.delete(oldest[0]);
      void oldest[1].close();
    }
    return log;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#logs.values()].map((log) => log.close()));
    this.#logs.clear();
  }
}
