import { join, resolve } from 'node:path';
import { z } from 'zod';
import { settings, type Settings } from '../../../shared/contract/application.ts';
import { makeDirectory, readJson, writeDurably } from '../util/durable-file.ts';

const fileSchema = z.strictObject({
  schema: z.literal('barque-application/v1'),
  settings,
  /** Workspaces, the latest first. */
  recent: z.array(z.string()),
});
type Content = z.infer<typeof fileSchema>;

/** The maximum length of the list of recent workspaces. */
const maxRecent = 200;

/** The settings of the application, in one file that only its owner can read. It is created with the first change. */
export class ApplicationFile {
  readonly #dir: string;
  readonly #path: string;
  /** Serialises the changes; never rejects. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(dir: string) {
    this.#dir = dir;
    this.#path = join(dir, 'application.json');
  }

  async settings(): Promise<Settings> {
    return (await this.#read()).settings;
  }

  saveSettings(updated: Settings): Promise<void> {
    return this.#change((before) => ({ ...before, settings: updated }));
  }

  async recent(): Promise<readonly string[]> {
    return (await this.#read()).recent;
  }

  /** Moves a workspace to the beginning of the list. */
  remember(dir: string): Promise<void> {
    const path = resolve(dir);
    return this.#change((before) => ({
      ...before,
      recent: [path, ...before.recent.filter((other) => other !== path)].slice(0, maxRecent),
    }));
  }

  forget(dir: string): Promise<void> {
    return this.#change((before) => ({ ...before, recent: before.recent.filter((other) => other !== resolve(dir)) }));
  }

  #change(change: (before: Content) => Content): Promise<void> {
    const done = this.#queue.then(async () => {
      const after = change(await this.#read());
      await makeDirectory(this.#dir);
      await writeDurably(this.#path, `${JSON.stringify(after, undefined, 2)}\n`, 0o600);
    });
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /** An unreadable file is ignored: the application must start anyway, and the file holds only preferences. */
  async #read(): Promise<Content> {
    const stored = await readJson(this.#path, fileSchema).catch(() => undefined);
    return stored ?? { schema: 'barque-application/v1', settings: {}, recent: [] };
  }
}
