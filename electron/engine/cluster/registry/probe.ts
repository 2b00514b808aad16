import { createHash, randomBytes } from 'node:crypto';
import type { RegistryAnswer } from '../../../../shared/model/facts.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { type Mask, mask } from '../../workspace/journal/mask.ts';
import { evidenceOf } from '../../ssh/evidence.ts';
import type { Dial } from '../../ssh/transport.ts';
import {
  basicOf,
  type ExternalRegistry,
  manifestType,
  refusedBy,
  registryClient,
  type RegistryClient,
  Verdict,
} from './client.ts';

/**
 * Pushes an image of a few bytes into the customer's registry, pulls it back and deletes it if that is allowed. The connections
 * go through the host, but the login is only sent inside them by this program, so the host never sees it.
 */
export async function probeRegistry(
  registry: ExternalRegistry,
  dial: Dial | undefined,
  password: string | undefined,
  signal: AbortSignal,
): Promise<RegistryAnswer> {
  if (!dial) return { outcome: 'not-asked', detail: '' };
  const login = registry.login && password !== undefined ? { user: registry.login.user, password } : undefined;
  try {
    await pushAndPull(registryClient({ registry, dial, login, signal }), registry);
    return { outcome: 'served', detail: '' };
  } catch (error) {
    signal.throwIfAborted();
    // a registry may repeat parts of the request
    return answerOf(error, mask(login ? [login.password, basicOf(login)] : []));
  }
}

function answerOf(error: unknown, hide: Mask): RegistryAnswer {
  const detail = (text: string) => hide(evidenceOf(text).join(' ')).slice(0, 500);
  if (error instanceof Verdict) return { outcome: error.outcome, detail: detail(error.message) };
  if (error instanceof ProblemError) {
    const [{ code, evidence = [] }] = error.problems;
    if (code === 'ssh.connection-lost') throw error;
    return { outcome: code === 'ssh.forwarding-refused' ? 'not-asked' : 'unreachable', detail: detail(evidence.join(' ')) };
  }
  return { outcome: 'unreachable', detail: detail(error instanceof Error ? error.message : String(error)) };
}

const sha256 = (bytes: Buffer) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

async function pushAndPull(ask: RegistryClient, { project }: ExternalRegistry): Promise<void> {
  const repository = `${project}/barque-probe`;
  const config = Buffer.from('{}');
  const layer = randomBytes(32);
  const described = (mediaType: string, bytes: Buffer) => ({ mediaType, digest: sha256(bytes), size: bytes.length });
  const manifest = Buffer.from(
    JSON.stringify({
      schemaVersion: 2,
      mediaType: manifestType,
      config: described('application/vnd.oci.image.config.v1+json', config),
      layers: [described('application/vnd.oci.image.layer.v1.tar', layer)],
    }),
  );
  for (const blob of [config, layer]) await pushBlob(ask, repository, blob);
  const at = `/v2/${repository}/manifests/${sha256(manifest)}`;
  const put = await ask({ method: 'PUT', body: manifest, type: manifestType }, at);
  if (put.status !== 201) throw refusedBy(put);
  try {
    const pulled = [await ask({ method: 'GET' }, at), await ask({ method: 'GET' }, `/v2/${repository}/blobs/${sha256(layer)}`)];
    for (const [i, wanted] of [manifest, layer].entries()) {
      const found = pulled[i];
      // one that keeps its layers in an object storage looks for them before it leads there
      if (i === 1 && found?.status === 307) continue;
      if (found?.status !== 200 || !found.body.equals(wanted)) throw new Verdict('corrupt', `GET: ${found?.status ?? 'nothing'}`);
    }
  } finally {
    // if deleting is not allowed, a few bytes remain
    await ask({ method: 'DELETE' }, at).catch(() => undefined);
  }
}

async function pushBlob(ask: RegistryClient, repository: string, bytes: Buffer): Promise<void> {
  const begun = await ask({ method: 'POST' }, `/v2/${repository}/blobs/uploads/`);
  const { location } = begun.headers;
  if (begun.status !== 202 || location === undefined) throw refusedBy(begun);
  // the registry chooses the upload URL, but it must be on the same host, since the login is only for that
  const { pathname, searchParams } = new URL(location, 'http://registry');
  searchParams.set('digest', sha256(bytes));
  const put = await ask(
    { method: 'PUT', body: bytes, type: 'application/octet-stream' },
    `${pathname}?${searchParams.toString()}`,
  );
  if (put.status !== 201) throw refusedBy(put);
}
