import { layout } from '../../../../shared/model/layout.ts';
import { findContainer } from '../machine/containers.ts';
import type { Machine } from '../machine/machine.ts';

const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** The ports that kubeadm requires to be free, each with the static pod that listens on it; undefined for the kubelet. */
const ports: readonly (readonly [number, string | undefined])[] = [
  [10250, undefined],
  [6443, 'kube-apiserver'],
  [10259, 'kube-scheduler'],
  [10257, 'kube-controller-manager'],
];

const buildCheckName = (kind: 'FileAvailable' | 'DirAvailable', path: string): string => `${kind}-${path.replaceAll('/', '-')}`;

/** The kubeadm command that is being checked. */
export interface Attempt {
  readonly kind: 'init' | 'join';
  readonly controlPlane: boolean;
  /** The data directory of a stacked etcd; undefined for an external one. */
  readonly dataDir: string | undefined;
}

/** The errors of kubeadm's preflight checks, by the names for `--ignore-preflight-errors` (preflight/checks.go). */
export function findPreflightErrors(machine: Machine, { kind, controlPlane, dataDir }: Attempt): Map<string, string> {
  const errors = new Map<string, string>();
  const { files } = machine;
  const requireAbsent = (path: string) => {
    if (files.at(path)) errors.set(buildCheckName('FileAvailable', path), `${path} already exists`);
  };
  if (!machine.isActive(layout.containerdUnit))
    errors.set(
      'CRI',
      `could not connect to the container runtime: dial unix ${layout.containerdSocket}: connect: no such file or directory`,
    );
  if (machine.swapKib > 0) errors.set('Swap', 'swap is enabled; production deployments should disable swap');
  if (machine.sysctls.get('net/ipv4/ip_forward') !== '1')
    errors.set('FileContent--proc-sys-net-ipv4-ip_forward', '/proc/sys/net/ipv4/ip_forward contents are not set to 1');
  for (const [port, pod] of ports) {
    if (pod !== undefined && !controlPlane) continue;
    const taken = pod === undefined ? machine.isActive(layout.kubeletUnit) : findContainer(machine, pod) !== undefined;
    if (taken) errors.set(`Port-${port}`, `Port ${port} is in use`);
  }
  if (controlPlane)
    for (const component of [...components, ...(dataDir === undefined ? [] : ['etcd'])])
      requireAbsent(`${layout.staticPods}/${component}.yaml`);
  if (dataDir !== undefined && controlPlane && files.list(dataDir).length > 0)
    errors.set(buildCheckName('DirAvailable', dataDir), `${dataDir} is not empty`);
  if (kind === 'join') {
    requireAbsent('/etc/kubernetes/kubelet.conf');
    requireAbsent('/etc/kubernetes/bootstrap-kubelet.conf');
    if (!controlPlane) requireAbsent(`${layout.kubernetesPki}/ca.crt`);
  }
  return errors;
}

/** Images that the node needs and does not have: there is no registry to pull them from. */
export const listMissingImages = (machine: Machine, version: string): string[] =>
  components.map((name) => `registry.k8s.io/${name}:${version}`).filter((image) => !machine.images.has(image));
