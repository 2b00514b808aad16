/**
 * Kernel modules: `overlay` for containerd's snapshots, `br_netfilter` for the bridge settings in sysctl.ts, `nf_conntrack` for kube-proxy,
 * which exits if it cannot set the size of the conntrack table.
 * https://kubernetes.io/docs/setup/production-environment/container-runtimes/
 */
export const modules = ['overlay', 'br_netfilter', 'nf_conntrack'] as const;

/** The file that loads these kernel modules at boot. */
export const modulesFile = {
  path: '/etc/modules-load.d/barque.conf',
  content: modules.map((name) => `${name}\n`).join(''),
} as const;
