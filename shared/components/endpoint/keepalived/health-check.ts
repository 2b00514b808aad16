import { layout } from '../../../model/layout.ts';
import type { ComponentNode } from '../../component.ts';
import { vipReleaseSeconds, keepalivedPaths, keepalivedRun, type Settings } from './keepalived.ts';

// Sources: curl(1), proc_pid_stat(5), proc_uptime(5).

/** The time between two requests, in seconds. */
const periodSeconds = 0.6;
/** The age at which a success no longer counts, in hundredths of a second. It outlasts an etcd leader election. */
const maxAge = 450;
/** How long a master may fail to serve before its API server counts as lost, in the same unit. Replacing a master takes longer. */
const lostAge = 6000;
/** A poller exits after an hour. Its successor verifies the server's certificate again, and runs the current script. */
const requestsPerPoller = 6000;

/**
 * Shell functions that keep one curl with one connection for each server. Starting curl and a TLS handshake every second would
 * use much of an overloaded master's remaining CPU, so a check itself starts no process: it reads the poller's latest result.
 * - The glob in the URL's fragment (`#[1-N]`) makes curl repeat the request; the fragment is not sent.
 * - HTTP/1.1, because the API server closes HTTP/2 connections of anonymous clients after each request.
 * - A slow request is not aborted, which would close the connection. The age of the last success counts instead.
 * - curl before 7.84 has no `--rate`, and is started for each request, one at a time.
 * - Keepalived 2.2.7 starts a check while an earlier one still runs. If two start a poller at once, the one that is not recorded exits.
 * - curl's exit status 7 is a refused connection.
 * - Files are overwritten in place, so that they are never empty. A poller is known by its PID and its start time, since the
 *   directory outlives the container.
 *
 * The functions:
 * - `clock` sets `now` to the uptime. `runs PID` tests that a process is alive, and sets `born` to its start time.
 * - `polled FILE` tests that the recorded poller is alive. `poll NAME URL` starts one if it is not.
 * - `requests` prints a line per response; `left` counts the remaining requests.
 * - `record` saves the time of the last success, the failure count and the last response, which `healthy` evaluates.
 */
const pollers = `clock() {
  read -r now _ </proc/uptime
  now=\${now%.*}\${now#*.}
}
runs() {
  read -r stat <"/proc/$1/stat" && set -- $stat && [ "$3" != Z ] && born=\${22}
}
polled() {
  read -r pid since group <"$1.pid" && runs "$pid" && [ "$born" = "$since" ]
}
requests() {
  url=$1
  shift
  set -- --silent --no-buffer --http1.1 --max-time 30 "$@"
  if curl --rate 1/s --version >/dev/null; then
    curl --rate ${60 / periodSeconds}/m --write-out '%{stderr} %{exitcode} %{http_code}\\n' "$@" "$url#[1-${requestsPerPoller}]" 2>&1
  else
    left=${requestsPerPoller}
    while [ $((left -= 1)) -ge 0 ]; do
      curl --write-out ' %{http_code}\\n' "$@" "$url"
      sleep ${periodSeconds}
    done
  fi
}
record() {
  read -r last failures _ <"$1" || last=0 failures=2
  while read -r answer; do
    polled "$1" && [ "$group" != $$ ] && kill -TERM -$$
    [ "$failures $answer" != '0 7 000' ] || refused
    case $answer in
      *200) clock; last=$now failures=0 ;;
      *) failures=$((failures > 0 ? 2 : 1)) ;;
    esac
    echo "$last $failures $answer" 1<>"$1"
  done
}
poll() {
  file=${keepalivedRun}/$1
  shift
  polled "$file" && return
  # its predecessor may have ended within a pulse
  echo 0 1<>${keepalivedPaths.apiExited}
  # a poller that cannot be recorded would be started again by every check
  echo 1<>"$file.pid" || return
  { requests "$@" | record "$file"; } >/dev/null &
  runs $! && echo "$! $born $$" 1<>"$file.pid"
}
healthy() {
  read -r last failures answer <"${keepalivedRun}/$1" && clock && [ "$failures" -lt 2 ] && [ $((now - last)) -le ${maxAge} ]
}
`;

