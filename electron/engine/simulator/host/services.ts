import { layout } from '../../../../shared/model/layout.ts';
import { kubeletClientCertPath } from '../../../../shared/cluster/certificates/leaves.ts';
import { preserveContainers } from '../machine/containers.ts';
import { durations } from '../machine/durations.ts';
import { findEtcdFailure, reconcileEtcd } from '../etcd/members.ts';
import type { Machine } from '../machine/machine.ts';
import { hasExpired } from '../machine/tls.ts';
import { registerKubelet } from '../kubernetes/registration.ts';
import { execute } from '../program/execute.ts';
import type { Host } from '../program/program.ts';

/** Stops and removes a systemd unit on a simulated host. */
export function removeUnit({ machine, cluster }: Pick<Host, 'machine' | 'cluster'>, name: string): void {
  reconcileEtcd(cluster);
  if (name === layout.etcdUnit) machine.etcd = undefined;
  machine.files.remove(`/etc/systemd/system/${name}`);
  machine.units.delete(name);
  machine.touch();
  reconcileEtcd(cluster);
  cluster.notify();
}

/** Stops a unit; it stays enabled. Static pods continue without their kubelet. */
export function stopUnit({ machine, cluster }: Pick<Host, 'machine' | 'cluster'>, name: string): void {
  reconcileEtcd(cluster);
  if (name === layout.kubeletUnit) preserveContainers(machine);
  if (name === layout.etcdUnit) machine.etcd = undefined;
  machine.setUnit(name, { active: 'inactive' });
  reconcileEtcd(cluster);
  cluster.notify();
}

/** (Re)starts a unit. etcd's unit is activating until it has quorum, and systemd restarts it while it fails. */
export async function startUnit({ machine, cluster, programs, signal }: Host, name: string): Promise<void> {
  const { clock } = machine;
  if (name === layout.kubeletUnit) preserveContainers(machine);
  const text = machine.unitText(name) ?? '';
  const argv = parseExecStart(text);
  const commandLine = argv.join(' ');
  const markFailed = (journal: string): void => {
    machine.setUnit(name, { active: 'failed', runs: commandLine });
    machine.journals.set(name, journal);
  };
  if (!passesAssertions(machine, text)) {
    machine.setUnit(name, { active: 'inactive', runs: commandLine });
    machine.journals.set(name, `${name}: Starting requested but asserts failed.\n`);
    cluster.notify();
    return;
  }
  const startError = findStartError(machine, name, argv[0] ?? '');
  if (startError !== undefined) {
    markFailed(startError);
    return;
  }
  if (/^Type=oneshot$/m.test(text)) {
    let journal = '';
    const log = (output: string | Buffer) => void (journal += output.toString());
    const status = await execute({ argv, machine, cluster, programs, signal, print: log, printError: log });
    if (status !== 0) {
      markFailed(journal);
      return;
    }
  } else if (name === layout.etcdUnit) {
    reconcileEtcd(cluster);
    machine.etcd = undefined;
    machine.setUnit(name, { active: 'activating', runs: commandLine });
    cluster.notify();
    await clock.wait(durations.etcd, signal);
    const failure = findEtcdFailure(cluster, machine);
    if (failure !== undefined) machine.journals.set(name, `{"level":"fatal","msg":"discovery failed","error":"${failure}"}\n`);
    cluster.notify();
    return;
  } else await clock.wait(name === layout.containerdUnit ? durations.containerd : durations.anyService, signal);
  machine.setUnit(name, { active: 'active', runs: commandLine });
  if (name === layout.kubeletUnit) registerKubelet(cluster, machine);
  cluster.notify();
}

/** systemd starts a unit only if one of its `AssertPathExists=|` paths exists. */
function passesAssertions({ files }: Machine, text: string): boolean {
  const paths = [...text.matchAll(/^AssertPathExists=\|(.+)$/gm)].map(([, path = '']) => path);
  return paths.length === 0 || paths.some((path) => files.at(path, true) !== undefined);
}

/** Why a unit cannot even start. */
function findStartError(machine: Machine, name: string, program: string): string | undefined {
  if (program.startsWith(`${layout.bin}/`) && machine.files.at(program)?.type !== 'file')
    return `${name}: Failed to locate executable ${program}: No such file or directory\n`;
  if (machine.faults.has('programs-forbidden') && program.startsWith(`${layout.bin}/`))
    return `${name}: Failed at step EXEC spawning ${program}: Permission denied\n`;
  if (name !== layout.kubeletUnit) return undefined;
  if (!machine.files.read(layout.kubeletConfig)?.length)
    return `"command failed" err="failed to load kubelet config file, path: ${layout.kubeletConfig}"\n`;
  if (machine.swapKib > 0)
    return '"command failed" err="failed to run Kubelet: running with swap on is not supported, please disable swap"\n';
  // a running kubelet tolerates an expired certificate, but a new one does not start with it, and neither do its static pods
  return hasExpired(machine, kubeletClientCertPath(layout))
    ? '"command failed" err="failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory"\n'
    : undefined;
}

/** The command in a unit's last ExecStart. */
function parseExecStart(text: string): string[] {
  const line = [...text.matchAll(/^ExecStart=(.+)$/gm)].at(-1)?.[1] ?? '';
  return [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain = '']) => quoted ?? plain);
}
