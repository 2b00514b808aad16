import type { HostLayout } from '../model/host-layout.ts';
import { isObject, type JsonObject } from '../model/merge.ts';
import { path as absolutePath } from '../model/scalars.ts';
import type { Flags, HostProbe, HostProcess, StaticPod } from './probe.ts';

// Where a host keeps what, derived from its processes, units and manifests. Only names that kubeadm itself fixes are constants.

export const controlPlanePods = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
export const staticPodNames = [...controlPlanePods, 'etcd'] as const;
export type PodName = (typeof staticPodNames)[number];
export type Component = PodName | 'kubelet';
export type StaticPods = Readonly<Partial<Record<PodName, StaticPod>>>;

export const kubeletUnit = 'kubelet.service';
export const adminConf = '/etc/kubernetes/admin.conf';

/** A path from a host, if it is safe to pass to a command. */
const safePath = (text: unknown): string | undefined => absolutePath.safeParse(text).data;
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

/** The host's path of the file that a flag of a static pod names. */
export const podFile = (pod: StaticPod | undefined, flag: string): string | undefined =>
  safePath(pod?.hostPath(pod.flags.get(flag) ?? '-'));

/** The container runtime that the kubelet uses. */
export interface Runtime {
  readonly name: 'containerd' | 'docker' | 'crio';
  readonly unit: string;
  readonly socket: string;
}

export function findRuntime(probe: HostProbe, kubelet: JsonObject | undefined): Runtime {
  const configured = kubelet?.['containerRuntimeEndpoint'];
  const endpoint = kubeletFlags(probe).get('container-runtime-endpoint') ?? (typeof configured === 'string' ? configured : '');
  // before 1.24 a kubelet without an endpoint uses its own dockershim
  const usesDockershim =
    endpoint === '' && probe.units.has('docker.service') && !/^1\.(2[4-9]|[3-9]\d)\./.test(probe.kubeletVersion);
  const name =
    usesDockershim || /dockershim|cri-docker/.test(endpoint) ? 'docker' : endpoint.includes('crio') ? 'crio' : 'containerd';
  const socket = endpoint.includes('containerd') ? safePath(endpoint.replace('unix://', '')) : undefined;
  return { name, unit: `${name}.service`, socket: socket ?? '/run/containerd/containerd.sock' };
}

/** The etcd member on a host. */
export interface EtcdMember {
  /** A static pod, or a systemd unit whose main process is etcd. */
  readonly runsAs:
    { readonly image: string; readonly dataInPod: string } | { readonly unit: string; readonly executable: string };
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
export const etcdQuotaOf = (member: EtcdMember | undefined): number =>
  Number(member?.flags.get('quota-backend-bytes')) || 2 ** 31;

export function findEtcdMember({ processes, units }: HostProbe, { etcd: pod }: StaticPods): EtcdMember | undefined {
  const running = processes.filter(({ name }) => name === 'etcd');
  if (pod) {
    const dataInPod = pod.flags.get('data-dir') ?? '';
    const process = running.find(({ isPod, flags }) => isPod && flags.get('data-dir') === dataInPod);
    return describeMember({ image: pod.image, dataInPod }, pod.flags, process, (flag) => podFile(pod, flag));
  }
  // a second etcd, such as one for events, has another unit than etcd.service
  const unit = units.get('etcd.service') ?? [...units.values()].find(({ mainPid }) => running.some(({ pid }) => pid === mainPid));
  const process = running.find(({ pid }) => pid === unit?.mainPid);
  const executable = safePath(process?.executable ?? unit?.executable);
  // a unit that only starts a container with etcd is not supported
  if (unit === undefined || !executable?.endsWith('/etcd') || (!process && !unit.isEnabled)) return undefined;
  const flags = process?.flags ?? unit.flags;
  return describeMember({ unit: unit.name, executable }, flags, process, (flag) => safePath(flags.get(flag)?.replace(/\/$/, '')));
}

function describeMember(
  runsAs: EtcdMember['runsAs'],
  flags: Flags,
  process: HostProcess | undefined,
  file: EtcdMember['file'],
): EtcdMember | undefined {
  const dataDirectory = file('data-dir');
  const peerUrls = flags.get('initial-advertise-peer-urls');
  const clientUrl = flags.get('advertise-client-urls')?.split(',')[0];
  if (dataDirectory === undefined || peerUrls === undefined || clientUrl === undefined) return undefined;
  return { runsAs, flags, process, name: flags.get('name') ?? 'default', peerUrls, clientUrl, dataDirectory, file };
}

export function deriveLayout(probe: HostProbe, kubelet: JsonObject | undefined, pods: StaticPods): HostLayout {
  const program = (name: string) => safePath(probe.programs.get(name)) ?? name;
  const flags = kubeletFlags(probe);
  const configuredCa = ['authentication', 'x509', 'clientCAFile'].reduce<unknown>(
    (parent, key) => (isObject(parent) ? parent[key] : undefined),
    kubelet,
  );
  const kubeletCa = safePath(flags.get('client-ca-file') ?? configuredCa);
  const runtime = findRuntime(probe, kubelet);
  const runsAs = findEtcdMember(probe, pods)?.runsAs;
  const external = runsAs && 'unit' in runsAs ? runsAs : undefined;
  const etcdTool = (name: string) =>
    safePath(probe.programs.get(name)) ?? `${directoryOf(external?.executable ?? '/usr/bin/')}/${name}`;
  return {
    kubectl: program('kubectl'),
    kubeadm: program('kubeadm'),
    etcd: external?.executable ?? 'etcd',
    etcdctl: etcdTool('etcdctl'),
    etcdutl: etcdTool('etcdutl'),
    ctr: program('ctr'),
    kubeletUnit,
    containerdUnit: 'containerd.service',
    etcdUnit: external?.unit ?? 'etcd.service',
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
