import type { HostLayout } from '../model/host-layout.ts';
import { controlPlanePods } from '../cluster/control-plane-versions.ts';
import { isObject, type JsonObject } from '../model/merge.ts';
import { path as absolutePath } from '../model/scalars.ts';
import { type Flags, parseStaticPod, type StaticPod } from '../model/text/static-pod.ts';
import type { HostProbe, HostProcess, HostUnit } from './probe.ts';

// Where a host keeps what, derived from its processes, units and manifests. Only names that kubeadm itself fixes are constants.

export const staticPodNames = [...controlPlanePods, 'etcd'] as const;
export type PodName = (typeof staticPodNames)[number];
export type Component = PodName | 'kubelet';
export type StaticPods = Readonly<Partial<Record<PodName, StaticPod>>>;

export const kubeletUnit = 'kubelet.service';
export const adminConf = '/etc/kubernetes/admin.conf';

/** A path from a host, if it is safe to pass to a command. */
export const safePath = (text: unknown): string | undefined => absolutePath.safeParse(text).data;
export const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

/** The kubelet's flags: those of its process, or of its unit if it is not running. */
export function kubeletFlags({ units, processes }: HostProbe): Flags {
  const unit = units.get(kubeletUnit);
  return processes.find(({ pid }) => pid === unit?.mainPid)?.flags ?? unit?.flags ?? new Map();
}

export const kubeletConfigPath = (probe: HostProbe): string =>
  safePath(kubeletFlags(probe).get('config')) ?? '/var/lib/kubelet/config.yaml';

export const staticPodDirectory = (probe: HostProbe, kubelet: JsonObject | undefined): string =>
  safePath(kubeletFlags(probe).get('pod-manifest-path')) ?? safePath(kubelet?.['staticPodPath']) ?? '/etc/kubernetes/manifests';

/** The first of the items with the highest score. */
const best = <T>(items: readonly T[], score: (item: T) => number): T | undefined =>
  items.toSorted((a, b) => score(b) - score(a))[0];

/** Whether an etcd serves the port that the API server uses. A second one, such as one for events, has another. */
function hasApiPort(flags: Flags, api: StaticPod | undefined): boolean {
  const portOf = (urls = '') => /:(\d+)\/?(,|$)/.exec(urls)?.[1] ?? '2379';
  return portOf(flags.get('advertise-client-urls')) === portOf(api?.flags.get('etcd-servers'));
}

/** A flag that each component has, and that a pod which only mentions it, such as a backup, has not. */
const telltaleFlags = {
  'kube-apiserver': 'etcd-servers',
  'kube-controller-manager': 'kubeconfig',
  'kube-scheduler': 'authentication-kubeconfig',
  etcd: 'advertise-client-urls',
} as const;

/** Sorts the static pods by the programs that they run, since the kubelet runs a manifest of any name. */
export function findStaticPods(manifests: ReadonlyMap<string, string>): { pods: StaticPods; otherPods: StaticPod[] } {
  // a copy that was left beside a manifest has the longer name
  const all = [...manifests].sort(([a], [b]) => a.length - b.length).flatMap(([, text]) => parseStaticPod(text));
  const runs = ({ programs, flags }: StaticPod, name: PodName) =>
    programs[0] === name || (programs.includes(name) && flags.has(telltaleFlags[name]));
  const pods: Partial<Record<PodName, StaticPod>> = {};
  for (const name of staticPodNames) {
    const candidates = all.filter((one) => runs(one, name) && (name !== 'etcd' || one.flags.has(telltaleFlags.etcd)));
    const pod = best(candidates, ({ flags }) => Number(name === 'etcd' && hasApiPort(flags, pods['kube-apiserver'])));
    if (pod) pods[name] = pod;
  }
  return { pods, otherPods: all.filter((one) => !Object.values(pods).some(({ name }) => name === one.name)) };
}

/** The host's path of the file that a flag of a static pod names. */
export const podFile = (pod: StaticPod | undefined, flag: string): string | undefined =>
  safePath(pod?.hostPath(pod.flags.get(flag) ?? '-'));

/** The container runtime that the kubelet uses. */
export interface Runtime {
  readonly name: 'containerd' | 'docker' | 'crio';
  readonly unit: string;
  readonly socket: string;
  /** The CRI endpoint at which the kubelet asks for images; empty for its built-in default. */
  readonly imageService: string;
}

