/**
 * Binaries that kubeadm's preflight checks need on a host, with the first and the last minor version that needs them. Without
 * them `init` and `join` fail. From cmd/kubeadm/app/preflight/checks_linux.go: conntrack was dropped in 1.32 (kubernetes#126952);
 * ip and iptables (#129131) and nsenter (#129450) in 1.33, which added losetup (#129450) and cp (#130045). crictl is needed too,
 * and is in every bundle.
 */
const required: readonly { readonly program: string; readonly from: number; readonly to: number }[] = [
  { program: 'conntrack', from: 0, to: 31 },
  { program: 'ip', from: 0, to: 32 },
  { program: 'iptables', from: 0, to: 32 },
  { program: 'nsenter', from: 0, to: 32 },
  { program: 'mount', from: 0, to: Infinity },
  { program: 'losetup', from: 33, to: Infinity },
  { program: 'cp', from: 33, to: Infinity },
];

/** Every binary that any version needs. A probe looks for all of them, since the version may not be chosen yet. */
export const allKubeadmBinaries: readonly string[] = required.map(({ program }) => program);

/** The binaries that this version of kubeadm (such as 1.34.4) needs. */
export function requiredKubeadmBinaries(kubernetes: string): readonly string[] {
  const minor = Number(kubernetes.split('.')[1]);
  return required.filter(({ from, to }) => from <= minor && minor <= to).map(({ program }) => program);
}

/** The OS packages that contain each binary: the names of Debian and Ubuntu first, then those of Red Hat and openEuler. */
export const packagesProviding: Readonly<Record<string, readonly string[]>> = {
  conntrack: ['conntrack', 'conntrack-tools'],
  ip: ['iproute2', 'iproute'],
  iptables: ['iptables', 'iptables-nft', 'iptables-legacy'],
  nsenter: ['util-linux', 'util-linux-core'],
  mount: ['mount', 'util-linux', 'util-linux-core'],
  losetup: ['mount', 'util-linux', 'util-linux-core'],
  cp: ['coreutils', 'coreutils-single'],
};
