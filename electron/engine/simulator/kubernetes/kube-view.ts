import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import { connectToApi } from './connect.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Etcd } from '../cluster/etcd.ts';
import type { KubeNode } from '../cluster/kube-store.ts';
import { durations } from '../machine/durations.ts';
import type { Machine } from '../machine/machine.ts';
import { parseYaml } from '../program/yaml.ts';

/** The state of a simulated cluster as one API server returns it at one moment. */
export class KubeView {
  readonly #etcdByServer = new Map<string, Etcd | undefined>();

  constructor(
    readonly cluster: PracticeCluster,
    readonly etcd: Etcd,
  ) {}

  get nodes(): readonly KubeNode[] {
    return [...this.etcd.store.nodes.values()];
  }

  /** The machine of a node. */
  findMachine(node: KubeNode): Machine | undefined {
    return this.cluster.machines.get(node.machine);
  }

  /** Whether a node's kubelet runs and reports to this cluster. A kubelet whose API server is unreachable counts as reporting. */
  isReporting(node: KubeNode): boolean {
    const machine = this.findMachine(node);
    if (machine?.isActive(layout.kubeletUnit) !== true) return false;
    const target = this.#findEtcd(parseServerUrl(machine.files.text('/etc/kubernetes/kubelet.conf')) ?? '');
    return target === undefined || target === this.etcd;
  }

  /** Whether a node's status in the API predates the start of its kubelet. */
  isStale(node: KubeNode): boolean {
    const machine = this.findMachine(node);
    const kubelet = machine?.unit(layout.kubeletUnit);
    if (!machine || !kubelet || machine.isKubeletMuted || !this.isReporting(node)) return true;
    const { since: kubeletStartedAt } = kubelet;
    return node.registered < kubeletStartedAt && this.cluster.clock.now() < kubeletStartedAt + durations.firstReport;
  }

  #findEtcd(server: string): Etcd | undefined {
    if (!this.#etcdByServer.has(server)) {
      const [, address, port] = /^https:\/\/([^:/]+):(\d+)/.exec(server) ?? [];
      const connection = address === undefined || port === undefined ? undefined : connectToApi(this.cluster, address, port);
      this.#etcdByServer.set(server, connection && 'etcd' in connection ? connection.etcd : undefined);
    }
    return this.#etcdByServer.get(server);
  }
}

const kubeconfig = z.object({ clusters: z.array(z.object({ cluster: z.object({ server: z.string() }) })).min(1) });

/** The first server in a kubeconfig. */
export const parseServerUrl = (text: string | undefined): string | undefined =>
  kubeconfig.safeParse(parseYaml(text)).data?.clusters[0]?.cluster.server;
