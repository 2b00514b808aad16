import { createHash, randomBytes } from 'node:crypto';
import type { RegistryAnswer } from '../../../../shared/model/facts.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { type Mask, mask } from '../../workspace/journal/mask.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import type { Dial } from '../../ssh/transport.ts';
import {
  encodeBasicAuth,
  type ExternalRegistry,
  manifestType,
  toRegistryError,
  createRegistryClient,
  type RegistryClient,
  RegistryError,
} from './client.ts';

/**
 * Pushes a tiny image to the external registry, pulls it back, and deletes it if that is allowed. Connections are tunnelled
 * through the host, but Barque itself sends the credentials inside them, so the host never sees them.
 */
export async function probeRegistry(
  registry: ExternalRegistry,
  dial: Dial | undefined,
  password: string | undefined,
  signal: AbortSignal,
): Promise<RegistryAnswer> {
  if (!dial) return { outcome: 'not-asked', detail: '' }; // `not-asked`: the registry could not be tested
  const login = registry.login && password !== undefined ? { user: registry.login.user, password } : undefined;
  try {
    await pushAndPull(createRegistryClient({ registry, dial, login, signal }), registry);
    return { outcome: 'served', detail: '' }; // the push and the pull succeeded
  } catch (error) {
    signal.throwIfAborted();
    // a registry may echo parts of the request
    return classifyError(error, mask(login ? [login.password, encodeBasicAuth(login)] : []));
  }
}

function classifyError(error: unknown, maskSecrets: Mask): RegistryAnswer {
  const detail = (text: string) => maskSecrets(extractEvidence(text).join(' ')).slice(0, 500);
  if (error instanceof RegistryError) return { outcome: error.outcome, detail: detail(error.message) };
  if (error instanceof ProblemError) {
    const [{ code, evidence = [] }] = error.problems;
    if (code === 'ssh.connection-lost') throw error;
    return { outcome: code === 'ssh.forwarding-refused' ? 'not-asked' : 'unreachable', detail: detail(evidence.join(' ')) };
  }
  return { outcome: 'unreachable', detail: detail(error instanceof Error ? error.message : String(error)) };
}

const sha256 = (bytes: Buffer) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

async function pushAndPull(client: RegistryClient, { project }: ExternalRegistry): Promise<void> {
  const repository = `${project}/barque-probe`;
  const config = Buffer.from('{}');
  const layer = randomBytes(32);
  const descriptor = (mediaType: string, bytes: Buffer) => ({ mediaType, digest: sha256(bytes), size: bytes.length });
  const manifest = Buffer.from(
    JSON.stringify({
      schemaVersion: 2,
      mediaType: manifestType,
      config: descriptor('application/vnd.oci.image.config.v1+json', config),
      layers: [descriptor('application/vnd.oci.image.layer.v1.tar', layer)],
    }),
  );
  for (const blob of [config, layer]) await pushBlob(client, repository, blob);
  const manifestPath = `/v2/${repository}/manifests/${sha256(manifest)}`;
  const put = await client({ method: 'PUT', body: manifest, type: manifestType }, manifestPath);
  if (put.status !== 201) throw toRegistryError(put);
  try {
    const pulled = [
      await client({ method: 'GET' }, manifestPath),
      await client({ method: 'GET' }, `/v2/${repository}/blobs/${sha256(layer)}`),
    ];
    for (const [i, wanted] of [manifest, layer].entries()) {
      const found = pulled[i];
      // a registry backed by object storage checks that the layer exists before it redirects
      if (i === 1 && found?.status === 307) continue;
      if (found?.status !== 200 || !found.body.equals(wanted))
        throw new RegistryError('corrupt', `GET: ${found?.status ?? 'nothing'}`);
    }
  } finally {
    // if deleting is not allowed, a few bytes remain
    await client({ method: 'DELETE' }, manifestPath).catch(() => undefined);
  }
}

async function pushBlob(client: RegistryClient, repository: string, bytes: Buffer): Promise<void> {
  const upload = await client({ method: 'POST' }, `/v2/${repository}/blobs/uploads/`);
  const { location } = upload.headers;
  if (upload.status !== 202 || location === undefined) throw toRegistryError(upload);
  // use only the path of the registry's upload URL, so that the credentials go to no other host
  const { pathname, searchParams } = new URL(location, 'http://registry');
  searchParams.set('digest', sha256(bytes));
  const put = await client(
    { method: 'PUT', body: bytes, type: 'application/octet-stream' },
    `${pathname}?${searchParams.toString()}`,
  );
  if (put.status !== 201) throw toRegistryError(put);
}
