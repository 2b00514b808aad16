import { kubectl, type HostLayout } from '../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { digestAnnotation } from '../../../shared/plan/resources/manifest.ts';
import { secretKey, type SecretResource } from '../../../shared/plan/resources/secret.ts';
import { put, remove } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';
import { sha256 } from './documents.ts';
import type { DiffInput, SequentialHandler } from './kind.ts';
import { applyManifestFile, digestTemplate } from './manifest.ts';
import { queryKey, type ResourceQuery } from './probes.ts';

/** In memory. */
const path = `${barqueFiles.run}/secret.json`;

const digestQuery = ({ namespace, name }: SecretResource, layout: HostLayout): ResourceQuery => ({
  seconds: 20,
  argv: kubectl(layout, '--namespace', namespace, 'get', 'secret', name, '-o', `go-template=${digestTemplate}`),
});

function valueOf(resource: SecretResource, { contents }: DiffInput): Buffer {
  const value = contents.get(resource);
  if (!value) throw new Error(`the Secret ${resource.name} was not rendered`);
  return value;
}

/** Compares by an annotation, so that the value is never read back. Whoever may see that digest may see the value too. */
export const secret: SequentialHandler<SecretResource> = {
  probes: (resource, layout) => ({ runs: [digestQuery(resource, layout)] }),
  differences: (resource, current) => {
    const result = current.observed.runs.get(queryKey(digestQuery(resource, current.layout).argv));
    if (result?.status === 0 && result.output.trim() === sha256(valueOf(resource, current))) return [];
    return [{ aspect: 'content', found: result?.status === 0 ? 'another secret' : 'not found', wanted: 'the secret' }];
  },
  reconcile: (resource, context, { current }) => writeSecret(resource, valueOf(resource, current), context),
};

/** @throws {ProblemError} `manifest.refused` */
export async function writeSecret(
  { namespace, name, key = secretKey, labels }: Omit<SecretResource, 'kind' | 'content'>,
  value: Buffer,
  context: ResourceContext,
): Promise<undefined> {
  const { node, signal } = context;
  const metadata = { namespace, name, labels, annotations: { [digestAnnotation]: sha256(value) } };
  const object = { apiVersion: 'v1', kind: 'Secret', metadata, data: { [key]: value.toString('base64') } };
  await node.request([put(path, 0o600, Buffer.from(JSON.stringify(object)), 'own')], signal);
  try {
    await applyManifestFile(path, context);
  } finally {
    await node.request([remove(path, 'own')], signal);
  }
}
