import { resolve } from 'node:path';
import { whenIdle } from '../secrets/file-vault.ts';
import { openWorkspace, type Workspace } from '../workspace/workspace.ts';

/** The workspaces that this engine has open. Each is opened once, so that an unlocked vault is unlocked for every request. */
export class OpenClusters {
  readonly #open = new Map<string, Promise<Workspace>>();

  /** @throws {ProblemError} `workspace.missing`, `workspace.broken`, `workspace.unusable` */
  of(dir: string): Promise<Workspace> {
    const path = resolve(dir);
    const known = this.#open.get(path);
    if (known !== undefined) return known;
    const opened = openWorkspace(path, { idle: whenIdle });
    this.#open.set(path, opened);
    // a directory that was missing may exist next time
    opened.catch(() => this.#open.delete(path));
    return opened;
  }

  put(workspace: Workspace): void {
    this.#open.set(workspace.dir, Promise.resolve(workspace));
  }

  /** Opens it again if the directory has changed: it may be gone or replaced by another. */
  async again(dir: string): Promise<Workspace> {
    const path = resolve(dir);
    const found = await openWorkspace(path, { idle: whenIdle }).catch((error: unknown) => {
      this.#open.delete(path);
      throw error;
    });
    const held = await this.#open.get(path)?.catch(() => undefined);
    if (held?.cluster.uid === found.cluster.uid) return held;
    this.put(found);
    return found;
  }
}
