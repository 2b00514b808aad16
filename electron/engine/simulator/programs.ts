import { etcdctl } from './etcd/etcdctl.ts';
import { etcdutl } from './etcd/etcdutl.ts';
import { withForeignHosts } from './foreign/programs.ts';
import { kubeadm } from './kubeadm/kubeadm.ts';
import { helm } from './kubernetes/helm.ts';
import { kubectl } from './kubernetes/kubectl.ts';
import { type Program, type Programs, simulateDelay, type SimulatedCommand, type Call } from './program/program.ts';
import { healthCommands } from './host/health-scripts.ts';
import { systemPrograms } from './host/system-programs.ts';
import { applyCommands } from '../operations/apply/simulated.ts';
import { backupCommands } from '../operations/backup/simulated.ts';
import { caChangeCommands } from '../operations/ca-change/simulated.ts';
import { defragCommands } from '../operations/defrag/simulated.ts';
import { moveCommands } from '../operations/move/simulated.ts';
import { patchCommands } from '../operations/patch/simulated.ts';
import { rebootCommands } from '../operations/reboot/simulated.ts';
import { repairCommands } from '../operations/repair/simulated.ts';
import { shutdownCommands } from '../operations/shutdown/simulated.ts';
import { upgradeCommands } from '../operations/upgrade/simulated.ts';

/** The simulated commands that only one operation needs, each from the `simulated.ts` in that operation's folder. */
const operationCommands: readonly SimulatedCommand[] = [
  ...applyCommands,
  ...backupCommands,
  ...caChangeCommands,
  ...defragCommands,
  ...moveCommands,
  ...patchCommands,
  ...rebootCommands,
  ...repairCommands,
  ...shutdownCommands,
  ...upgradeCommands,
];

/** Run as a command, etcd serves until it is stopped. Its systemd unit is simulated in etcd/members.ts. */
const etcd: Program = async (call) => {
  await simulateDelay(call, 3_600_000);
  return 0;
};

const installed: ReadonlyMap<string, Program> = new Map<string, Program>([
  ['kubeadm', kubeadm],
  ['kubectl', kubectl],
  ['etcdctl', etcdctl],
  ['etcdutl', etcdutl],
  ['etcd', etcd],
  ['helm', helm],
]);

/**
 * Registers the commands. A command handles the calls that it matches, and passes other calls on to the generic program of the
 * same name. If there is no generic program, the command is available on every host.
 */
function addCommands(generic: Programs, commands: readonly SimulatedCommand[]): Programs {
  const programs = { system: new Map(generic.system), installed: new Map(generic.installed) };
  for (const { program, matches = () => true, run } of commands) {
    const table = programs.installed.has(program) ? programs.installed : programs.system;
    const fallback = table.get(program) ?? unsupported;
    table.set(program, (call) => (matches(call.argv) ? run(call) : fallback(call)));
  }
  return programs;
}

function unsupported({ argv, printError }: Call): number {
  printError(`the simulator does not support ${argv.join(' ')}\n`);
  return 1;
}

/** The programs of a simulated host in practice mode. */
export const practicePrograms: Programs = withForeignHosts(
  addCommands({ system: systemPrograms, installed }, [...healthCommands, ...operationCommands]),
);
