import { unmet, bounded } from '../../../../shared/problems/unmet.ts';
import { hasReported, heartbeatsOf, type KubeletSample } from '../../../../shared/cluster/health/nodes-ready.ts';
import type { ReadyPod } from '../../../../shared/cluster/health/pods-ready.ts';
import type { HealthCheckHost } from '../../../../shared/plan/resources/health-check.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Node } from '../../node/node.ts';
import { run, units } from '../../node/verbs.ts';
import { tasksQuery } from '../../resources/running-containers.ts';
import type { Nodes } from './probe.ts';
import { ctr } from '../../../../shared/model/host-layout.ts';

// After a shutdown or a restore the API shows nodes and pods as they were before, until their kubelets report. The hosts tell which is which.

/** How many hosts are asked at the same time. */
const AT_ONCE = 64;

/** When the kubelet of a host started, and the time there; undefined if it does not run, or the host does not tell. */
type KubeletTimes = Pick<KubeletSample, 'started' | 'now'> | undefined;

async function kubeletTimes(node: Node | undefined, signal: AbortSignal): Promise<KubeletTimes> {
  if (!node) return undefined;
  const [[unit], clock] = await node.ask([units([node.layout.kubeletUnit]), run(10, ['date', '+%s'])], signal);
  const now = Number.parseInt(clock.output, 10);
  return unit?.active !== 'active' || unit.since === undefined || Number.isNaN(now) ? undefined : { started: unit.since, now };
}

/** Follows the kubelets of these hosts until each has reported since it started. */
export class KubeletReports {
  #pending: readonly HealthCheckHost[];
  readonly #nodes: Nodes;
  readonly #samples = new Map<string, KubeletSample>();

  constructor(hosts: readonly HealthCheckHost[], nodes: Nodes) {
    this.#pending = hosts;
    this.#nodes = nodes;
  }

  /** Asks the hosts whose kubelets have not reported yet. */
  async ask(signal: AbortSignal): Promise<ReadonlyMap<string, KubeletTimes>> {
    const timesOf = async ({ name }: HealthCheckHost) => [name, await kubeletTimes(this.#nodes.get(name), signal)] as const;
    return new Map(await concurrently(this.#pending, AT_ONCE, timesOf));
  }

  /** Why it still waits, given what `ask` returned and an answer to `nodesQuery`. */
  missing(kubelets: ReadonlyMap<string, KubeletTimes>, answer: string): string[] {
    const heartbeats = heartbeatsOf(answer);
    this.#pending = this.#pending.filter(({ name, hostname }) => {
      const times = kubelets.get(name);
      if (times === undefined) return true;
      const sample = { ...times, heartbeats: heartbeats.get(hostname) ?? [] };
      const previous = this.#samples.get(name);
      this.#samples.set(name, sample);
      return !hasReported(sample, previous);
    });
    return bounded(
      this.#pending.map(({ name, hostname }) =>
        kubelets.get(name) === undefined ? unmet('not-running', `kubelet@${hostname}`) : unmet('not-reported', hostname),
      ),
    );
  }
}

/** The ids of the containers that run on a host; none if it does not tell. */
async function runningOn(node: Node | undefined, signal: AbortSignal): Promise<ReadonlySet<string>> {
  if (!node) return new Set();
  const { seconds, argv } = tasksQuery(node.layout);
  const [found] = await node.ask([run(seconds, argv)], signal);
  // slower, but it also knows them if the site has moved containerd's state
  const [{ output }] =
    found.status === 0 ? [found] : await node.ask([run(15, ctr(node.layout, 'tasks', 'ls', '--quiet'))], signal);
  return new Set(output.match(/[0-9a-f]{64}$/gm));
}

/** Names the pods whose status is about containers that no longer run. One that has outlived its kubelet's restart is not among them. */
export async function stalePods(
  pods: readonly ReadyPod[],
  hosts: readonly HealthCheckHost[],
  nodes: Nodes,
  signal: AbortSignal,
): Promise<string[]> {
  const stale = await concurrently(hosts, AT_ONCE, async ({ name, hostname }) => {
    const own = pods.filter(({ node, containers }) => node === hostname && containers.length > 0);
    if (own.length === 0) return [];
    const running = await runningOn(nodes.get(name), signal);
    return own.filter(({ containers }) => !containers.every((id) => running.has(id)));
  });
  return bounded(stale.flat().map(({ name }) => unmet('stale-status', name)));
}
