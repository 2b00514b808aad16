/** A queue between a producer and one consumer, which ends when the producer is done. */
export class Feed<T> implements AsyncIterable<T> {
  #items: T[] = [];
  #end: { readonly error?: unknown } | undefined;
  #wake: () => void = () => undefined;
  readonly #keep: (waiting: T[], next: T) => void;

  /** @param keep adds an item to those that wait; by default at their end */
  constructor(keep: (waiting: T[], next: T) => void = (waiting, next) => void waiting.push(next)) {
    this.#keep = keep;
  }

  /** A queue that keeps only the latest item. */
  static ofLatest<T>(): Feed<T> {
    return new Feed<T>((waiting, next) => void waiting.splice(0, waiting.length, next));
  }

  readonly put = (item: T): void => {
    this.#keep(this.#items, item);
    this.#wake();
  };

  /** Ends or fails with `work`, after all items were consumed. */
  static async *during<T>(feed: Feed<T>, work: Promise<unknown>): AsyncGenerator<T, undefined> {
    work.then(
      () => feed.#ended({}),
      (error: unknown) => feed.#ended({ error }),
    );
    yield* feed;
  }

  #ended(end: { readonly error?: unknown }): void {
    this.#end = end;
    this.#wake();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<T, undefined> {
    for (;;) {
      const items = this.#items;
      this.#items = [];
      yield* items;
      if (this.#items.length > 0) continue;
      if (this.#end !== undefined) {
        if ('error' in this.#end) throw this.#end.error;
        return;
      }
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }
}

/** Work that reports its progress, as a stream. Leaving the stream aborts the work and waits until it has ended. */
export async function* progressStream<T>(
  work: (put: (item: T) => void, signal: AbortSignal) => Promise<void>,
  signal: AbortSignal,
  feed = new Feed<T>(),
): AsyncGenerator<T, undefined> {
  const leaving = new AbortController();
  const ended = work(feed.put, AbortSignal.any([signal, leaving.signal]));
  try {
    yield* Feed.during(feed, ended);
  } finally {
    leaving.abort();
    await ended.catch(() => undefined);
  }
}
