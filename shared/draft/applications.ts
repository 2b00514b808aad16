import { addOnChoices, applicationSchema, networkChoices } from '../components/chosen.ts';
import type { BundleManifest, BundlePart } from '../model/bundle.ts';
import type { JsonObject } from '../model/merge.ts';
import { isManifestName } from '../model/scalars.ts';
import type { ClusterSpec } from '../schema/cluster-spec.ts';
import type { Draft } from './draft.ts';
import { entries, plainPath } from './lists.ts';

type Fields = Pick<Draft, 'applications' | 'volumes' | 'addressPool'>;

/** Pod networks are chosen by a field of their own. */
const ofNetworks = new Set(networkChoices.map(({ published }) => published?.url.split('/').at(-1)));

/** The add-on whose manifest a part is, in whichever version. A file of the operator's may have the same name, but has no source. */
const addOnOf = (part: BundlePart) =>
  addOnChoices.find(
    ({ published }) => part.kind === 'file' && part.source !== undefined && published.url.endsWith(`/${part.name}`),
  );

/** The add-ons that a package has. */
export const addOnsIn = ({ parts }: BundleManifest): readonly string[] => parts.flatMap((part) => addOnOf(part)?.id ?? []);

/** The names of the other manifests and of the charts in a package that a cluster can get. */
export const applicationsIn = ({ parts }: BundleManifest): readonly string[] =>
  parts.flatMap((part) => {
    const isManifest = part.kind === 'file' && part.text !== undefined && !ofNetworks.has(part.name) && !addOnOf(part);
    return isManifest || part.kind === 'chart' ? [part.name] : [];
  });

/** The applications of a draft in the form of the spec. The add-ons come first, because the others may need them. */
export function applicationsOf({ volumes, addressPool, applications: names = [] }: Fields): { applications?: JsonObject[] } {
  const path = plainPath(volumes ?? '');
  const applications = [
    ...(volumes === undefined ? [] : [{ kind: 'local-path', ...(path !== '' && { path }) }]),
    ...(addressPool === undefined
      ? []
      : [{ kind: 'metallb', addresses: entries(addressPool.replace(/\s*[-–—~～－]\s*/g, '-')) }]),
    ...names.map((name) => (isManifestName(name) ? { kind: 'manifest', file: name } : { kind: 'chart', chart: name })),
  ];
  return applications.length === 0 ? {} : { applications };
}

/** The fields for a spec's applications; none if they have other settings, or another order. */
export function applicationFields(applications: ClusterSpec['applications']): Fields {
  const names = applications.flatMap((one) => ('file' in one ? one.file : 'chart' in one ? one.chart : []));
  const volumes = applications.find((one) => one.kind === 'local-path')?.path;
  const addresses = applications.find((one) => one.kind === 'metallb')?.addresses;
  const fields = {
    ...(names.length > 0 && { applications: names }),
    ...(volumes !== undefined && { volumes }),
    ...(addresses && { addressPool: addresses.join(', ') }),
  };
  const again = (applicationsOf(fields).applications ?? []).map((one) => applicationSchema.parse(one));
  return JSON.stringify(again) === JSON.stringify(applications) ? fields : {};
}
