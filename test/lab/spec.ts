import { dump } from 'js-yaml';
import type { z } from 'zod';
import { defaultVersion, findRelease } from '../../shared/catalog/releases.ts';
import { clusterSpec } from '../../shared/spec/cluster-spec.ts';
import { cgroupVersion } from './container.ts';
import { isVm, vipAddress, type LabNode } from './topology.ts';

export interface SpecOptions {
  /** ops with a password and sudo, or root with a key. */
  readonly as?: 'ops' | 'root';
  readonly kubernetes?: string;
  readonly etcd?: 'external' | 'stacked' | 'classic';
  /** The containers' version of cgroups; by default that of this machine. */
  readonly cgroups?: 1 | 2;
  /** The NIC for the cluster; SSH always uses the first. */
  readonly card?: 1 | 2;
  /** By default a VIP on that NIC. */
  readonly endpoint?: z.input<typeof clusterSpec>['endpoint'];
}

type Spec = z.input<typeof clusterSpec>;

export const containerdInContainer = { plugins: { 'io.containerd.cri.v1.runtime': { restrict_oom_score_adj: true } } };

/** The settings that system containers require; README.md explains each. None of them disables a preflight check. */
function containerSettings(kubernetes: string, cgroups: 1 | 2): NonNullable<Spec['merge']> {
  // what Barque advises every user whose hosts have cgroup v1
  const kubelet = cgroups === 1 && findRelease(kubernetes)?.cgroup === 'v2' && { kubelet: { failCgroupV1: false } };
  return {
    containerd: containerdInContainer,
    kubeadm: { ...kubelet, kubeProxy: { conntrack: { maxPerCore: 0 } } },
  };
}

/** A spec for the given nodes. @throws if it is invalid. */
export function labSpec(nodes: readonly LabNode[], options: SpecOptions = {}): Spec {
  const { as = 'ops', kubernetes = defaultVersion, cgroups = cgroupVersion(), etcd = 'external', card = 1 } = options;
  const { endpoint = { kind: 'keepalived', address: vipAddress(card) } } = options;
  const spec: Spec = {
    apiVersion: 'barque/v1',
    kind: 'Cluster',
    name: 'lab',
    kubernetes: { version: kubernetes },
    etcd: etcd === 'classic' ? { topology: 'external', files: 'classic' } : { topology: etcd },
    endpoint,
    access:
      as === 'ops'
        ? { user: 'ops', auth: { kind: 'password', secret: 'ssh' }, become: { kind: 'sudo', secret: 'sudo' } }
        : { user: 'root', auth: { kind: 'key', secret: 'lab-key' } },
    nodes: nodes.map(({ name, role, addresses }) => {
      const [address = '', second] = addresses;
      if (card === 2 && !second) throw new Error(`${name} has one NIC: npm run lab -- up --cards 2`);
      return { name, address, ...(card === 2 && { nodeAddress: second }), roles: [role] };
    }),
    ...(!nodes.every(isVm) && { merge: containerSettings(kubernetes, cgroups) }),
  };
  clusterSpec.parse(spec);
  return spec;
}

export const labSpecYaml = (nodes: readonly LabNode[], options: SpecOptions = {}): string =>
  dump(labSpec(nodes, options), { lineWidth: 130, noRefs: true });
