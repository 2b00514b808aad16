import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import { reachApi } from './reach-api.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Etcd } from '../cluster/etcd.ts';
import type { KubeNode } from '../cluster/kube-store.ts';
import { durations } from '../machine/durations.ts';
import type { Machine } from '../machine/machine.ts';
import { yamlOf } from '../program/yaml.ts';

/** What one API server returns at one moment. */
export class KubeView {
  readonly #reached = new Map<string, Etcd | undefined>();

  constructor(
    readonly cluster: PracticeCluster,
    readonly etcd: Etcd,
  ) {}

  get nodes(): readonly KubeNode[] {
    return [...this.etcd.store.nodes.values()];
  }

  /** The machine of a node. */
  machineOf(node: KubeNode): Machine | undefined {
    return this.cluster.machines.get(node.machine);
  }

  /** Whether a node's kubelet runs and reports to this API server. If only its API server does not answer, it is assumed to. */
  isReported(node: KubeNode): boolean {
    const machine = this.machineOf(node);
    if (machine?.isActive(layout.kubeletUnit) !== true) return false;
    const told = this.#behind(serverIn(machine.files.text('/etc/kubernetes/kubelet.conf')) ?? '');
    return told === undefined || told === this.etcd;
  }

  /** Whether what the API shows of a node is from before its kubelet's start. */
  isStale(node: KubeNode): boolean {
    const machine = this.machineOf(node);
    const kubelet = machine?.unit(layout.kubeletUnit);
    if (!machine || !kubelet || machine.isKubeletMuted || !this.isReported(node)) return true;
    return node.registered < kubelet.since && this.cluster.clock.now() < kubelet.since + durations.firstReport;
  }

  #behind(server: string): Etcd | undefined {
    if (!this.#reached.has(server)) {
      const [, address, port] = /^https:\/\/([^:/]+):(\d+)/.exec(server) ?? [];
      const reached = address === undefined || port === undefined ? undefined : reachApi(this.cluster, address, port);
      this.#reached.set(server, reached && 'etcd' in reached ? reached.etcd : undefined);
    }
    return this.#reached.get(server);
  }
}

const kubeconfig = z.object({ clusters: z.array(z.object({ cluster: z.object({ server: z.string() }) })).min(1) });

/** The first server in a kubeconfig. */
export const serverIn = (text: string | undefined): string | undefined =>
  kubeconfig.safeParse(yamlOf(text)).data?.clusters[0]?.cluster.server;
