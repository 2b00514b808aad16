import { join } from 'node:path';
import { type KeptXray, keptXrays } from '../../../shared/preflight/connectivity/xray.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnJson } from '../util/own-file.ts';

const fileOf = (dir: string) => join(dir, 'connections.json');

/** What the nodes reached of each other before they were added, oldest first. @throws {ProblemError} `workspace.*` */
export const readXrays = async (dir: string): Promise<KeptXray[]> => (await readOwnJson(fileOf(dir), keptXrays)) ?? [];

/** Adds one. If all its nodes are new, earlier ones are of another cluster and are dropped. */
export async function keepXray(dir: string, found: KeptXray): Promise<void> {
  const earlier = found.nodes.every(({ state }) => state === 'new') ? [] : await readXrays(dir);
  await writeDurably(fileOf(dir), `${JSON.stringify([...earlier, found])}\n`, 0o600);
}
