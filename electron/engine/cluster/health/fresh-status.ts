import { unmet, truncateReasons } from '../../../../shared/problems/unmet.ts';
import { hasReported, parseHeartbeats, type KubeletSample } from '../../../../shared/cluster/health/nodes-ready.ts';
import type { ReadyPod } from '../../../../shared/cluster/health/pods-ready.ts';
import type { HealthCheckHost } from '../../../../shared/plan/resources/health-check.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Node } from '../../node/node.ts';
import { run, queryUnits } from '../../node/verbs.ts';
import { tasksQuery } from '../../resources/running-containers.ts';
import type { Nodes } from './probe.ts';
import { ctr } from '../../../../shared/model/host-layout.ts';

// After a shutdown or a restore, the API shows stale node and pod status until the kubelets report. Only the hosts can show
// whether a status is current.

/** How many hosts are queried concurrently. */
const CONCURRENCY = 64;

/** The kubelet's start time and the host's clock; undefined if the kubelet is not running or either cannot be read. */
type KubeletTimes = Pick<KubeletSample, 'started' | 'now'> | undefined;

async function readKubeletTimes(node: Node | undefined, signal: AbortSignal): Promise<KubeletTimes> {
  if (!node) return undefined;
  const [[unit], clock] = await node.request([queryUnits([node.layout.kubeletUnit]), run(10, ['date', '+%s'])], signal);
  const now = Number.parseInt(clock.output, 10);
  return unit?.active !== 'active' || unit.since === undefined || Number.isNaN(now) ? undefined : { started: unit.since, now };
}

/** Tracks the kubelets of these hosts until each has sent a heartbeat since it started. */
export class KubeletReports {
  #pending: readonly HealthCheckHost[];
  readonly #nodes: Nodes;
  readonly #samples = new Map<string, KubeletSample>();

  constructor(hosts: readonly HealthCheckHost[], nodes: Nodes) {
    this.#pending = hosts;
    this.#nodes = nodes;
  }

  /** Queries the hosts whose kubelets have not reported yet. */
  async readPendingTimes(signal: AbortSignal): Promise<ReadonlyMap<string, KubeletTimes>> {
    const readTimes = async ({ name }: HealthCheckHost) => [name, await readKubeletTimes(this.#nodes.get(name), signal)] as const;
    return new Map(await concurrently(this.#pending, CONCURRENCY, readTimes));
  }

  /** Returns a reason for each kubelet that has not reported, given the kubelet times and the output of `nodesQuery`. */
  listUnreported(kubelets: ReadonlyMap<string, KubeletTimes>, nodesOutput: string): string[] {
    const heartbeats = parseHeartbeats(nodesOutput);
    this.#pending = this.#pending.filter(({ name, hostname }) => {
      const times = kubelets.get(name);
      if (times === undefined) return true;
      const sample = { ...times, heartbeats: heartbeats.get(hostname) ?? [] };
      const previous = this.#samples.get(name);
      this.#samples.set(name, sample);
      return !hasReported(sample, previous);
    });
    return truncateReasons(
      this.#pending.map(({ name, hostname }) =>
        kubelets.get(name) === undefined ? unmet('not-running', `kubelet@${hostname}`) : unmet('not-reported', hostname),
      ),
    );
  }
}

/** Lists the ids of the running containers on a host; empty if they cannot be listed. */
async function listRunningIds(node: Node | undefined, signal: AbortSignal): Promise<ReadonlySet<string>> {
  if (!node) return new Set();
  const { seconds, argv } = tasksQuery(node.layout);
  const [found] = await node.request([run(seconds, argv)], signal);
  // `ctr` is slower, but also works if containerd's state directory was moved
  const [{ output }] =
    found.status === 0 ? [found] : await node.request([run(15, ctr(node.layout, 'tasks', 'ls', '--quiet'))], signal);
  return new Set(output.match(/[0-9a-f]{64}$/gm));
}

/** Finds the pods whose status refers to containers that no longer run. A pod that survived a kubelet restart is not stale. */
export async function findStalePods(
  pods: readonly ReadyPod[],
  hosts: readonly HealthCheckHost[],
  nodes: Nodes,
  signal: AbortSignal,
): Promise<string[]> {
  const stale = await concurrently(hosts, CONCURRENCY, async ({ name, hostname }) => {
    const hostPods = pods.filter(({ node, containers }) => node === hostname && containers.length > 0);
    if (hostPods.length === 0) return [];
    const running = await listRunningIds(nodes.get(name), signal);
    return hostPods.filter(({ containers }) => !containers.every((id) => running.has(id)));
  });
  return truncateReasons(stale.flat().map(({ name }) => unmet('stale-status', name)));
}
