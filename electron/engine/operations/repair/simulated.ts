import { z } from 'zod';
import { withApiServer } from '../../simulator/kubernetes/kubectl.ts';
import type { KubeView } from '../../simulator/kubernetes/kube-view.ts';
import type { Line } from '../../simulator/kubernetes/kubectl-line.ts';
import type { Call, SimulatedCommand } from '../../simulator/program/program.ts';

export const repairCommands: readonly SimulatedCommand[] = [
  { program: 'kubectl', matches: (argv) => argv.includes('scale') && argv.includes('deployment'), run: withApiServer(scale) },
];

/** `kubectl scale deployment NAME --replicas=COUNT`. */
function scale({ cluster }: Call, { etcd: { store } }: KubeView, line: Line): number {
  const [, , name = ''] = line.words;
  const deployment = store.object('Deployment', line.option('--namespace'), name)?.object;
  if (!deployment) return 1;
  const spec = { ...z.looseObject({}).safeParse(deployment.spec).data, replicas: Number(line.option('--replicas')) };
  store.put({ ...deployment, spec }, cluster.clock.now());
  cluster.tell();
  return 0;
}
