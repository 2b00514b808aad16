// Flannel's postStart hook installs the CNI configuration. A kubelet that restarts during the hook, as in a resumed join, never runs
// it again: the pod is Ready, and the node stays NotReady. A new pod runs the hook.
import { adminKubectl } from '../../../../shared/model/host-layout.ts';
import type { HealthCheckHost, HookedCni } from '../../../../shared/plan/resources/health-check.ts';
import type { Node } from '../../node/node.ts';
import { run, statPaths } from '../../node/verbs.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Nodes } from './probe.ts';

/** How many hosts are queried concurrently. */
const CONCURRENCY = 16;

/** Returns a function for each poll, which takes the nodes that are not Ready. It deletes a node's CNI pod at most once. */
export function restartsCniWithoutConfig(
  master: Node,
  { namespace, selector, subnetFile, configuration }: HookedCni,
  connected: Nodes,
): (notReady: readonly HealthCheckHost[], signal: AbortSignal) => Promise<void> {
  const restarted = new Set<string>();
  // a hook that still runs needs a moment, so the file must be missing in two polls in a row
  let suspects = new Set<string>();
  const lacksConfig = async (name: string, signal: AbortSignal): Promise<boolean> => {
    // the health check reports a host that is down
    const answers = await connected
      .get(name)
      ?.request([statPaths([subnetFile, configuration])], signal)
      .catch(() => undefined);
    const [subnet, config] = answers?.[0] ?? [];
    return subnet?.type === 'file' && config?.type === 'missing';
  };
  return async (notReady, signal) => {
    const before = suspects;
    suspects = new Set();
    await concurrently(notReady, CONCURRENCY, async ({ name, hostname }) => {
      if (restarted.has(name) || !(await lacksConfig(name, signal))) return;
      suspects.add(name);
      if (!before.has(name)) return;
      const pod = ['-n', namespace, `--selector=${selector}`, `--field-selector=spec.nodeName=${hostname}`];
      const remove = adminKubectl(master.layout, '--request-timeout=5s', 'delete', 'pod', ...pod, '--wait=false');
      const [{ status }] = await master.request([run(10, remove)], signal);
      if (status === 0) restarted.add(name);
    });
  };
}
