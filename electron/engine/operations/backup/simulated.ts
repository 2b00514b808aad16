import { layout, unitPath } from '../../../../shared/model/layout.ts';
import { formatBackupName } from '../../../../shared/cluster/backups/backup.ts';
import { scheduledBackups } from '../../../../shared/templates/scheduled-backup.ts';
import { readData } from '../../simulator/etcd/data-directory.ts';
import { deadlineError, fail, findOption, parseWords, withMember, withTlsFiles } from '../../simulator/etcd/etcdctl.ts';
import { type RunningMember, findRunningMember } from '../../simulator/etcd/members.ts';
import { buildSnapshot } from '../../simulator/etcd/snapshot.ts';
import { ls } from '../../simulator/host/system-programs.ts';
import type { Call, Host, SimulatedCommand } from '../../simulator/program/program.ts';

/** The simulator's implementations of the commands that backups run on a host. */
export const backupCommands: readonly SimulatedCommand[] = [
  { program: 'etcdctl', matches: (argv) => argv.includes('snapshot') && argv.includes('save'), run: withMember(saveSnapshot) },
  { program: 'etcdctl', matches: (argv) => argv.includes('--print-value-only'), run: withTlsFiles(queryTestRestore) },
  { program: 'ls', matches: (argv) => argv.includes(layout.backups), run: listScheduledBackups },
];

/** `etcdctl snapshot save PATH`: a member saves its local data, even without quorum. */
function saveSnapshot({ argv, machine, print }: Call, { etcd }: RunningMember): number {
  const [, , path = ''] = parseWords(argv);
  machine.files.write(path, 0o600, buildSnapshot(etcd.store));
  machine.touch();
  print(`Snapshot saved at ${path}\nServer version 3.6.0\n`);
  return 0;
}

/** `etcdctl get /registry/namespaces/NAME`, sent to the temporary member that serves a restored snapshot. Prints only its name and uid. */
function queryTestRestore(call: Call): number {
  const { argv, machine, cluster, print } = call;
  const listenFlag = `--listen-client-urls=${findOption(argv, 'endpoints') ?? ''}`;
  const server = [...machine.commands.values()].find(
    (command) => command.state === 'running' && command.argv.includes(listenFlag),
  );
  const data = server && readData(machine.files, findOption(server.argv, 'data-dir') ?? '');
  const etcd = typeof data === 'object' ? cluster.etcds.get(data.etcd) : undefined;
  if (!etcd) return fail(call, deadlineError);
  const [, key = ''] = parseWords(argv);
  const found = etcd.store.object('Namespace', undefined, key.replace('/registry/namespaces/', ''));
  print(found ? `${found.object.metadata.name} ${found.uid}\n` : '\n');
  return 0;
}

/** Simulated hosts run no systemd timers and are off while Barque is closed, so the last due snapshot is taken on listing. */
function listScheduledBackups(call: Call): number | Promise<number> {
  takeDueSnapshot(call);
  return ls(call);
}

function takeDueSnapshot({ machine, cluster }: Host): void {
  const { files } = machine;
  const timer = files.at(unitPath(scheduledBackups.timer));
  if (timer?.type !== 'file' || !machine.isActive(scheduledBackups.timer) || machine.isDiskFull) return;
  const interval = Number(/ 00\/(\d+):/.exec(timer.content.toString())?.[1] ?? 24) * 3_600_000;
  const since = timer.changed * 1000;
  const due = machine.date() - ((machine.date() - since) % interval);
  const path = `${layout.backups}/${formatBackupName(new Date(due)).replace(/-\d{3}$/, '')}.db`;
  if (due <= since || files.at(path) !== undefined) return;
  const member = findRunningMember(cluster, machine);
  if (member === undefined) return;
  files.write(path, 0o600, buildSnapshot(member.etcd.store));
  const retention = Number(/tail -n \+(\d+)/.exec(files.text(scheduledBackups.script) ?? '')?.[1] ?? 2) - 1;
  for (const expiredSnapshot of files.list(layout.backups).toSorted().slice(0, -retention))
    files.remove(`${layout.backups}/${expiredSnapshot}`);
  machine.touch();
}
