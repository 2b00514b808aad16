import type { Site, SiteNode } from '../../cluster/site.ts';
import { endpointOf } from '../../components/chosen.ts';
import type { Components } from '../../health/control-plane.ts';
import type { Fix } from '../../health/diagnosis.ts';
import type { ExaminedNode } from '../../health/inspection.ts';
import { etcdUser } from '../../health/tracked.ts';
import { layout, unitPath } from '../../model/layout.ts';
import { manifestPath } from '../../model/host-layout.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { ServiceResource } from '../../plan/resources/service.ts';
import { hostLines } from '../../templates/hosts.ts';
import { etcdService } from '../planner/etcd.ts';
import { kubeletServing } from '../planner/kubelet.ts';
import { kubeletSeconds } from '../planner/reconfigure/written-by-kubeadm.ts';
import { staticPods } from '../planner/restart.ts';
import { type Source, workDirectory } from './sources.ts';

/** What the parts of a repair share. */
export interface Repairing {
  readonly site: Site;
  readonly source: Source;
  /** When it was planned, in the format of a backup's name. */
  readonly ordered: string;
}

/** A node, and whether each of its components works. */
export interface Patient extends ExaminedNode {
  readonly components: Components;
}

/** The unit or static pod that a fix restarts while it may be working. */
function interruptedBy(fix: Fix): string | undefined {
  if (fix.kind === 'manifest-copy') return fix.pod;
  return fix.kind === 'file' && fix.why !== 'lost' ? fix.file.user : undefined;
}

/** What a fix takes from the cluster for a moment. Bringing back what is lost or stopped takes nothing. */
export function costOf({ spec, node, components }: Patient, fix: Fix): 'etcd' | 'api' | undefined {
  const user = interruptedBy(fix);
  if (user === undefined || !node.master) return undefined;
  if (user === etcdUser(spec, layout)) return components.get('etcd') === 'no' ? undefined : 'etcd';
  const isOfApi = user === 'kube-apiserver' || endpointOf(spec.endpoint).pods?.some(({ name }) => name === user) === true;
  return isOfApi && components.get(user) !== 'no' ? 'api' : undefined;
}

/** What was started before this file was written is out of date. */
const markOf = ({ ordered }: Repairing, part: string): FileResource => ({
  kind: 'file',
  path: `${workDirectory}/${part}`,
  mode: 0o600,
  content: `${ordered}\n`,
});

/** Restarts a unit once in each part of a repair. */
export function restarted(repairing: Repairing, unit: string, part: string): Resource[] {
  const mark = markOf(repairing, part);
  return [mark, { ...started(repairing.site, unit), watch: [mark.path] }];
}

/** An API server that has lost its stacked member accepts requests and answers none. A new kubelet waits for it, and never starts the member. */
export function apiServerEnded(repairing: Repairing, node: SiteNode, part: string): Resource[] {
  const mark = markOf(repairing, part);
  return [mark, { ...staticPods(node, [{ component: 'kube-apiserver', watch: [mark.path] }]), graceSeconds: 2 }];
}

function started({ spec }: Site, unit: string): ServiceResource {
  const serves = unit === layout.kubeletUnit ? kubeletServing(spec, layout) : undefined;
  return { kind: 'service', unit, started: true, watch: [], ...(serves && { serves }) };
}

/** Starts a master's API server at once when etcd is back. It may be in a back-off of five minutes, or wait two to reconnect. */
export const reconnected = (repairing: Repairing, node: SiteNode): Resource[] => [
  ...restarted(repairing, layout.kubeletUnit, 'member'),
  ...apiServerEnded(repairing, node, 'member-api'),
];

