import { ociIndex } from '../../../../shared/bundle/oci-index.ts';
import { buildSbom } from '../../../../shared/bundle/sbom.ts';
import { type BundleManifest, bundleManifest, type BundlePart } from '../../../../shared/model/bundle.ts';
import { digestOf } from '../documents.ts';
import { noSignatures } from '../signature/signature.ts';
import type { DocumentName } from '../store/store.ts';

/** The documents (metadata files: manifest, OCI index, SBOM, signatures) of a bundle, by file name. */
export type WrittenDocuments = ReadonlyMap<DocumentName, Buffer>;

/**
 * The documents of a bundle with these parts, without signatures. The order of the parts does not matter.
 * @param created the creation time in the SBOM, as ISO 8601
 */
export function buildDocuments(kubernetes: string, unordered: readonly BundlePart[], created: string): WrittenDocuments {
  const parts = unordered.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  const namespace = `urn:barque:bundle:${digestOf(serialize({ kubernetes, parts }))}`;
  const indexAndSbom = [
    ['index.json', serialize(ociIndex(parts))],
    ['sbom.spdx.json', serialize(buildSbom({ kubernetes, parts }, namespace, created))],
  ] as const;
  const manifest: BundleManifest = bundleManifest.parse({
    schema: 'barque-bundle/v1',
    kubernetes,
    parts,
    documents: indexAndSbom.map(([name, bytes]) => ({ name, digest: digestOf(bytes), size: bytes.length })),
  });
  return new Map<DocumentName, Buffer>([
    ['oci-layout', Buffer.from('{"imageLayoutVersion":"1.0.0"}')],
    ...indexAndSbom,
    ['barque.json', serialize(manifest)],
    ['barque.json.sig', noSignatures()],
  ]);
}

const sortKey = (part: BundlePart): string =>
  JSON.stringify([part.kind, part.name, part.arch, part.kind === 'os-package' ? part.os : '', part.digest]);
const serialize = (document: unknown): Buffer => Buffer.from(`${JSON.stringify(document, null, 1)}\n`);
