// etcd's members know each other by the peer URLs in their data, so they cannot form a quorum at new addresses. Neither their
// database files nor `--force-new-cluster` have the end of the Raft log, where the last acknowledged writes are after a power cut.
// See docs/operations/move.md, and section 5.4 of https://raft.github.io/raft.pdf.
import { snapshotTimeoutSeconds } from '../../cluster/backups/backup.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { CommandResource } from '../../plan/resources/command.ts';

/** The files of one move's recovery on a master. */
export function recoveryPaths(requestedAt: string) {
  const directory = `${barqueFiles.snapshots}/move-${requestedAt}`;
  return { directory, snapshot: `${directory}/snapshot.db`, result: `${directory}/result`, newest: `${directory}/newest.db` };
}

/** Runs a command with a network and mounts of its own. */
export const isolated = ['unshare', '--net', '--mount'] as const;

/** How many empty members a copy needs for a quorum. */
export const countStandIns = (members: number): number => Math.floor(members / 2);

/**
 * Runs a copy of a member at the old addresses, on a loopback device that nothing else can reach. Empty members stand in for its
 * peers and elect it, so it commits its whole log. `result` gets the term and index of the log's last entry, or the reason for a
 * failure: a minority of damaged members must not prevent the move.
 *
 * A stacked member's binary comes from a container that is never started. `ctr images mount` would not do: containerd 2 mounts
 * in its own mount namespace.
 *
 * The leases of the API servers, the controller manager and the scheduler are deleted. Their holders are stopped, and the new
 * ones would wait 15 s for them to expire.
 */
const script = String.raw`work=$1 data=$2 etcd=$3 etcdctl=$4 image=$5 ctr=$6 socket=$7 seconds=$8 stand_ins=$9
shift 9
own=$1
shift
umask 077
rm -rf "$work" && mkdir -p "$work/run/copy" "$work/run/image" && cd "$work/run" || exit
containerd() { "$ctr" -a "$socket" -n k8s.io "$@"; }
runs() { [ -f "$1.pid" ] && kill -0 "$(cat "$1.pid")" 2>/dev/null; }
start() {
  name=$1
  shift
  "$etcd" --name="$name" --data-dir="$name" --peer-auto-tls --unsafe-no-fsync --quota-backend-bytes=-1 \
    --listen-peer-urls="https://$address:2380" --initial-advertise-peer-urls="https://$address:2380" \
    --listen-client-urls="http://$address:2379" --advertise-client-urls="http://$address:2379" "$@" >"$name.log" 2>&1 &
  echo $! >"$name.pid"
}
client() { "$etcdctl" --endpoints="http://$own:2379" "$@"; }
recover() {
  if [ "$image" != - ]; then
    containerd containers delete barque-recover-etcd 2>/dev/null
    containerd containers create "$image" barque-recover-etcd || return
    containerd snapshots mounts "$work/run/image" barque-recover-etcd | sh && etcd=$work/run/image/usr/local/bin/etcd || return
  fi
  members=
  ip link set lo up || return
  for address in "$own" "$@"; do
    ip address add "$address/32" dev lo && members=$members,$address=https://$address:2380 || return
  done
  # without a log, etcd would bootstrap an empty member
  ls "$data"/wal/*.wal >/dev/null && cp -R "$data" copy/member || return
  address=$own
  start copy
  deadline=$(($(date +%s) + seconds)) position=
  until [ -n "$position" ] && client --command-timeout=1s get health 2>/dev/null; do
    runs copy && [ "$(date +%s)" -lt "$deadline" ] || return
    sleep 0.2
    position=$(sed -n 's/.*newRaft .* lastindex: \([0-9]*\), lastterm: \([0-9]*\)\].*/\2 \1/p' copy.log)
    count=0
    for address in "$@"; do
      [ -n "$position" ] && [ $((count += 1)) -le "$stand_ins" ] && ! runs "$address" || continue
      rm -rf "$address"
      start "$address" --initial-cluster-state=existing --initial-cluster="${'$'}{members#,}"
    done
  done
  client del --prefix /registry/masterleases/ &&
    client del /registry/leases/kube-system/kube-controller-manager &&
    client del /registry/leases/kube-system/kube-scheduler &&
    client snapshot save "$work/snapshot.db"
}
if recover "$@" >output 2>&1; then
  echo "$position"
else
  echo failed
  tail -n 5 output *.log
fi >"$work/result.new" 2>&1
kill -9 $(cat *.pid 2>/dev/null) 2>/dev/null
wait
[ "$image" = - ] || { umount "$work/run/image"; containerd containers delete barque-recover-etcd; }
cd "$work" && rm -rf run
sync result.new . 2>/dev/null
cat result.new && mv result.new result || exit
sync . 2>/dev/null || :
`;

export interface MemberRecovery {
  readonly node: Pick<SiteNode, 'layout'>;
  /** When the move was requested, in the format of a backup's name. */
  readonly requestedAt: string;
  /** The directory with the member's `wal` and `snap`. It is only read. */
  readonly data: string;
  /** The size of its database, in bytes. */
  readonly size: number;
  /** The image of a stacked member: its host has no etcd binary. */
  readonly image: string | undefined;
  /** The old addresses of this member and of the others. */
  readonly own: string;
  readonly peers: readonly string[];
}

/** Saves a snapshot of a stopped member that has every entry of its log. */
export function recoverMemberCommand({ node, requestedAt, data, size, image, own, peers }: MemberRecovery): CommandResource {
  const { etcd, etcdctl, ctr, containerdSocket } = node.layout;
  const { directory, result } = recoveryPaths(requestedAt);
  const seconds = snapshotTimeoutSeconds(size, 120);
  const settings = [
    directory,
    data,
    etcd,
    etcdctl,
    image ?? '-',
    ctr,
    containerdSocket,
    seconds,
    countStandIns(peers.length + 1),
  ];
  return {
    kind: 'command',
    unit: 'recover-etcd',
    argv: [...isolated, 'sh', '-c', script, 'recover-etcd', ...settings.map(String), own, ...peers],
    // never repeated: members that were restored from different snapshots would diverge
    done: ['test', '-f', result],
    timeoutSeconds: 3 * seconds,
    undo: 'none-needed',
  };
}

/** The last entry of a member's Raft log. */
interface LogPosition {
  readonly term: bigint;
  readonly index: bigint;
}

/** Parses a member's `result`; undefined if its recovery has failed. */
export function parseLogPosition(result: string): LogPosition | undefined {
  const [, term, index] = /^(\d{1,20}) (\d{1,20})\n?$/.exec(result) ?? [];
  return term === undefined || index === undefined ? undefined : { term: BigInt(term), index: BigInt(index) };
}

/**
 * The master whose log Raft would elect: the one with the highest term, and then the highest index. A committed entry is on a
 * majority, so the newest log of any majority has it. The highest revision would not do: a deposed leader may have more entries.
 * @param results each master's `result`, in the same order at every call
 * @returns undefined without a majority
 */
export function chooseNewestLog(results: ReadonlyMap<string, string>): string | undefined {
  const logs = [...results].flatMap(([host, result]) => {
    const position = parseLogPosition(result);
    return position ? [{ host, ...position }] : [];
  });
  if (logs.length <= results.size / 2) return undefined;
  return logs.toSorted((a, b) => Number(b.term - a.term) || Number(b.index - a.index))[0]?.host;
}
