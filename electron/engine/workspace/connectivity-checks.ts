import { join } from 'node:path';
import { type SavedConnectivityCheck, savedConnectivityChecks } from '../../../shared/preflight/connectivity/check.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';

const checksFilePath = (dir: string) => join(dir, 'connections.json');

/** The results of the connectivity checks before nodes were added, oldest first. @throws {ProblemError} `workspace.*` */
export const readConnectivityChecks = async (dir: string): Promise<SavedConnectivityCheck[]> =>
  (await readOwnedJson(checksFilePath(dir), savedConnectivityChecks)) ?? [];

/** Appends a result. If all its nodes are new, earlier results belong to another cluster and are dropped. */
export async function saveConnectivityCheck(dir: string, check: SavedConnectivityCheck): Promise<void> {
  const earlier = check.nodes.every(({ state }) => state === 'new') ? [] : await readConnectivityChecks(dir);
  await writeDurably(checksFilePath(dir), `${JSON.stringify([...earlier, check])}\n`, 0o600);
}
