// The paths that are no TCP connections of the host itself: those of pods, and VRRP.
import type { PodAttempt } from '../../../../shared/health/paths/attempts.ts';
import type { NodeRequest } from '../../node/request.ts';
import { run } from '../../node/verbs.ts';

export type Outcome = 'ok' | 'failed' | 'no-tool' | 'unknown';

/**
 * Takes SECONDS and `KIND:ADDRESS:SIZE`..., tries all at once, and prints `ok INDEX` or `no-tool INDEX`. A pod that refuses a
 * connection has received it, and DNS answers a query without a question at once, with an error.
 */
const podScript = `seconds=$1 index=0 attempts=(); shift
for attempt; do
  kind=\${attempt%%:*} size=\${attempt##*:} to=\${attempt#*:}; to=\${to%:*}
  case $kind in
    pods) { : 3<>"/dev/tcp/$to/9"; } 2>&1 && echo "ok $index" ;;
    api-service) : 3<>"/dev/tcp/$to/443" && echo "ok $index" ;;
    dns) for _ in 1 2 3; do { printf 'BQ\\1\\0\\0\\0\\0\\0\\0\\0\\0\\0' >&3 && read -rn1 -t1 -u3; } 3<>"/dev/udp/$to/53" && echo "ok $index" && break; done ;;
    *) hash ping || exec echo "no-tool $index"; for _ in 1 2 3; do ping -n -c1 -W1 -s"$size" "$to" >/dev/null && echo "ok $index" && break; done ;;
  esac 2>/dev/null &
  attempts[index++]=$!
done
{ sleep "$seconds"; kill "\${attempts[@]}"; } >/dev/null 2>&1 &
wait "\${attempts[@]}"
kill $! 2>/dev/null
echo done`;

/** The headers of IPv4 and ICMP. */
const pingHeaderBytes = 28;

function formatAttempt({ kind, address, source, target }: PodAttempt): string {
  const mtu = Math.min(source?.mtu ?? Infinity, target?.mtu ?? Infinity);
  return `${kind}:${address}:${kind === 'large-packets' ? mtu - pingHeaderBytes : 8}`;
}

/** Tries attempts that have the same source, in its network namespace. */
export function tryFromPod(attempts: readonly PodAttempt[], seconds: number): NodeRequest<Outcome[]> {
  const pid = attempts[0]?.source?.pid;
  const command = ['bash', '--norc', '-c', podScript, 'pod-paths', String(seconds), ...attempts.map(formatAttempt)];
  const request = run(Math.ceil(seconds) + 10, [...(pid === undefined ? [] : ['nsenter', '-t', String(pid), '-n']), ...command]);
  return {
    ...request,
    read: (answer) => {
      const lines = request.read(answer).output.split('\n');
      return attempts.map(({ kind, address }, index) => {
        const isRefused = kind === 'pods' && lines.some((line) => line.endsWith(`/dev/tcp/${address}/9: Connection refused`));
        if (isRefused || lines.includes(`ok ${index}`)) return 'ok';
        return lines.includes(`no-tool ${index}`) ? 'no-tool' : lines.includes('done') ? 'failed' : 'unknown';
      });
    },
  };
}

// Both take TURNS OWN PEER..., and send twenty zeros, which Keepalived ignores, until they have heard that from every peer. All
// masters run them at the same time. A peer that was heard is listening, so the last packet reaches it.
const perl = `use Socket;
($turns, $own, @peers) = @ARGV;
socket(S, AF_INET, SOCK_RAW, 112) && bind(S, pack_sockaddr_in(0, inet_aton($own))) or exit 1;
vec($in, fileno(S), 1) = 1;
%unheard = map { $_ => 1 } @peers;
while (1) {
  send(S, pack("x20"), 0, pack_sockaddr_in(0, inet_aton($_))) for @peers;
  last unless %unheard && $turns--;
  select(undef, undef, undef, 0.02);
  for (1 .. 99) {
    select($ready = $in, undef, undef, 0) > 0 && recv(S, $packet, 64, 0) or last;
    delete $unheard{inet_ntoa(substr($packet, 12, 4))} unless vec($packet, 20, 8);
  }
}
print "unheard @{[keys %unheard]}\\n"`;

/** For Python 2.7 and 3. */
const python = `import select, socket, sys, time
turns, peers, unheard = int(sys.argv[1]), sys.argv[3:], set(sys.argv[3:])
s = socket.socket(socket.AF_INET, socket.SOCK_RAW, 112)
s.bind((sys.argv[2], 0))
while True:
  for peer in peers:
    try: s.sendto(b"\\0" * 20, (peer, 0))
    except socket.error: pass
  if not unheard or not turns: break
  turns -= 1
  time.sleep(0.02)
  for _ in range(99):
    if not select.select([s], [], [], 0)[0]: break
    packet = s.recv(64)
    if packet[20:21] == b"\\0": unheard.discard(socket.inet_ntoa(packet[12:16]))
print("unheard " + " ".join(unheard))`;

const vrrpScript = `perl=$1 python=$2; shift 2
perl -e "$perl" "$@" && exit
for name in python3 /usr/libexec/platform-python python; do "$name" -BESc "$python" "$@" && exit; done`;

/** Listens for the VRRP packets of other masters. The result has the addresses that were not heard; undefined without a tool. */
export function exchangeVrrp(own: string, peers: readonly string[], seconds: number): NodeRequest<string[] | undefined> {
  const turns = String(Math.ceil(seconds / 0.02));
  const request = run(2 * Math.ceil(seconds) + 10, ['sh', '-c', vrrpScript, 'vrrp', perl, python, turns, own, ...peers]);
  return { ...request, read: (answer) => /^unheard (.*)$/m.exec(request.read(answer).output)?.[1]?.split(' ') };
}
