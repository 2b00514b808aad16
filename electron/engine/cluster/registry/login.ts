import type { HostFacts, RegistryAnswer } from '../../../../shared/model/facts.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { registryAuthorization } from '../../../../shared/components/registry/external/definition.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import type { Node } from '../../node/node.ts';
import type { Secrets } from '../../ssh/secrets.ts';
import { probeRegistry } from './probe.ts';
import type { ExternalRegistry } from './client.ts';

/** An external registry with its login. */
export interface RegistryLogin {
  readonly registry: ExternalRegistry;
  readonly password: string | undefined;
  /** Secret values for the nodes' configuration files. A plan has only their names; they are filled in when a file is sent. */
  readonly deferredValues: Readonly<Record<string, string>>;
}

/** Reads secrets of the spec, and masks values that are derived from them. */
export interface SecretSource {
  readonly secrets: Secrets;
  readonly addToMask: (values: Iterable<string>) => void;
}

/**
 * Reads the external registry's login. Its encoded forms in HTTP headers and configuration files are masked from then on.
 * @throws {ProblemError} `secrets.missing`
 */
export async function readRegistryLogin(
  { registry }: Pick<ClusterSpec, 'registry'>,
  { secrets, addToMask }: SecretSource,
): Promise<RegistryLogin | undefined> {
  if (registry?.kind !== 'external') return undefined;
  const { login } = registry;
  if (!login) return { registry, password: undefined, deferredValues: {} };
  const password = await secrets(login.secret);
  const authorization = Buffer.from(`${login.user}:${password}`).toString('base64');
  addToMask([authorization]);
  return { registry, password, deferredValues: { [registryAuthorization]: authorization } };
}

/** Tests the registry from every host, and adds the result to the host's facts. */
export async function probeRegistryFromHosts(
  { registry, password }: RegistryLogin,
  { nodes }: Fleet,
  facts: Map<string, HostFacts>,
  signal: AbortSignal,
): Promise<void> {
  await concurrently([...facts], nodes.size, async ([name, hostFacts]) => {
    const dial = await nodes.get(name)?.openDial(signal);
    facts.set(name, { ...hostFacts, registry: await probeRegistry(registry, dial, password, signal) });
  });
}

/** Tests the registry through one host. */
export type RegistryProbe = (host: Pick<Node, 'openDial'>, signal: AbortSignal) => Promise<RegistryAnswer>;

/** Creates a probe of the external registry, if the spec has one. A missing password becomes the probe's result. */
export async function createRegistryProbe(
  spec: Pick<ClusterSpec, 'registry'>,
  secretSource: SecretSource,
): Promise<RegistryProbe | undefined> {
  try {
    const login = await readRegistryLogin(spec, secretSource);
    return login && (async (host, signal) => probeRegistry(login.registry, await host.openDial(signal), login.password, signal));
  } catch (error) {
    if (!(error instanceof ProblemError) || error.problems[0].code !== 'secrets.missing') throw error;
    return () => Promise.resolve({ outcome: 'no-secret', detail: '' });
  }
}
