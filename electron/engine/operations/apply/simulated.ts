import { withApiServer } from '../../simulator/kubernetes/kubectl.ts';
import type { KubeView } from '../../simulator/kubernetes/kube-view.ts';
import type { Call, SimulatedCommand } from '../../simulator/program/program.ts';
import { encryptAtRest } from '../../simulator/kubernetes/secrets.ts';

/** Simulates, on practice hosts, the commands that only `barque apply` runs. */
export const applyCommands: readonly SimulatedCommand[] = [
  {
    program: 'kubectl',
    matches: (argv) => argv.includes('annotate') && argv.includes('secrets'),
    run: withApiServer(rewriteSecrets),
  },
];

/** `kubectl annotate secrets --all`, after encryption at rest was turned on or off: the API server stores every Secret again. */
function rewriteSecrets({ machine, cluster }: Call, { etcd: { store } }: KubeView): number {
  for (const { object } of store.list('Secret')) store.put(encryptAtRest(machine, object), cluster.clock.now());
  return 0;
}
