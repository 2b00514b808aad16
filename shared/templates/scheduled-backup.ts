import { layout } from '../model/layout.ts';
import type { BackupSpec } from '../spec/cluster-spec.ts';
import { backupIntervalHours } from '../spec/backup-interval.ts';
import { commandLine } from '../model/text/shell-quoting.ts';
import { noProxyEnvironment, pathEnvironment } from '../model/text/unit.ts';

// Sources: `etcdctl endpoint status -w fields` prints MemberID, DBSize, Leader and IsLearner of each member in this order (etcd 3.5 to 3.7,
// etcdctl/ctlv3/command/printer_fields.go); OnCalendar= as in systemd.time(7).

/** The script and units of a master's scheduled backups. */
export const scheduledBackups = {
  script: `${layout.config}/backup-etcd`,
  service: 'barque-backup.service',
  timer: layout.backupTimer,
} as const;

/**
 * Saves an etcd snapshot. It runs on all masters at the same time, and one of them acts: the followers rotate, so that the
 * snapshots are on more than one disk. In the script, `keep` is the backup directory and `own` the id of the local member.
 * @param etcdctl the command and the flags that address the local member
 */
export const backupScript = (backup: BackupSpec, etcdctl: readonly string[]): string => `#!/bin/sh
# Saves a snapshot of etcd (Barque). ${scheduledBackups.timer} starts this on every master; those that do not lead etcd take turns.
set -eu
umask 077
keep=${layout.backups}

etcd() { ${commandLine(etcdctl)} "$@"; }
# a line for each member: its id, the size of its data in bytes, the id of its leader, whether it is a learner
members() {
  etcd endpoint status -w fields "$@" | sed -nE 's/^"(MemberID|DBSize|Leader|IsLearner)" : //p' | paste -d ' ' - - - -
}

set -- $(members)
[ $# = 4 ] || { echo "etcd does not answer on this master" >&2; exit 1; }
own=$1 size=$2 leader=$3
set -- $(members --cluster | while read -r id _ _ learner; do [ "$id" = "$leader" ] || [ "$learner" = true ] || echo "$id"; done | sort)
[ $# -gt 0 ] || set -- "$leader"
shift $(($(date +%s) / ${backupIntervalHours(backup) * 3600} % $#))
[ "$1" = "$own" ] || exit 0

mkdir -p "$keep"
rm -f "$keep"/*.part
free=$(df -Pk "$keep" | tail -n 1 | while read -r _ _ _ free _; do echo "$free"; done)
# as much as the snapshot needs stays free beside it, and a GiB
needed=$((size / 1024 * 2 + 1048576))
[ "$free" -ge "$needed" ] || { echo "no snapshot: $free KiB are free in $keep, and $needed KiB are needed" >&2; exit 1; }
new=$(date -u +%Y%m%d-%H%M%S).db
etcd snapshot save "$keep/$new"
# names after the new one come from a clock that is or was wrong: they neither count nor are deleted
ls "$keep" | grep '\\.db$' | sort -r | sed -n "/^$new/,\\$p" | tail -n +${backup.retention + 1} | while read -r old; do rm -f "$keep/$old"; done
`;

/** Runs at the lowest CPU and I/O priority, so that the cluster is not slowed down. */
export const backupService = `[Unit]
Description=Snapshot of etcd (Barque)

[Service]
Type=oneshot
${pathEnvironment}
${noProxyEnvironment}
ExecStart=/bin/sh ${scheduledBackups.script}
Nice=19
IOSchedulingClass=idle
TimeoutStartSec=3600
`;

/**
 * Fires at the same UTC times on all masters, except with systemd 219, which does not support time zones.
 * @param system the host's operating system, such as centos7 or rhel7
 */
export const backupTimer = (backup: BackupSpec, system: string | undefined): string => `[Unit]
Description=Snapshots of etcd (Barque)

[Timer]
OnCalendar=*-*-* ${backupIntervalHours(backup) === 24 ? '00' : `00/${backupIntervalHours(backup)}`}:00:00${/^[a-z]+7$/.test(system ?? '') ? '' : ' UTC'}

[Install]
WantedBy=timers.target
`;
