import { resolve } from 'node:path';
import { defaultIdleLock } from '../secrets/file-vault.ts';
import { openAnyWorkspace, refuseAdopted, type Workspace } from '../workspace/workspace.ts';

/** The workspaces that this engine has open. Each is opened once, so that an unlocked vault is unlocked for every request. */
export class OpenClusters {
  readonly #open = new Map<string, Promise<Workspace>>();

  /** @throws {ProblemError} `workspace.missing`, `workspace.broken`, `workspace.unusable`, `adopt.unsupported` */
  async get(dir: string): Promise<Workspace> {
    return refuseAdopted(await this.getAny(dir));
  }

  /** Like `get`, but the workspace may be that of an adopted cluster. */
  getAny(dir: string): Promise<Workspace> {
    const path = resolve(dir);
    const cached = this.#open.get(path);
    if (cached !== undefined) return cached;
    const opened = openAnyWorkspace(path, { idle: defaultIdleLock });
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
    return refuseAdopted(await this.reopenAny(dir));
  }

  async reopenAny(dir: string): Promise<Workspace> {
    const path = resolve(dir);
    const current = await openAnyWorkspace(path, { idle: defaultIdleLock }).catch((error: unknown) => {
      this.#open.delete(path);
      throw error;
    });
    const cached = await this.#open.get(path)?.catch(() => undefined);
    if (cached?.cluster.uid === current.cluster.uid) return cached;
    this.add(current);
    return current;
  }
}
