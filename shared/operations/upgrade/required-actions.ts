import { z } from 'zod';
import { minorOf } from '../../catalog/upgrade-path.ts';
import { tryParseJson } from '../../model/text/json.ts';
import { findExtraArgs, kubeletEnvironmentFiles, parseKubeletFlags } from '../../model/text/kubelet-extra-args.ts';
import { layout } from '../../model/layout.ts';
import { kubectl } from '../../model/host-layout.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster, PlannedOperation } from '../operation.ts';
import type { InstalledVersions } from './installed.ts';
import { removedKubeletFlags } from './removed-settings.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';

// What the user must do by hand before an upgrade: Kubernetes' urgent upgrade notes, and kubelet flags set outside the spec.

const draResources = ['resourceclaims', 'resourceclaimtemplates', 'resourceslices'];

/**
 * Alpha APIs whose stored objects Kubernetes 1.`minor` cannot read. Releases after 1.`storedUntil` store new objects in an API
 * version that is still readable.
 */
const alphaApis = [
  { api: 'resource.k8s.io/v1alpha2', resources: [...draResources, 'resourceclasses'], minor: 31, storedUntil: 30 },
  { api: 'resource.k8s.io/v1alpha3', resources: [...draResources, 'deviceclasses'], minor: 34, storedUntil: 31 },
  { api: 'scheduling.k8s.io/v1alpha2', resources: ['workloads', 'podgroups'], minor: 37, storedUntil: 36 },
] as const;

const crossesMinor = ({ spec, bundle }: ObservedCluster, minor: number): boolean =>
  minorOf(spec.kubernetes.version) < minor && minor <= minorOf(bundle?.kubernetes ?? '');

const objectsQuery = ({ first: respondingMaster }: ObservedCluster, api: string, resource: string): HostQuery => ({
  host: respondingMaster.name,
  argv: [...kubectl(layout), 'get', '--raw', `/apis/${api}/${resource}?limit=1`],
});
const nonEmptyList = z.object({ items: z.array(z.unknown()).min(1) });

/** The read-only commands whose results `requiredActions` needs. */
export const requiredActionQueries = (cluster: ObservedCluster): HostQuery[] => [
  ...alphaApis
    .filter(({ minor }) => crossesMinor(cluster, minor))
    .flatMap(({ api, resources }) => resources.map((resource) => objectsQuery(cluster, api, resource))),
  ...cluster.nodes.flatMap(({ name: host }) => kubeletEnvironmentFiles.map((path) => ({ host, argv: ['cat', path] }))),
];

/** Finds what blocks the upgrade (`refused`), and what deserves a warning. */
export function requiredActions(
  cluster: ObservedCluster,
  installed: readonly InstalledVersions[],
  queryResult: QueryResultLookup,
): Pick<PlannedOperation, 'refused' | 'warnings'> {
  const alphaObjectFindings = alphaApis.flatMap(({ api, resources, minor, storedUntil }) => {
    // an API that is not served answers with an error
    const found = resources.filter(
      (resource) => nonEmptyList.safeParse(tryParseJson(queryResult(objectsQuery(cluster, api, resource)).output)).success,
    );
    const isCertain = minorOf(cluster.spec.kubernetes.version) <= storedUntil;
    return found.length === 0
      ? []
      : [{ isCertain, finding: problem('upgrade.alpha-objects', { api, resources: found, version: `1.${minor}` }) }];
  });
  const withSelinux = cluster.nodes
    .filter(({ facts }) => facts.selinux === 'enforcing' || facts.selinux === 'permissive')
    .map(({ name }) => name);
  return {
    refused: [
      ...alphaObjectFindings.filter(({ isCertain }) => isCertain).map(({ finding }) => finding),
      ...installed.flatMap((one) => removedExtraArgs(cluster, one, queryResult)),
    ],
    warnings: [
      ...alphaObjectFindings.filter(({ isCertain }) => !isCertain).map(({ finding }) => finding),
      ...(crossesMinor(cluster, 37) && withSelinux.length > 0 ? [problem('upgrade.selinux-mount', { nodes: withSelinux })] : []),
    ],
  };
}

function removedExtraArgs(
  { spec, bundle }: ObservedCluster,
  { node, kubelet = spec.kubernetes.version }: InstalledVersions,
  queryResult: QueryResultLookup,
): Problem[] {
  const { path = '', args = '' } = findExtraArgs((file) => queryResult({ host: node.name, argv: ['cat', file] }).output) ?? {};
  const flags = parseKubeletFlags(args);
  return removedKubeletFlags(flags, minorOf(kubelet), minorOf(bundle?.kubernetes ?? '')).map(({ kind, name, minor }) =>
    problem('upgrade.kubelet-extra-args', { kind, name, path, version: `1.${minor}` }, { host: node.name }),
  );
}
