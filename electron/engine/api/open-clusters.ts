import { resolve } from 'node:path';
import { defaultIdleLock } from '../secrets/file-vault.ts';
import { openWorkspace, type Workspace } from '../workspace/workspace.ts';

/** The workspaces that this engine has open. Each is opened once, so that an unlocked vault is unlocked for every request. */
export class OpenClusters {
  readonly #open = new Map<string, Promise<Workspace>>();

  /** @throws {ProblemError} `workspace.missing`, `workspace.broken`, `workspace.unusable` */
  get(dir: string): Promise<Workspace> {
    const path = resolve(dir);
    const cached = this.#open.get(path);
    if (cached !== undefined) return cached;
    const opened = openWorkspace(path, { idle: defaultIdleLock });
    this.#open.set(path, opened);
    // a directory that was missing may exist next time
    opened.catch(() => this.#open.delete(path));
    return opened;
  }

  add(workspace: Workspace): void {
    this.#open.set(workspace.dir, Promise.resolve(workspace));
  }

  /** Reopens a workspace, whose directory may be gone or replaced. Keeps the cached one if it is still the same cluster. */
  async reopen(dir: string): Promise<Workspace> {
    const path = resolve(dir);
    const current = await openWorkspace(path, { idle: defaultIdleLock }).catch((error: unknown) => {
      this.#open.delete(path);
      throw error;
    });
    const cached = await this.#open.get(path)?.catch(() => undefined);
    if (cached?.cluster.uid === current.cluster.uid) return cached;
    this.add(current);
    return current;
  }
}
