// Reads the data of etcd members that cannot form a quorum: most are lost, or a move has changed their addresses. Neither their
// database files nor `--force-new-cluster` have the end of the Raft log, where the last acknowledged writes are after a power cut.
// See docs/operations/move.md, and section 5.4 of https://raft.github.io/raft.pdf.
import { z } from 'zod';
import { snapshotTimeoutSeconds } from '../../cluster/backups/backup.ts';
import type { MemberData } from '../../cluster/etcd-lineage.ts';
import { findMount } from '../../cluster/facts/find-mount.ts';
import { parseEtcdctlJson, uint64Text } from '../../cluster/health/etcd-json.ts';
import { parseEtcdMembers } from '../../cluster/health/etcd-members.ts';
import type { ClusterRecord } from '../../cluster/record.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { barqueFiles } from '../../model/layout.ts';
import { readStoredInteger } from '../../model/text/protobuf.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import { type Problem, problem } from '../../problems/problem.ts';

/** The files of one recovery on an etcd host. The directory has the name under which a released move left it. */
export function recoveryPaths(requestedAt: string) {
  const directory = `${barqueFiles.snapshots}/move-${requestedAt}`;
  return {
    directory,
    snapshot: `${directory}/snapshot.db`,
    result: `${directory}/result`,
    newest: `${directory}/newest.db`,
    /** Created by the operator, to choose this etcd host's lineage. */
    keep: `${directory}/keep`,
  };
}

/** The first line of a `result`. Release 0.4.0 wrote none, and only the term and the index. */
export const resultHeader = 'version 2';

/** Runs a command with a network and mounts of its own. */
export const isolated = ['unshare', '--net', '--mount'] as const;

/** How many empty members a copy needs for a quorum. */
export const countStandIns = (members: number): number => Math.floor(members / 2);

/**
 * Runs a copy of a member at the old addresses, on a loopback device that nothing else can reach. Empty members stand in for its
 * peers and elect it, so it commits its whole log. `result` gets the term and index of the log's last entry, the revision, the uid
 * of kube-system, the controller manager's lease and the member list, or the reason for a failure: a minority of damaged members
 * must not prevent the move.
 *
 * After a restore that left etcd hosts out, the copy has fewer peers than there are etcd hosts. etcdctl 3.5 cannot list them without a
 * quorum, but a stand-in that is given the wrong ones names the right ones as it exits. That also finds the one address that an
 * unfinished rolling move may or may not have changed; if it is the copy's own, the copy starts again there.
 *
 * A stacked member's binary comes from a container that is never started. `ctr images mount` would not do: containerd 2 mounts
 * in its own mount namespace.
 *
 * A CORRUPT alarm makes every member refuse writes. It fails only the member that it names; the others' copies disarm it.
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
stand_in() {
  listed=$(grep -s 'error validating peerURLs' "$address.log" | grep -o 'PeerURLs:\[https://[0-9.]*' | sed 's|.*/||')
  [ -z "$listed" ] || members=$(echo $listed)
  rm -rf "$address"
  start "$address" --initial-cluster-state=existing \
    --initial-cluster="$(printf '%s\n' $members "$address" | sort -u | sed 's|.*|&=https://&:2380|' | paste -s -d ,)"
}
describe() {
  echo "$position"
  client get health -w json | sed -n 's/.*"revision":\([0-9]*\).*/revision \1/p' | grep . || return
  client get /registry/namespaces/kube-system --print-value-only >namespace || return
  echo "uid $(LC_ALL=C grep -aoE '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}' namespace | head -n 1)"
  echo "lease $(client get /registry/leases/kube-system/kube-controller-manager --print-value-only | od -An -v -tx1 | tr -d ' \n')"
  client member list -w json
}
recover() {
  if [ "$image" != - ]; then
    containerd containers delete barque-recover-etcd 2>/dev/null
    containerd containers create "$image" barque-recover-etcd || return
    containerd snapshots mounts "$work/run/image" barque-recover-etcd | sh && etcd=$work/run/image/usr/local/bin/etcd || return
  fi
  members="$own $*"
  ip link set lo up || return
  for address in "$own" "$@"; do
    ip address add "$address/32" dev lo || return
  done
  # without a log, etcd would bootstrap an empty member
  ls "$data"/wal/*.wal >/dev/null && cp -RL "$data" copy/member || return
  address=$own
  start copy
  deadline=$(($(date +%s) + seconds)) position=
  until [ -n "$position" ] && client --command-timeout=1s get health 2>/dev/null; do
    runs copy && [ "$(date +%s)" -lt "$deadline" ] || return
    sleep 0.2
    position=$(sed -n 's/.*newRaft .* lastindex: \([0-9]*\), lastterm: \([0-9]*\)\].*/\2 \1/p' copy.log)
    for address in $members; do
      case " $own $* " in *" $address "*) continue ;; esac
      ip address add "$address/32" dev lo || return
      case " $members " in
        *" $own "*) set -- "$@" "$address" ;;
        *) kill -9 "$(cat copy.pid)"; wait "$(cat copy.pid)"; own=$address position=; start copy ;;
      esac
    done
    count=0 peers= others=
    for address in "$@"; do
      case " $members " in *" $address "*) peers="$peers $address" ;; *) others="$others $address" ;; esac
    done
    for address in $peers $others; do
      [ -n "$position" ] && [ $((count += 1)) -le "$stand_ins" ] && ! runs "$address" && stand_in
    done
  done
  alarms=$(client alarm list) || return
  case $alarms in *CORRUPT*)
    id=$(client endpoint status -w fields | sed -n 's/^"MemberID" : //p')
    # an alarm without an ID may mean any member
    ! echo "$alarms" | sed -E 's/^alarm/memberID:0 alarm/' | grep -E "memberID: *(0|$id) +alarm: *CORRUPT" && client alarm disarm || return
  esac
  describe >description &&
    client del --prefix /registry/masterleases/ &&
    client del /registry/leases/kube-system/kube-controller-manager &&
    client del /registry/leases/kube-system/kube-scheduler &&
    client snapshot save "$work/snapshot.db"
}
if recover "$@" >output 2>&1; then
  echo '${resultHeader}'
  cat description