/** The resources that make these fixes on a node: first the host, then files, then the services and pods that read them. */
export function fixedOn(repairing: Repairing, patient: Patient, fixes: readonly Fix[], part: string): Resource[] {
  const { site, source } = repairing;
  const { node, tracked, seen, components } = patient;
  // a manifest starts its pod at once, so everything that the pod reads comes first
  const isManifest = (path: string): number => Number(path.startsWith(`${layout.staticPods}/`));
  const files = fixes.filter((fix) => fix.kind === 'file').toSorted((a, b) => isManifest(a.file.path) - isManifest(b.file.path));
  const ofUser = (user: string) => files.filter(({ file }) => file.user === user);
  const has = (kind: 'start' | 'enable', unit: string): boolean => fixes.some((fix) => fix.kind === kind && fix.unit === unit);
  const isDown = (pod: string): boolean =>
    components.get(pod) === 'no' && (seen.files.get(manifestPath(layout, pod))?.size ?? 0) > 0;
  // a new kubelet has no back-off of up to five minutes, and does not remember a second manifest of a pod
  const isKubeletStale =
    tracked.staticPods.some((pod) => isDown(pod) && ofUser(pod).length > 0) || fixes.some(({ kind }) => kind === 'manifest-copy');

  const services = tracked.units.flatMap((unit): Resource[] => {
    const changed = ofUser(unit).filter(({ file }) => file.kind !== 'program' && !file.isMinor);
    const isMember = unit === layout.etcdUnit;
    // a member that works keeps running with the files that it has read; one that does not is started by `memberStarted`
    const restarts = isMember ? components.get('etcd') !== 'no' && changed.some(({ why }) => why !== 'lost') : changed.length > 0;
    if (has('start', unit) && !isMember) return [started(site, unit)];
    if (restarts || (unit === layout.kubeletUnit && isKubeletStale)) return restarted(repairing, unit, part);
    const isUnlinked = has('enable', unit) || files.some(({ file }) => file.path === unitPath(unit));
    return isUnlinked ? [{ kind: 'service', unit, started: false, watch: [] }] : [];
  });
  const pods = tracked.staticPods.flatMap((component) => {
    const watch = ofUser(component).flatMap(({ file, why }) => (why === 'lost' ? [] : [file.path]));
    return watch.length > 0 ? [{ component, watch }] : [];
  });
  const restored = files.flatMap(({ file }) => source(patient, file) ?? []);
  const isApiHanging =
    tracked.staticPods.includes('etcd') && components.get('etcd') === 'no' && seen.running.has('kube-apiserver');
  const isKubeletNew = services.some((one) => one.kind === 'service' && one.unit === layout.kubeletUnit && one.started);
  return [
    ...fixes.flatMap((fix) => onHost(repairing, fix)),
    ...distinct(restored),
    ...distinct(services),
    ...(isApiHanging && isKubeletNew ? apiServerEnded(repairing, node, `${part}-api`) : []),
    ...(pods.length > 0 ? [{ ...staticPods(node, pods), kubeletSeconds }] : []),
  ];
}

/** Starts an external member that is stopped, or that fails for a file that is back now. */
export function memberStarted(repairing: Repairing, { node, components }: Patient, fixes: readonly Fix[]): Resource[] {
  const { site } = repairing;
  const unit = layout.etcdUnit;
  if (fixes.some((fix) => fix.kind === 'start' && fix.unit === unit))
    return [{ ...started(site, unit), watch: etcdService(site, node).watch }];
  const hasNewFiles = fixes.some((fix) => fix.kind === 'file' && fix.file.user === unit);
  return hasNewFiles && components.get('etcd') === 'no' ? restarted(repairing, unit, 'etcd') : [];
}

/** A certificate and its key are two findings with the same resources. */
const distinct = (resources: readonly Resource[]): Resource[] => [
  ...new Map(resources.map((one) => [JSON.stringify(one), one])).values(),
];

/** Where a discarded edit is kept. */
const keptEdit = ({ ordered }: Repairing, path: string): string =>
  `${layout.state}/discarded/${ordered}/${path.slice(1).replaceAll('/', '_')}`;

function onHost(repairing: Repairing, fix: Fix): readonly Resource[] {
  const { site, ordered } = repairing;
  const directory = { kind: 'directory', path: `${layout.state}/discarded/${ordered}`, mode: 0o700 } as const;
  if (fix.kind === 'host') return fix.resources;
  if (fix.kind === 'manifest-copy') return [directory, { kind: 'moved', from: fix.path, to: keptEdit(repairing, fix.path) }];
  if (fix.kind === 'hosts-entry')
    return [{ kind: 'block', path: '/etc/hosts', block: 'barque', lines: hostLines(site.spec, [...site.nodes, ...site.away]) }];
  if (fix.kind !== 'file' || fix.why !== 'edited') return [];
  const [from, to] = [fix.file.path, keptEdit(repairing, fix.file.path)];
  return [
    directory,
    {
      kind: 'command',
      unit: 'repair-keep',
      argv: ['cp', from, to],
      done: ['test', '-e', to],
      timeoutSeconds: 30,
      undo: 'none-needed',
    },
  ];
}
