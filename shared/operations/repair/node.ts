import type { Site, SiteNode } from '../../cluster/site.ts';
import { resolveEndpoint } from '../../components/chosen.ts';
import type { Components } from '../../health/evidence.ts';
import type { Fix } from '../../health/diagnosis.ts';
import type { ExaminedNode } from '../../health/inspection.ts';
import { etcdUnitOrPod } from '../../health/tracked.ts';
import { layout, unitPath } from '../../model/layout.ts';
import { manifestPath } from '../../model/host-layout.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { ServiceResource } from '../../plan/resources/service.ts';
import { hostLines } from '../../templates/hosts.ts';
import { discardedFile, keepCopies, privateDirectory } from '../discarded.ts';
import { etcdService } from '../planner/etcd.ts';
import { kubeletHealthProbe } from '../planner/kubelet.ts';
import { replaceTimeoutSeconds } from '../planner/reconfigure/kubeadm-manifests.ts';
import { staticPods } from '../planner/restart.ts';
import { type FileSource, workDirectory } from './sources.ts';
import { isControlPlane } from '../../spec/roles.ts';
import { etcdBalancer } from '../../components/etcd-balancer/balancer.ts';

/** The context that all steps of a repair share. `site` is the cluster: its spec, host facts and bundle. */
export interface RepairContext {
  readonly site: Site;
  /** Builds the resources that restore a file. */
  readonly restoreFile: FileSource;
  /** When the repair was planned, in the format of a backup's name. */
  readonly requestedAt: string;
}

/** A node to repair, with whether each of its components is healthy (`yes` or `no`). */
export interface RepairTarget extends ExaminedNode {
  readonly components: Components;
}

const isFileMissing = ({ reason }: Extract<Fix, { kind: 'file' }>): boolean => reason === 'lost';
const isDuplicateManifest = (fix: Fix): fix is Extract<Fix, { kind: 'manifest-copy' }> => fix.kind === 'manifest-copy';

/** The unit or static pod that a fix restarts even if that component is healthy. */
function componentRestartedBy(fix: Fix): string | undefined {
  if (isDuplicateManifest(fix)) return fix.pod;
  return fix.kind === 'file' && !isFileMissing(fix) ? fix.file.consumer : undefined;
}

/** Returns what a fix briefly disrupts. Restoring a missing file or starting a stopped service disrupts nothing. */
export function findDisruption({ spec, node, components }: RepairTarget, fix: Fix): 'etcd' | 'api' | undefined {
  const consumer = componentRestartedBy(fix);
  if (consumer === undefined || !isControlPlane(node)) return undefined;
  if (consumer === etcdUnitOrPod(spec, layout)) return components.get('etcd') === 'no' ? undefined : 'etcd';
  const servesApi =
    consumer === 'kube-apiserver' ||
    consumer === etcdBalancer.name ||
    resolveEndpoint(spec.endpoint).pods?.some(({ name }) => name === consumer) === true;
  return servesApi && components.get(consumer) !== 'no' ? 'api' : undefined;
}

/** A marker file. Services and pods that started before it was written are restarted. */
const restartMarker = ({ requestedAt }: RepairContext, markerName: string): FileResource => ({
  kind: 'file',
  path: `${workDirectory}/${markerName}`,
  mode: 0o600,
  content: `${requestedAt}\n`,
});

/** Restarts a unit once per marker name: the restart is repeated only for another name, or in a later repair. */
export function restartUnitOnce(context: RepairContext, unit: string, markerName: string): Resource[] {
  const marker = restartMarker(context, markerName);
  return [marker, { ...startService(context.site, unit), watch: [marker.path] }];
}

/**
 * Restarts the API server. While its stacked etcd member is down it accepts requests but answers none, so a restarted kubelet
 * waits for the API server and never starts etcd.
 */
export function restartApiServer(context: RepairContext, node: SiteNode, markerName: string): Resource[] {
  const marker = restartMarker(context, markerName);
  return [marker, { ...staticPods(node, [{ component: 'kube-apiserver', watch: [marker.path] }]), graceSeconds: 2 }];
}

function startService({ spec }: Site, unit: string): ServiceResource {
  const probe = unit === layout.kubeletUnit ? kubeletHealthProbe(spec, layout) : undefined;
  return { kind: 'service', unit, started: true, watch: [], ...(probe && { readinessProbe: probe }) };
}

/**
 * Restarts a master's API server as soon as etcd is back. Otherwise it may back off for five minutes, or take two to reconnect.
 */
export const reconnectApiServer = (context: RepairContext, node: SiteNode): Resource[] =>
  node.master
    ? [...restartUnitOnce(context, layout.kubeletUnit, 'member'), ...restartApiServer(context, node, 'member-api')]
    : [];

