import { readFile } from 'node:fs/promises';
import { type Fleet, openFleet } from '../../electron/engine/hosts/fleet.ts';
import { openHostKeys } from '../../electron/engine/ssh/host-keys.ts';
import { readSecrets } from '../../electron/engine/secrets/secrets-file.ts';
import { parseSpecOrThrow } from '../../electron/engine/workspace/spec-text.ts';
import type { ClusterSpec } from '../../shared/spec/cluster-spec.ts';

export const readSpecFile = async (file: string): Promise<ClusterSpec> => parseSpecOrThrow(await readFile(file, 'utf8'));

/** Connects to the nodes of a spec, from a process in the lab's network. */
export async function connectLabNodes(
  spec: ClusterSpec,
  knownHosts: string,
  secretsFile: string,
  signal: AbortSignal,
): Promise<Fleet> {
  const secrets = await readSecrets(secretsFile, signal);
  const connectOptions = {
    secrets: (name: string) => Promise.resolve(secrets.get(name) ?? ''),
    hostKeys: await openHostKeys(knownHosts),
    local: undefined,
    onFirstContact: () => false,
    ask: () => Promise.reject(new Error('cannot prompt in a benchmark')),
  };
  return await openFleet(spec, connectOptions, signal);
}