export function findRuntime(probe: HostProbe, kubelet: JsonObject | undefined): Runtime {
  const setting = (flag: string, key: string) =>
    kubeletFlags(probe).get(flag) ?? (typeof kubelet?.[key] === 'string' ? kubelet[key] : '');
  const endpoint = setting('container-runtime-endpoint', 'containerRuntimeEndpoint');
  const imageService = setting('image-service-endpoint', 'imageServiceEndpoint') || endpoint;
  // before 1.24 a kubelet without an endpoint uses its own dockershim
  const usesDockershim =
    endpoint === '' && probe.units.has('docker.service') && !/^1\.(2[4-9]|[3-9]\d)\./.test(probe.kubeletVersion);
  const name =
    usesDockershim || /dockershim|cri-docker/.test(endpoint) ? 'docker' : endpoint.includes('crio') ? 'crio' : 'containerd';
  const socket = endpoint.includes('containerd') ? safePath(endpoint.replace('unix://', '')) : undefined;
  return { name, unit: `${name}.service`, socket: socket ?? '/run/containerd/containerd.sock', imageService };
}

/** The etcd member on a host. */
export interface EtcdMember {
  /** The unit that starts it; undefined for a static pod. */
  readonly unit: HostUnit | undefined;
  readonly runsAs: { readonly image: string; readonly dataInPod: string } | { readonly executable: string | undefined };
  readonly flags: Flags;
  readonly process: HostProcess | undefined;
  readonly name: string;
  readonly peerUrls: string;
  readonly clientUrl: string;
  readonly dataDirectory: string;
  /** The host's path of the file that a flag names. */
  readonly file: (flag: string) => string | undefined;
}

/** The limit of a member's database, in bytes. */
export function etcdQuotaOf(member: EtcdMember | undefined): number {
  const quota = Number(member?.flags.get('quota-backend-bytes'));
  // a negative value turns the quota off
  return quota < 0 ? Number.MAX_SAFE_INTEGER : Number.isSafeInteger(quota) && quota > 0 ? quota : 2 ** 31;
}

export function findEtcdMember({ processes, units }: HostProbe, pods: StaticPods): EtcdMember | undefined {
  // a script that starts etcd may be named etcd too
  const running = processes.filter(({ name, executable }) => name === 'etcd' && !/\/(\w*sh|busybox)$/.test(executable));
  const inContainer = ({ image, hostPath }: Pick<StaticPod, 'image' | 'hostPath'>, flags: Flags, unit?: HostUnit) => {
    const dataInPod = flags.get('data-dir') ?? '';
    const process = running.find((one) => one.isPod === (unit === undefined) && one.flags.get('data-dir') === dataInPod);
    const file = (flag: string) => safePath(hostPath(flags.get(flag) ?? '-'));
    return image === '' ? [] : describeMember({ unit, runsAs: { image, dataInPod }, flags, process, file });
  };
  const ofUnit = (unit: HostUnit) => {
    if (unit.container && !running.some(({ pid }) => pid === unit.mainPid)) return inContainer(unit.container, unit.flags, unit);
    // any user can start a process named etcd, but not in this unit
    const process = running.find(({ pid, owner }) => pid === unit.mainPid || (owner === unit.name && unit.executable !== ''));
    const flags = process?.flags ?? unit.flags;
    const file = (flag: string) => safePath(flags.get(flag)?.replace(/\/$/, ''));
    const runsAs = { executable: safePath(process?.executable ?? unit.executable) };
    return process || unit.executable !== '' ? describeMember({ unit, runsAs, flags, process, file }) : [];
  };
  const members = [
    ...(pods.etcd ? inContainer(pods.etcd, pods.etcd.flags) : []),
    ...[...units.values()].flatMap(ofUnit).filter(({ unit, process }) => process !== undefined || unit?.isEnabled === true),
  ];
  return best(
    members,
    ({ flags, process }) => 2 * Number(hasApiPort(flags, pods['kube-apiserver'])) + Number(process !== undefined),
  );
}

function describeMember(member: Pick<EtcdMember, 'unit' | 'runsAs' | 'flags' | 'process' | 'file'>): EtcdMember[] {
  const { flags, file } = member;
  const dataDirectory = file('data-dir');
  const peerUrls = flags.get('initial-advertise-peer-urls');
  const clientUrl = flags.get('advertise-client-urls')?.split(',')[0];
  if (dataDirectory === undefined || peerUrls === undefined || clientUrl === undefined) return [];
  return [{ ...member, name: flags.get('name') ?? 'default', peerUrls, clientUrl, dataDirectory }];
}

/** The directories that must be on the same file systems after a reboot. */
export const listDataDirectories = (
  probe: HostProbe,
  layout: HostLayout,
  runtime: Runtime,
  etcd: EtcdMember | undefined,
): string[] =>
  [
    layout.kubernetesPki,
    kubeletFlags(probe).get('root-dir') ?? '/var/lib/kubelet',
    runtime.name === 'crio' ? '/var/lib/containers' : `/var/lib/${runtime.name}`,
    ...probe.runtimeRoots,
    etcd?.dataDirectory,
  ].flatMap((path) => safePath(path) ?? []);