/** Builds the resources for these fixes on a node: host settings first, then files, then the services and pods that read them. */
export function planNodeFixes(
  context: RepairContext,
  target: RepairTarget,
  fixes: readonly Fix[],
  markerName: string,
): Resource[] {
  const { site, restoreFile: source } = context;
  const { node, tracked, inspection, components } = target;
  // a manifest starts its pod at once, so everything that the pod reads comes first
  const isManifest = (path: string): number => Number(path.startsWith(`${layout.staticPods}/`));
  const files = fixes.filter((fix) => fix.kind === 'file').toSorted((a, b) => isManifest(a.file.path) - isManifest(b.file.path));
  const filesUsedBy = (consumer: string) => files.filter(({ file }) => file.consumer === consumer);
  const hasFix = (kind: 'start' | 'enable', unit: string): boolean => fixes.some((fix) => fix.kind === kind && fix.unit === unit);
  const isDown = (pod: string): boolean =>
    components.get(pod) === 'no' && (inspection.files.get(manifestPath(layout, pod))?.size ?? 0) > 0;
  // restarting the kubelet clears its back-off of up to five minutes, and its memory of a duplicate manifest
  const isKubeletStale =
    tracked.staticPods.some((pod) => isDown(pod) && filesUsedBy(pod).length > 0) || fixes.some(isDuplicateManifest);

  const services = tracked.units.flatMap((unit): Resource[] => {
    const changed = filesUsedBy(unit).filter(({ file }) => file.kind !== 'program' && !file.isMinor);
    const isEtcd = unit === layout.etcdUnit;
    // a healthy etcd member keeps running with the files that it has read; a failed member is started in a later step
    const restarts = isEtcd ? components.get('etcd') !== 'no' && !changed.every(isFileMissing) : changed.length > 0;
    if (hasFix('start', unit) && !isEtcd) return [startService(site, unit)];
    if (restarts || (unit === layout.kubeletUnit && isKubeletStale)) return restartUnitOnce(context, unit, markerName);
    const needsEnabling = hasFix('enable', unit) || files.some(({ file }) => file.path === unitPath(unit));
    return needsEnabling ? [{ kind: 'service', unit, started: false, watch: [] }] : [];
  });
  const pods = tracked.staticPods.flatMap((component) => {
    const watch = filesUsedBy(component).flatMap((fix) => (isFileMissing(fix) ? [] : [fix.file.path]));
    return watch.length > 0 ? [{ component, watch }] : [];
  });
  const restored = files.flatMap(({ file }) => source(target, file) ?? []);
  const isApiHanging =
    tracked.staticPods.includes('etcd') && components.get('etcd') === 'no' && inspection.running.has('kube-apiserver');
  const restartsKubelet = services.some((one) => one.kind === 'service' && one.unit === layout.kubeletUnit && one.started);
  return [
    ...fixes.flatMap((fix) => planHostFix(context, fix)),
    ...dedupe(restored),
    ...dedupe(services),
    ...(isApiHanging && restartsKubelet ? restartApiServer(context, node, `${markerName}-api`) : []),
    ...(pods.length > 0 ? [{ ...staticPods(node, pods), replaceTimeoutSeconds }] : []),
  ];
}

/** Starts an external etcd member that is stopped, or that failed because of a file that is now restored. */
export function startExternalMember(
  context: RepairContext,
  { node, components }: RepairTarget,
  fixes: readonly Fix[],
): Resource[] {
  const { site } = context;
  const unit = layout.etcdUnit;
  if (fixes.some((fix) => fix.kind === 'start' && fix.unit === unit))
    return [{ ...startService(site, unit), watch: etcdService(site, node).watch }];
  const hasNewFiles = fixes.some((fix) => fix.kind === 'file' && fix.file.consumer === unit);
  return hasNewFiles && components.get('etcd') === 'no' ? restartUnitOnce(context, unit, 'etcd') : [];
}

/** Removes duplicates: a certificate and its key are two findings that are fixed by the same resources. */
const dedupe = (resources: readonly Resource[]): Resource[] => [
  ...new Map(resources.map((one) => [JSON.stringify(one), one])).values(),
];

function planHostFix(context: RepairContext, fix: Fix): readonly Resource[] {
  const { site, requestedAt } = context;
  if (fix.kind === 'host') return fix.resources;
  if (isDuplicateManifest(fix)) {
    const { directory, copy } = discardedFile(requestedAt, fix.path);
    return [privateDirectory(directory), { kind: 'moved-path', from: fix.path, to: copy }];
  }
  if (fix.kind === 'hosts-entry')
    return [
      {
        kind: 'text-block',
        path: '/etc/hosts',
        block: 'barque',
        lines: hostLines(site.spec, [...site.nodes, ...site.unreachable]),
      },
    ];
  if (fix.kind !== 'file' || (fix.reason !== 'edited' && !fix.isCorrupt)) return [];
  return keepCopies('repair-keep', [discardedFile(requestedAt, fix.file.path)]);
}
