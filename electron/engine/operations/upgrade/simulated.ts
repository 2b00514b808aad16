import { etcdMetricsUrl } from '../../../../shared/model/layout.ts';
import { withApiServer } from '../../simulator/kubernetes/kubectl.ts';
import type { Call, SimulatedCommand } from '../../simulator/program/program.ts';
import { etcdVersion } from '../../simulator/machine/versions.ts';

/** The simulator's implementations of the commands that upgrades run on a host. */
export const upgradeCommands: readonly SimulatedCommand[] = [
  {
    program: 'kubectl',
    matches: (argv) => argv.includes('/metrics') && !argv.includes(etcdMetricsUrl),
    run: withApiServer(printMetrics),
  },
  { program: 'etcd', matches: (argv) => argv.includes('--version'), run: printEtcdVersion },
  { program: 'ctr', matches: (argv) => argv.includes('images') && argv.includes('--quiet'), run: printPinnedImages },
];

/** `kubectl get --raw /metrics`: an API server that has had no requests for deprecated APIs. */
function printMetrics({ machine, print }: Call): number {
  print(`process_start_time_seconds ${machine.seconds()}\n`);
  return 0;
}

function printEtcdVersion({ machine, print }: Call): number {
  print(`etcd Version: ${etcdVersion(machine)}\n`);
  return 0;
}

function printPinnedImages({ machine, print }: Call): number {
  for (const [name, { pinned }] of machine.images) if (pinned) print(`${name}\n`);
  return 0;
}
