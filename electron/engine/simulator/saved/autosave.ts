import { mkdir, rename, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { hostFile, practiceFile } from './format.ts';

/** How often to check for changes, in ms. */
const intervalMs = 500;

/** A part of the simulator's state; `version` counts its changes, and `save` returns it as JSON data. */
interface Versioned {
  readonly version: () => number;
  readonly save: () => object;
}

/** What is saved: the simulated hosts, and the cluster state that they share (`practice`). */
export interface Savable {
  readonly hosts: readonly (Versioned & { readonly name: string })[];
  readonly practice: Versioned;
}

/** Periodically saves simulated (practice) hosts. If the program is killed, the latest changes are lost, as in a power cut. */
export class Autosave {
  readonly #dir: string;
  readonly #savable: Savable;
  readonly #saved = new Map<string, number>();
  #savedPractice = -1;
  readonly #timer: NodeJS.Timeout;
  #saving: Promise<void> = Promise.resolve();

  constructor(dir: string, savable: Savable) {
    this.#dir = dir;
    this.#savable = savable;
    this.#timer = setInterval(() => void this.save(), intervalMs).unref();
  }

  /** Writes everything that has changed. If the disk is full, the simulation continues and the next save retries. */
  save(): Promise<void> {
    return (this.#saving = this.#saving.then(() => this.#write()).catch(() => undefined));
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.save();
  }

  async #write(): Promise<void> {
    const changed = this.#savable.hosts.filter(({ name, version }) => this.#saved.get(name) !== version());
    const version = this.#savable.practice.version();
    if (changed.length === 0 && version === this.#savedPractice) return;
    const texts = changed.map(({ name, version: hostVersion, save }) => ({
      name,
      version: hostVersion(),
      path: hostFile(this.#dir, name),
      text: JSON.stringify(save()),
    }));
    // the shared state is written first: a host without it would belong to no cluster
    await writeAtomically(practiceFile(this.#dir), JSON.stringify(this.#savable.practice.save()));
    this.#savedPractice = version;
    for (const { name, version: hostVersion, path, text } of texts) {
      await writeAtomically(path, text);
      this.#saved.set(name, hostVersion);
    }
  }
}

/** Writes a file that only its owner can read, since the state contains keys and a password. */
async function writeAtomically(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await writeFile(`${path}.new`, text, { mode: 0o600 });
  await rename(`${path}.new`, path);
}