/**
 * Puts Keepalived into FAULT for a moment, so that the VIP moves at once. Not needed with HAProxy, which forwards to other
 * masters.
 */
const triggerFailover = `echo 1 1<>${keepalivedPaths.apiExited}; sleep 0.3; echo 0 1<>${keepalivedPaths.apiExited}`;

/**
 * Holds Keepalived in FAULT while the host lacks its node address. Such a host sends adverts but receives none, so it would claim
 * the VIP beside another, whatever its priority. `track_src_ip` has no effect in Keepalived 2.2.7 if the NIC has other addresses.
 * Only grep's status 1 means that the address is gone.
 * @param when a shell condition, for a caller that can tell without starting grep that the address is there
 */
export function addressCheck({ nodeAddress }: ComponentNode, when?: string): string {
  const file = keepalivedPaths.apiExited;
  const lookup = [`grep -qwF -e '-- ${nodeAddress}' /proc/net/fib_trie`, `[ $? = 1 ] && echo 2 1<>${file} && exit 1`];
  const lines = when === undefined ? lookup : [`if ${when}; then`, ...lookup.map((line) => `  ${line}`), 'fi'];
  return `${lines.join('\n')}
read -r fault <${file} && [ "$fault" = 2 ] && echo 0 1<>${file}
`;
}

/** Whether the API server has not just answered at the node address. */
const isApiSilent = '! healthy api || [ $((now - last)) -gt 100 ]';

/** Fails a check while its host releases the VIP ("stands aside"). A deadline too far in the future is ignored. */
export const vipReleaseCheck = `# a clock that was set back makes nobody stand aside for long
if read -r until <${keepalivedPaths.vipRelease}; then
  now=$(date +%s)
  [ "$until" -gt "$now" ] && [ "$until" -le $((now + ${2 * vipReleaseSeconds})) ] && exit 1
fi
`;

/** The paths for a HAProxy beside Keepalived: the socket of its health page, and the file with its loaded config revision. */
export interface HealthPage {
  readonly socket: string;
  readonly revision: string;
}

/**
 * Keepalived's check script. It succeeds if the master is not releasing the VIP, and the local API server's /readyz has succeeded
 * recently and has not failed twice in a row. With HAProxy, any API server that HAProxy reaches is enough. The script's argument
 * is the revision (a hash) of the configuration.
 * In the script, `note FILE VALUE` records a value, `refused` handles a refused connection, and `served` is when `serves` last held.
 */
export const keepalivedCheck = ({ port }: Settings, node: ComponentNode, haproxy?: HealthPage): string => `#!/bin/sh
exec 2>/dev/null
${pollers}refused() {
  ${haproxy ? ':' : triggerFailover}
}
note() {
  read -r noted <"$1"
  [ "$noted" = "$2" ] || echo "$2" >"$1"
}
serves() {
${haproxy ? `  [ "$backends" = up ] && return\n` : ''}  # after one failure the next answer decides; a line that was read while it was written is read again
  healthy api && [ "$failures" = 0 ] && return
  [ "$failures" != 1 ] || sleep ${periodSeconds}
  healthy api
}

note ${keepalivedPaths.revision} "$1"
poll api https://${node.nodeAddress}:${port}/readyz --output /dev/null --cacert ${layout.kubernetesPki}/ca.crt
${haproxy ? haproxyPoll(haproxy) : ''}${addressCheck(node, isApiSilent)}serves
result=$?
clock
[ $result != 0 ] || echo $now 1<>${keepalivedRun}/served
read -r served <${keepalivedRun}/served && [ $((now - served)) -le ${lostAge} ] && lost=0 || lost=1
note ${keepalivedPaths.apiLost} $lost
${vipReleaseCheck}exit $result
`;

const haproxyPoll = ({ socket, revision }: HealthPage): string => `poll haproxy http://haproxy/ --unix-socket ${socket}
backends=
if healthy haproxy && [ "$failures" = 0 ]; then
  set -- $answer
  note ${revision} "$1"
  backends=$2
fi
`;
