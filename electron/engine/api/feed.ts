/** A queue between a producer and one consumer, which ends when the producer is done. */
export class Feed<T> implements AsyncIterable<T> {
  #items: T[] = [];
  #end: { readonly error?: unknown } | undefined;
  #wake: () => void = () => undefined;
  readonly #enqueue: (pending: T[], next: T) => void;

  /** @param enqueue adds an item to the pending ones; by default it appends */
  constructor(enqueue: (pending: T[], next: T) => void = (pending, next) => void pending.push(next)) {
    this.#enqueue = enqueue;
  }

  /** A queue that keeps only the latest item. */
  static ofLatest<T>(): Feed<T> {
    return new Feed<T>((pending, next) => void pending.splice(0, pending.length, next));
  }

  /** Enqueues an item and wakes the consumer. */
  readonly put = (item: T): void => {
    this.#enqueue(this.#items, item);
    this.#wake();
  };

  /** Yields the items of `feed`, then ends or throws as `work` does. */
  static async *during<T>(feed: Feed<T>, work: Promise<unknown>): AsyncGenerator<T, undefined> {
    work.then(
      () => feed.#finish({}),
      (error: unknown) => feed.#finish({ error }),
    );
    yield* feed;
  }

  #finish(end: { readonly error?: unknown }): void {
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

/** Turns work that reports progress into a stream. Closing the stream aborts the work and waits for it to end. */
export async function* progressStream<T>(
  work: (emit: (item: T) => void, signal: AbortSignal) => Promise<void>,
  signal: AbortSignal,
  feed = new Feed<T>(),
): AsyncGenerator<T, undefined> {
  const closed = new AbortController();
  const finished = work(feed.put, AbortSignal.any([signal, closed.signal]));
  try {
    yield* Feed.during(feed, finished);
  } finally {
    closed.abort();
    await finished.catch(() => undefined);
  }
}
