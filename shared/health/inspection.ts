import type { SiteNode } from '../cluster/site.ts';
import type { HostView } from '../model/observed.ts';
import { type HostLayout, containerBundles } from '../model/host-layout.ts';
import { barqueFiles } from '../model/layout.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { Baseline, FileStates } from './baseline.ts';
import type { Corruption } from './corruption.ts';
import type { NotProbed } from './not-probed.ts';
import type { StartObstacle } from './problems/paths.ts';
import type { TrackedResources } from './tracked.ts';

export interface UnitStatus {
  readonly load: string;
  readonly active: string;
  readonly sub: string;
  readonly enabled: string;
  /** When its process started, in seconds since the epoch. */
  readonly since?: number | undefined;
}

/** A running pod with a network namespace of its own. */
export interface PodSandbox {
  readonly pid: number;
  readonly namespace: string;
  readonly address: string;
  /** That of its default route, where Cilium sets it, or else that of its NIC. */
  readonly mtu: number;
}

export interface PodStartState {
  /** Up to three: those of kube-system first, then the oldest. */
  readonly sandboxes: readonly PodSandbox[];
  readonly obstacles: readonly { readonly reason: StartObstacle; readonly what: string }[];
}

/** The images that a node has, and those that its own files name. */
export interface ImageInventory {
  readonly present: ReadonlySet<string>;
  readonly pause: readonly string[];
  readonly ofStaticPods: readonly { readonly manifest: string; readonly image: string }[];
}

/** What a node's services and static pods would read at their next start. */
export interface StartInputs {
  /** When each file that exists last changed, in seconds since the epoch. */
  readonly changed: ReadonlyMap<string, number>;
  /** The lines that were asked for, by path. */
  readonly lines: ReadonlyMap<string, readonly string[]>;
  readonly notWritable: ReadonlySet<string>;
  readonly notExecutable: ReadonlySet<string>;
  /** The programs that differ from their running processes. */
  readonly replaced: ReadonlySet<string>;
}

/** What the health check reads on a node, besides the facts. */
export interface Inspection extends Partial<PodStartState> {
  /** The files tracked for drift, and the state marker files, that exist. */
  readonly files: FileStates;
  /** The node's files as Barque and kubeadm left them. */
  readonly baseline: Baseline | undefined;
  /** The names in the static pod directory. */
  readonly manifests: readonly string[];
  readonly units: ReadonlyMap<string, UnitStatus>;
  /** The static pods that have a running container. */
  readonly running: ReadonlySet<string>;
  /** Absent if containerd did not list them, or if the node can pull from a registry. */
  readonly images?: ImageInventory;
  /** The expiry of each certificate in ms since the epoch, by path; NaN if the file holds none. */
  readonly certificates: ReadonlyMap<string, number>;
  /** The keys and kubeconfigs that are of no use, by path. */
  readonly corrupt?: ReadonlyMap<string, Corruption>;
  /** On a master: pieces of the public keys that verify ServiceAccount tokens. */
  readonly accountKeys?: readonly string[];
  readonly startInputs?: StartInputs;
  readonly notProbed?: readonly NotProbed[];
  /** Set if the host's Kubernetes CA file has both an old and a new CA. */
  readonly isRotatingCa?: true;
  /** The contents of small host files, and of files that were read to diagnose a symptom. */
  readonly texts: ReadonlyMap<string, string>;
  /** The log tail of each failing unit or static pod. */
  readonly logs: ReadonlyMap<string, readonly string[]>;
  /** The kernel modules that are not loaded, and the kernel parameters that are not on. */
  readonly unloadedModules: readonly string[];
  readonly disabledSysctls: readonly string[];
  /** The units that turn swap on at boot, besides those of /etc/fstab. */
  readonly swapUnits: readonly string[];
  /** Every mount point; the facts have only those that df lists. */
  readonly mounted: ReadonlySet<string>;
  readonly isAddressDynamic: boolean;
  /** False if the endpoint is only a DNS name, and that name is missing from /etc/hosts. */
  readonly canResolveEndpoint: boolean;
  /** Whether the cluster's DNS answered a query from the host; undefined if none could be sent. */
  readonly resolves?: boolean | undefined;
  /** Whether the host could connect to the `kubernetes` Service. Probed only if DNS did not answer. */
  readonly reachesApiService?: boolean | undefined;
  /** Why neither was probed. */
  readonly servicesNotProbed?: 'no-route' | 'cannot-connect';
}

/** The input of the health check for one node: its expected state, and everything that was observed on it. */
export interface ExaminedNode {
  readonly spec: ClusterSpec;
  readonly node: SiteNode;
  readonly view: HostView;
  readonly tracked: TrackedResources;
  readonly inspection: Inspection;
}

export const fstab = '/etc/fstab';
export const hostnameFile = '/etc/hostname';

