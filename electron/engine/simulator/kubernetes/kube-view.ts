import { layout } from '../../../../shared/model/layout.ts';
import { type ApiConnection, connectToApi } from './connect.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Etcd } from '../cluster/etcd.ts';
import type { KubeNode } from '../cluster/kube-store.ts';
import { durations } from '../machine/durations.ts';
import type { Machine } from '../machine/machine.ts';
import { findContainer } from '../machine/containers.ts';
import { type ApiClient, findTlsError, parseServer, readKubeletClient } from './kubeconfig.ts';

/** The state of a simulated cluster as one API server returns it at one moment. */
export class KubeView {
  readonly #connections = new Map<string, ApiConnection | undefined>();
  readonly #reporting = new Map<Machine, boolean>();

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
    const isReporting =
      this.#reporting.get(machine) ??
      !this.isTurnedAway(readKubeletClient(machine), machine.unit(layout.kubeletUnit)?.entered ?? 0);
    this.#reporting.set(machine, isReporting);
    return isReporting;
  }

  /**
   * Whether a long-running client reaches the API server of another cluster, or one with which TLS fails.
   * @param startedAt in seconds since the epoch. It connects then, or when the server starts
   */
  isTurnedAway(client: ApiClient, startedAt: number): boolean {
    const connection = this.#connect(client.server);
    if (!connection || 'error' in connection) return false;
    const connectedAt = 1000 * Math.max(startedAt, findContainer(connection.machine, 'kube-apiserver')?.entered ?? 0);
    return connection.etcd !== this.etcd || findTlsError(connection.machine, client, connectedAt) !== undefined;
  }

  /** Whether a node's status in the API predates the start of its kubelet. */
  isStale(node: KubeNode): boolean {
    const machine = this.findMachine(node);
    const kubelet = machine?.unit(layout.kubeletUnit);
    if (!machine || !kubelet || machine.isKubeletMuted || !this.isReporting(node)) return true;
    const { since: kubeletStartedAt } = kubelet;
    return node.registered < kubeletStartedAt && this.cluster.clock.now() < kubeletStartedAt + durations.firstReport;
  }

  #connect(url: string): ApiConnection | undefined {
    if (!this.#connections.has(url)) {
      const server = parseServer(url);
      this.#connections.set(url, server && connectToApi(this.cluster, server.address, server.port));
    }
    return this.#connections.get(url);
  }
}
