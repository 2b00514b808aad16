import { createHash } from 'node:crypto';
import { read } from 'node:fs';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { z } from 'zod';
import { programFile } from '../../../runtime/program-files.ts';
import type { Extent } from '../store/store.ts';

/** Hashes parts of open files; large amounts on separate threads, so that the main thread is not blocked. */
export interface HashStreams {
  /** How many blobs are hashed in parallel. */
  readonly concurrency: number;
  /**
   * The digest of the bytes at these positions, in order. At most `concurrency` calls may run in parallel.
   * @throws {Error} with a `code` such as EIO if the bytes cannot be read; without a `code` after `end` was called
   */
  readonly digestOf: (extents: readonly Extent[], onBytes: (bytes: number) => void) => Promise<string>;
  /** Ends the threads; resolves when no file is being read any more. */
  readonly end: () => Promise<void>;
}

/** The operating system's code of a read error, such as EIO. */
class ReadError extends Error {
  readonly code: string;
  constructor(code: string) {
    super(code);
    this.code = code;
  }
}

/** Two threads are enough for a fast disk; more would make a slow one seek back and forth. */
const maxThreads = 2;
/** The smallest amount in bytes for which a thread is started, since starting one takes about 30 ms. */
const minBytesPerThread = 32 * 1024 * 1024;

/** @param total the number of bytes to hash, in `blobs` files @param signal also ends the threads */
export function openHashStreams(blobs: number, total: number, signal: AbortSignal): HashStreams {
  if (total < minBytesPerThread) return hashOnMainThread(signal);
  const threadCount = Math.min(maxThreads, availableParallelism(), blobs, Math.ceil(total / minBytesPerThread));
  const threads = Array.from({ length: threadCount }, () => new HashThread());
  const idle = [...threads];
  const end = async () => {
    signal.removeEventListener('abort', stop);
    await Promise.all(threads.map((thread) => thread.end()));
  };
  const stop = () => void end();
  signal.addEventListener('abort', stop);
  return {
    concurrency: threadCount,
    digestOf: async (extents, onBytes) => {
      const thread = idle.pop();
      if (!thread) throw new Error('no idle hash thread: digestOf was called more than `concurrency` times in parallel');
      try {
        return await thread.digestOf(extents, onBytes);
      } finally {
        idle.push(thread);
      }
    },
    end,
  };
}

const readInto = promisify(read);

/** Hashes on this thread, with pauses for other work. */
function hashOnMainThread(signal: AbortSignal): HashStreams {
  const buffer = Buffer.allocUnsafeSlow(64 * 1024);
  return {
    concurrency: 1,
    digestOf: async (extents, onBytes) => {
      const hash = createHash('sha256');
      for (const { fd, from, size } of extents)
        for (let at = 0; at < size;) {
          const { bytesRead } = await readInto(fd, buffer, 0, Math.min(buffer.length, size - at), from + at);
          signal.throwIfAborted();
          if (bytesRead === 0) break;
          hash.update(buffer.subarray(0, bytesRead));
          at += bytesRead;
          onBytes(bytesRead);
        }
      return `sha256:${hash.digest('hex')}`;
    },
    end: () => Promise.resolve(),
  };
}

const workerMessage = z.object({ read: z.number(), digest: z.string().optional(), failed: z.string().optional() });

interface Pending {
  readonly onBytes: (bytes: number) => void;
  readonly resolve: (digest: string) => void;
  readonly reject: (error: Error) => void;
}

class HashThread {
  // the thread does not need the loader that the main process may have been started with
  readonly #worker = new Worker(workerUrl(), { execArgv: [] });
  #pending: Pending | undefined;
  #failure: Error | undefined;

  constructor() {
    this.#worker.on('message', (message: unknown) => {
      const { read, digest, failed } = workerMessage.parse(message);
      this.#pending?.onBytes(read);
      if (digest !== undefined) this.#pending?.resolve(digest);
      else if (failed !== undefined) this.#pending?.reject(new ReadError(failed));
    });
    this.#worker.on('error', (error: Error) => this.#fail(error));
    this.#worker.on('exit', () => this.#fail(new Error('the hash thread has exited')));
  }

  async digestOf(extents: readonly Extent[], onBytes: (bytes: number) => void): Promise<string> {
    try {
      return await new Promise((resolve, reject) => {
        if (this.#failure) throw this.#failure;
        this.#pending = { onBytes, resolve, reject };
        this.#worker.postMessage(extents);
      });
    } finally {
      this.#pending = undefined;
    }
  }

  async end(): Promise<void> {
    await this.#worker.terminate();
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    this.#pending?.reject(this.#failure);
  }
}

let workerSource: string | undefined;
/** The worker's source as a data URL, because workers cannot load files from an asar archive or a single executable. */
function workerUrl(): URL {
  workerSource ??= programFile('hash-thread.mjs', import.meta.url).toString('utf8');
  return new URL(`data:text/javascript,${encodeURIComponent(workerSource)}`);
}