export function deriveLayout(probe: HostProbe, kubelet: JsonObject | undefined, pods: StaticPods): HostLayout {
  const program = (name: string) => safePath(probe.programs.get(name)) ?? name;
  const flags = kubeletFlags(probe);
  const configuredCa = ['authentication', 'x509', 'clientCAFile'].reduce<unknown>(
    (parent, key) => (isObject(parent) ? parent[key] : undefined),
    kubelet,
  );
  const kubeletCa = safePath(flags.get('client-ca-file') ?? configuredCa);
  const runtime = findRuntime(probe, kubelet);
  const member = findEtcdMember(probe, pods);
  const etcd = member && 'executable' in member.runsAs ? member.runsAs.executable : undefined;
  const etcdTool = (name: string) => safePath(probe.programs.get(name)) ?? `${directoryOf(etcd ?? '/usr/bin/')}/${name}`;
  return {
    kubectl: program('kubectl'),
    kubeadm: program('kubeadm'),
    etcd: etcd ?? 'etcd',
    etcdctl: etcdTool('etcdctl'),
    etcdutl: etcdTool('etcdutl'),
    ctr: program('ctr'),
    kubeletUnit,
    containerdUnit: 'containerd.service',
    etcdUnit: member?.unit?.name ?? 'etcd.service',
    containerdSocket: runtime.socket,
    containerdState: directoryOf(runtime.socket),
    staticPods: staticPodDirectory(probe, kubelet),
    kubernetesPki: directoryOf(podFile(pods['kube-apiserver'], 'client-ca-file') ?? kubeletCa ?? '/etc/kubernetes/pki/ca.crt'),
    adminConf,
    controllerManagerConf: podFile(pods['kube-controller-manager'], 'kubeconfig') ?? '/etc/kubernetes/controller-manager.conf',
    schedulerConf: podFile(pods['kube-scheduler'], 'kubeconfig') ?? '/etc/kubernetes/scheduler.conf',
    kubeletConf: safePath(flags.get('kubeconfig')) ?? '/etc/kubernetes/kubelet.conf',
    kubeletConfig: kubeletConfigPath(probe),
    kubeletFlags: '/var/lib/kubelet/kubeadm-flags.env',
    kubeletDropIn: safePath(probe.units.get(kubeletUnit)?.file) ?? `/etc/systemd/system/${kubeletUnit}`,
    kubeletPki: safePath(flags.get('cert-dir')) ?? '/var/lib/kubelet/pki',
  };
}

/** A file with a certificate, and who needs it. */
export interface CertificateUse {
  readonly path: string;
  /** `authority`: a CA that a component trusts. `administrator`: a kubeconfig or client certificate that no process holds. */
  readonly user: Component | 'authority' | 'administrator';
}

/** The certificate files that the components of a host are configured with, and kubeadm's files for administrators. */
export function listCertificateUses(layout: HostLayout, pods: StaticPods, etcd: EtcdMember | undefined): CertificateUse[] {
  const api = pods['kube-apiserver'];
  const used = (user: CertificateUse['user'], ...paths: (string | undefined)[]) =>
    paths.flatMap((path) => (path === undefined ? [] : [{ path, user }]));
  const apiFiles = (...flags: string[]) => flags.map((flag) => podFile(api, flag));
  const etcdFiles = (...flags: string[]) => flags.map((flag) => etcd?.file(flag));
  return [
    ...used('authority', `${layout.kubernetesPki}/ca.crt`, ...apiFiles('requestheader-client-ca-file', 'etcd-cafile')),
    ...used('authority', ...etcdFiles('trusted-ca-file', 'peer-trusted-ca-file')),
    ...used('etcd', ...etcdFiles('cert-file', 'peer-cert-file')),
    ...used(
      'kube-apiserver',
      ...apiFiles('tls-cert-file', 'kubelet-client-certificate', 'proxy-client-cert-file', 'etcd-certfile'),
    ),
    ...used(
      'kubelet',
      layout.kubeletConf,
      `${layout.kubeletPki}/kubelet-client-current.pem`,
      `${layout.kubeletPki}/kubelet-server-current.pem`,
    ),
    ...(api === undefined
      ? []
      : [
          ...used('kube-controller-manager', layout.controllerManagerConf),
          ...used('kube-scheduler', layout.schedulerConf),
          ...used('administrator', layout.adminConf, '/etc/kubernetes/super-admin.conf', '/root/.kube/config'),
        ]),
  ];
}
