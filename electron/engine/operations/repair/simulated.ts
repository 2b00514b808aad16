import { z } from 'zod';
import { withApiServer } from '../../simulator/kubernetes/kubectl.ts';
import type { KubeView } from '../../simulator/kubernetes/kube-view.ts';
import type { KubectlArgs } from '../../simulator/kubernetes/kubectl-args.ts';
import type { Call, SimulatedCommand } from '../../simulator/program/program.ts';

/** The simulator's implementation of the commands that only a repair runs. */
export const repairCommands: readonly SimulatedCommand[] = [
  { program: 'kubectl', matches: (argv) => argv.includes('scale') && argv.includes('deployment'), run: withApiServer(scale) },
];

/** `kubectl scale deployment NAME --replicas=COUNT`. */
function scale({ cluster }: Call, { etcd: { store } }: KubeView, args: KubectlArgs): number {
  const [, , name = ''] = args.words;
  const deployment = store.object('Deployment', args.option('--namespace'), name)?.object;
  if (!deployment) return 1;
  const spec = { ...z.looseObject({}).safeParse(deployment.spec).data, replicas: Number(args.option('--replicas')) };
  store.put({ ...deployment, spec }, cluster.clock.now());
  cluster.notify();
  return 0;
}
