import type { FactsNeeds } from '../../cluster/facts/query.ts';
import { layout } from '../../model/layout.ts';

/** Container runtimes and Kubernetes distributions, recognised by their sockets in /run, which exist only while they run. */
export const runtimeSockets = {
  '/run/docker.sock': 'Docker',
  '/run/containerd/containerd.sock': 'containerd',
  '/run/crio/crio.sock': 'CRI-O',
  '/run/podman/podman.sock': 'Podman',
  '/run/k3s/containerd/containerd.sock': 'k3s or RKE2',
  '/run/k0s/containerd.sock': 'k0s',
} as const;

export const runtimeNeeds: FactsNeeds = { paths: [...Object.keys(runtimeSockets), layout.containerdSocket] };

/** Detects the runtimes on a host. If Barque's containerd is present, the standard socket may be a link to it and is ignored. */
export const detectRuntimes = (present: readonly string[]): string[] =>
  Object.entries(runtimeSockets)
    .flatMap(([path, name]) => (present.includes(path) ? [name] : []))
    .filter((name) => name !== 'containerd' || !present.includes(layout.containerdSocket));