else
  echo '${resultHeader}'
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
  /** When the move or the restore was requested, in the format of a backup's name. */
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
  /** Whether a member has been restored from one of the snapshots. */
  readonly isChosen: boolean;
}

/** Saves a snapshot of a stopped member that has every entry of its log. */
export function recoverMemberCommand(recovery: MemberRecovery): CommandResource {
  const { node, requestedAt, data, size, image, own, peers, isChosen } = recovery;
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
    // members that were restored from different snapshots would diverge; until then, a result without a lineage is made again
    done: isChosen ? ['test', '-f', result] : ['grep', '-q', `^${resultHeader}$`, result],
    timeoutSeconds: 3 * seconds,
    undo: 'none-needed',
  };
}

const memberList = z.object({ header: z.object({ cluster_id: uint64Text }) });

/**
 * Parses an etcd host's `result`; undefined if its recovery has failed.
 * @param masters the names of all masters, which release 0.4.0 took for the members
 */
export function parseRecoveredMember(host: string, result: string, masters: readonly string[]): MemberData | undefined {
  const hasHeader = result.startsWith(`${resultHeader}\n`);
  const pattern = hasHeader
    ? /^.*\n(\d{1,20}) (\d{1,20})\nrevision (\d{1,20})\nuid ([\w-]{0,64})\n/
    : /^(\d{1,20}) (\d{1,20})\n?$/;
  const [, term, index, revision, uid] = pattern.exec(result) ?? [];
  if (term === undefined || index === undefined) return undefined;
  const log = { term: BigInt(term), index: BigInt(index) };
  if (revision === undefined) return { host, log, members: masters.map((id) => ({ id, learner: false })) };
  const members = parseEtcdMembers(result);
  const clusterId = memberList.safeParse(parseEtcdctlJson(result)).data?.header.cluster_id;
  if (members === undefined || clusterId === undefined) return undefined;
  const lastWrite = parseLastWrite(result);
  return { host, clusterId, members, log, revision: BigInt(revision), uid: uid === '' ? undefined : uid, lastWrite };
}

/** A Lease's `spec.renewTime.seconds`. */
const renewedAt = [2, 4, 1];

/** etcd keeps no times. But the controller manager renews its lease every two seconds, for as long as etcd takes writes. */
function parseLastWrite(result: string): Date | undefined {
  const hex = /^lease ([0-9a-f]{0,16384})$/m.exec(result)?.[1] ?? '';
  const stored = hex.replace(/../g, (byte) => String.fromCharCode(parseInt(byte, 16)));
  const date = new Date(1000 * (readStoredInteger(stored, renewedAt) ?? NaN));
  return Number.isNaN(date.getTime()) ? undefined : date;
}

/** Room for the write-ahead log of an etcd member, in bytes. */
const logBytes = 384 * 1024 * 1024;

/** An etcd host holds a copy of its member, the stand-ins and a snapshot at once; then the new data beside the old. */
export function checkRecoverySpace({ name, storage, facts }: SiteNode, members: number, size: number): Problem[] {
  const needs = [
    { mount: findMount(barqueFiles.snapshots, facts.mounts), needed: (1 + countStandIns(members)) * (size + logBytes) + size },
    { mount: findMount(storage.etcd, facts.mounts), needed: size + logBytes },
  ];
  return needs
    .flatMap(({ mount, needed }) =>
      mount !== undefined && mount.freeBytes < needed
        ? [problem('backup.no-room', { path: mount.path, free: mount.freeBytes, needed }, { host: name })]
        : [],
    )
    .slice(0, 1);
}

/** The etcd host whose snapshot all members are restored from, with a line about each etcd host's data. */
export type SnapshotChoice = { readonly source: string; readonly lines: readonly string[] } | { readonly refused: Problem };

export interface SnapshotCandidates {
  readonly etcdHosts: readonly string[];
  /** The etcd hosts that the run goes on without. */
  readonly skipped?: readonly string[];
  /** Of the etcd hosts whose recovery has succeeded. */
  readonly data: readonly MemberData[];
  readonly seen: ClusterRecord['seen'];
  /** The etcd hosts on which the operator has created the file `keepPath`. */
  readonly kept: readonly string[];
  readonly keepPath: string;
}