/** Files whose existence indicates a state of the host. */
export const stateMarkerFiles = {
  container: '/run/systemd/container',
  restore: `${barqueFiles.stoppedManifests}/barque-restore-kube-apiserver.yaml`,
  /** A move starts the controller manager long after the API server. */
  move: `${barqueFiles.stoppedManifests}/barque-restore-kube-controller-manager.yaml`,
  /** Where an upgrade keeps the API server's manifest while it restarts a stacked etcd member. */
  upgrade: `${barqueFiles.state}/upgrade/stopped.yaml`,
  /** Where a repair keeps the manifest of a stacked etcd member while the member is rebuilt. */
  repair: `${barqueFiles.stoppedManifests}/barque-repair-etcd.yaml`,
} as const;

export const etcdDatabase = ({ storage }: SiteNode): string => `${storage.etcd}/member/snap/db`;
export const etcdWalDirectory = ({ storage }: SiteNode): string => `${storage.etcd}/member/wal`;

/** The directories with the cluster's data on a node. */
export const dataDirectories = ({ storage, etcd }: SiteNode): string[] => [
  storage.containerd,
  storage.kubelet,
  ...(etcd ? [storage.etcd] : []),
];

/** The name of the unit that would mount a path (systemd-escape --path). */
const mountUnitName = (path: string): string =>
  `${path
    .slice(1)
    .replace(/^\.|[^\w./]/g, (character) => `\\x${character.charCodeAt(0).toString(16)}`)
    .replaceAll('/', '-')}.mount`;

/** The mount units that could hold a node's data: one for each data directory, and for each directory above it. */
export function possibleMountUnits(node: SiteNode): { readonly path: string; readonly unit: string; readonly file: string }[] {
  const paths = dataDirectories(node).flatMap((directory) =>
    directory.split('/').map((_, index, parts) => parts.slice(0, index + 1).join('/')),
  );
  return [...new Set(paths)]
    .filter((path) => path !== '')
    .map((path) => ({ path, unit: mountUnitName(path), file: `${barqueFiles.units}/${mountUnitName(path)}` }));
}

export const isActive = ({ units }: Pick<Inspection, 'units'>, unit: string): boolean => units.get(unit)?.active === 'active';

/** Whether a unit is in a restart loop. */
export const isFailing = ({ active, sub }: Pick<UnitStatus, 'active' | 'sub'>): boolean =>
  active === 'activating' && sub.startsWith('auto-restart');

/** Prints the pod and name of every running container. It works without containerd, because containers outlive it. */
export const runningContainersQuery = (layout: HostLayout): string[] => [
  ...['find', containerBundles(layout), '-mindepth', '2', '-maxdepth', '2', '-name', 'config.json'],
  ...['-exec', 'grep', '-H', '-o', '-E', '"io.kubernetes.cri.(container|sandbox)-name":"[^"]*"', '{}', '+'],
];

/** Parses a node's running static pods from the output of `runningContainersQuery`. Their containers are named after their pods. */
export function parseRunningStaticPods(output: string, hostname: string): Set<string> {
  const lines = [
    ...output.matchAll(/([0-9a-f]{64})\/config\.json:"io\.kubernetes\.cri\.(container|sandbox)-name":"([^"\n]*)"$/gm),
  ];
  const pods = new Map(lines.flatMap(([, id, key, name]) => (key === 'sandbox' ? [[id, name] as const] : [])));
  return new Set(
    lines.flatMap(([, id, key, name = '']) => (key === 'container' && pods.get(id) === `${name}-${hostname}` ? [name] : [])),
  );
}

/** Prints file sizes. It follows symlinks, and reads no content. */
export const sizesQuery = (paths: readonly string[]): string[] => ['stat', '-L', '-c', '%s %n', ...paths];

export const parseFileSizes = (output: string): Map<string, number> =>
  new Map([...output.matchAll(/^(\d{1,15}) (\/.*)$/gm)].map(([, size, path = '']) => [path, Number(size)]));

/** Prints the log tail of a unit, or of a static pod's latest containers. */
export const logQuery = (unitOrPod: string, { storage }: SiteNode): string[] =>
  unitOrPod.endsWith('.service')
    ? ['journalctl', '--unit', unitOrPod, '--lines', '200', '--no-pager', '--output', 'cat']
    : [
        'find',
        storage.logs,
        '-path',
        `*/kube-system_${unitOrPod}-*/${unitOrPod}/*.log`,
        '-mmin',
        '-10',
        '-exec',
        'tail',
        '-n',
        '200',
        '{}',
        '+',
      ];

const criPrefix = /^(\S{20,40}) std(?:err|out) [FP] /;

/** Sorts the output of `logQuery` by time, and strips containerd's prefixes. Each container restart has its own log file. */
export function parseContainerLog(output: string): string {
  const lines = output.split('\n').map((line) => ({ at: Date.parse(criPrefix.exec(line)?.[1] ?? '') || 0, line }));
  return lines
    .toSorted((a, b) => a.at - b.at)
    .map(({ line }) => line.replace(criPrefix, ''))
    .join('\n');
}
