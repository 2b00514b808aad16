import { join } from 'node:path';
import { type SavedConnectivityCheck, savedConnectivityChecks } from '../../../shared/preflight/connectivity/check.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnJson } from '../util/own-file.ts';

const fileOf = (dir: string) => join(dir, 'connections.json');

/** What the nodes reached of each other before they were added, oldest first. @throws {ProblemError} `workspace.*` */
export const readConnectivityChecks = async (dir: string): Promise<SavedConnectivityCheck[]> =>
  (await readOwnJson(fileOf(dir), savedConnectivityChecks)) ?? [];

/** Adds one. If all its nodes are new, earlier ones are of another cluster and are dropped. */
export async function saveConnectivityCheck(dir: string, found: SavedConnectivityCheck): Promise<void> {
  const earlier = found.nodes.every(({ state }) => state === 'new') ? [] : await readConnectivityChecks(dir);
  await writeDurably(fileOf(dir), `${JSON.stringify([...earlier, found])}\n`, 0o600);
}
