import { findImage } from '../../bundle/find.ts';
import type { PublishedFile } from '../../components/component.ts';
import { addOnChoices, applicationSchema, networkChoices } from '../../components/chosen.ts';
import type { BundleManifest, BundlePart } from '../../model/bundle.ts';
import type { JsonObject } from '../../model/merge.ts';
import { isManifestName } from '../../model/scalars.ts';
import type { ClusterSpec } from '../cluster-spec.ts';
import type { Draft } from './draft.ts';
import { splitEntries, normalizePathInput } from './normalize.ts';

/** The wizard's fields for applications. `volumes` is the directory of the local-path provisioner. */
type Fields = Pick<Draft, 'applications' | 'volumes' | 'nfsExport' | 'addressPool' | 'addOns'>;

/** CNI manifests are not applications: the CNI has its own field. */
const cniManifestNames = new Set(networkChoices.map(({ published }) => published?.url.split('/').at(-1)));

/**
 * Whether a bundle part is this upstream manifest, in any version. The user's own file may have the same name, but has no source.
 */
const isUpstreamManifest = (part: BundlePart, { url }: PublishedFile) =>
  part.kind === 'file' && part.source !== undefined && url.endsWith(`/${part.name}`);
const isAddOnManifest = (part: BundlePart) =>
  addOnChoices.some(({ manifests }) => manifests.some((one) => isUpstreamManifest(part, one)));

/** Lists the add-ons in a bundle. An image without a licence does not count: it came with one of the user's manifests. */
export const listBundledAddOns = (bundle: BundleManifest): readonly string[] =>
  addOnChoices
    .filter(({ manifests }) => manifests.every((one) => bundle.parts.some((part) => isUpstreamManifest(part, one))))
    .filter(({ images }) => images.every(({ repository }) => findImage(bundle, repository)?.licence !== undefined))
    .map(({ id }) => id);

/** The add-ons without settings, which are only enabled or disabled. */
export const addOnsWithoutSettings = addOnChoices.filter(({ id }) => !['local-path', 'nfs', 'metallb'].includes(id));

/** Lists the charts in a bundle, and its manifests other than those of CNIs and add-ons. */
export const listBundledApplications = ({ parts }: BundleManifest): readonly string[] =>
  parts.flatMap((part) => {
    const isManifest =
      part.kind === 'file' && part.text !== undefined && !cniManifestNames.has(part.name) && !isAddOnManifest(part);
    return isManifest || part.kind === 'chart' ? [part.name] : [];
  });

/** Converts a draft's applications to the spec's format. Add-ons come first, because charts and manifests may need them. */
export function buildApplications({ volumes, nfsExport, addressPool, addOns = [], applications: names = [] }: Fields): {
  applications?: JsonObject[];
} {
  const path = normalizePathInput(volumes ?? '');
  const applications = [
    ...(volumes === undefined ? [] : [{ kind: 'local-path', ...(path !== '' && { path }) }]),
    ...(nfsExport === undefined
      ? []
      : [
          {
            kind: 'nfs',
            export: nfsExport
              .normalize('NFKC')
              .trim()
              .replace(/([^:])\/+$/, '$1'),
            default: volumes === undefined,
          },
        ]),
    ...(addressPool === undefined
      ? []
      : [{ kind: 'metallb', addresses: splitEntries(addressPool.replace(/\s*[-–—~～－]\s*/g, '-')) }]),
    ...addOnsWithoutSettings.flatMap(({ id }) => (addOns.includes(id) ? [{ kind: id }] : [])),
    ...names.map((name) => (isManifestName(name) ? { kind: 'manifest', file: name } : { kind: 'chart', chart: name })),
  ];
  return applications.length === 0 ? {} : { applications };
}

/** Converts a spec's applications to draft fields; empty if the fields cannot express their settings or their order. */
export function applicationFields(applications: ClusterSpec['applications']): Fields {
  const names = applications.flatMap((one) => ('file' in one ? one.file : 'chart' in one ? one.chart : []));
  const volumes = applications.find((one) => one.kind === 'local-path')?.path;
  const addresses = applications.find((one) => one.kind === 'metallb')?.addresses;
  const nfsExport = applications.find((one) => one.kind === 'nfs')?.export;
  const addOns = addOnsWithoutSettings.flatMap(({ id }) => (applications.some(({ kind }) => kind === id) ? [id] : []));
  const fields = {
    ...(addOns.length > 0 && { addOns }),
    ...(nfsExport !== undefined && { nfsExport }),
    ...(names.length > 0 && { applications: names }),
    ...(volumes !== undefined && { volumes }),
    ...(addresses && { addressPool: addresses.join(', ') }),
  };
  const roundTripped = (buildApplications(fields).applications ?? []).map((one) => applicationSchema.parse(one));
  return JSON.stringify(roundTripped) === JSON.stringify(applications) ? fields : {};
}
