import { join, resolve } from 'node:path';
import { z } from 'zod';
import { settings, type Settings } from '../../../shared/contract/application.ts';
import { makeDirectory, readJson, writeDurably } from '../util/durable-file.ts';

const content = z.strictObject({
  schema: z.literal('barque-application/v1'),
  settings,
  /** Workspaces, the latest first. */
  recent: z.array(z.string()),
});
type Content = z.infer<typeof content>;

/** The largest number of workspaces in the list. */
const longest = 200;

/** The settings of the application, in one file that only its owner can read. It is created with the first change. */
export class ApplicationFile {
  readonly #dir: string;
  readonly #path: string;
  /** Makes changes one after the other; never rejects. */
  #changes: Promise<unknown> = Promise.resolve();

  constructor(dir: string) {
    this.#dir = dir;
    this.#path = join(dir, 'application.json');
  }

  async settings(): Promise<Settings> {
    return (await this.#read()).settings;
  }

  saveSettings(to: Settings): Promise<void> {
    return this.#change((before) => ({ ...before, settings: to }));
  }

  async recent(): Promise<readonly string[]> {
    return (await this.#read()).recent;
  }

  /** Moves a workspace to the beginning of the list. */
  remember(dir: string): Promise<void> {
    const path = resolve(dir);
    return this.#change((before) => ({
      ...before,
      recent: [path, ...before.recent.filter((other) => other !== path)].slice(0, longest),
    }));
  }

  forget(dir: string): Promise<void> {
    return this.#change((before) => ({ ...before, recent: before.recent.filter((other) => other !== resolve(dir)) }));
  }

  #change(change: (before: Content) => Content): Promise<void> {
    const done = this.#changes.then(async () => {
      const after = change(await this.#read());
      await makeDirectory(this.#dir);
      await writeDurably(this.#path, `${JSON.stringify(after, undefined, 2)}\n`, 0o600);
    });
    this.#changes = done.catch(() => undefined);
    return done;
  }

  /** An unreadable file is ignored: the application must start anyway, and the file has nothing important. */
  async #read(): Promise<Content> {
    const read = await readJson(this.#path, content).catch(() => undefined);
    return read ?? { schema: 'barque-application/v1', settings: {}, recent: [] };
  }
}
