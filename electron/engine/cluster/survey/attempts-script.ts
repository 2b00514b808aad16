// Both scripts take PROTOCOL ADDRESS and send twenty zero bytes, which are neither a VRRP advertisement nor a tunnelled packet. A
// host with no handler for the protocol replies with ICMP "protocol unreachable": exit status 0, or 9 without a reply. With
// tunnel4 loaded, it replies to IPIP with "port unreachable". They send through IPPROTO_RAW, because a socket of the protocol
// itself would consume the packets that other hosts send at the same time.
const perl = `use Socket;
($protocol, $to) = ($ARGV[0], inet_aton($ARGV[1]));
socket(OUT, AF_INET, SOCK_RAW, 255) && socket(IN, AF_INET, SOCK_RAW, 1) or exit 1;
connect(IN, pack_sockaddr_in(0, $to)) or exit 9;
vec($in, fileno(IN), 1) = 1;
for (1 .. 6) {
  send(OUT, pack("C x7 C C x6 a4 x20", 0x45, 64, $protocol, $to), 0, pack_sockaddr_in(0, $to)) or exit 9;
  for ($remaining = 0.5; (($ready, $remaining) = select($set = $in, undef, undef, $remaining))[0] > 0; ) {
    recv(IN, $reply, 64, 0);
    ($type, $code, $original_protocol) = map { vec($reply, $_, 8) } 20, 21, 37;
    exit 0 if $type == 3 && $original_protocol == $protocol && ($code == 2 || $code == 3 && $original_protocol == 4);
  }
}
exit 9`;

/** For Python 2.7 and 3. */
const python = `import select, socket, struct, sys, time
protocol, to = int(sys.argv[1]), (sys.argv[2], 0)
out, answers = [socket.socket(socket.AF_INET, socket.SOCK_RAW, one) for one in (255, 1)]
if answers.connect_ex(to): sys.exit(9)
for _ in range(6):
  try: out.sendto(struct.pack("B7xBB6x4s20x", 0x45, 64, protocol, socket.inet_aton(to[0])), to)
  except socket.error: break
  end = time.time() + 0.5
  while select.select([answers], [], [], max(0, end - time.time()))[0]:
    kind, code, original_protocol = struct.unpack_from("20xBB15xB", answers.recv(64) + struct.pack("38x"))
    if kind == 3 and original_protocol == protocol and (code == 2 or code == 3 and original_protocol == 4): sys.exit(0)
sys.exit(9)`;

/**
 * The bash script of the connectivity check. It tests its arguments (`tcp:2379:10.0.0.12`, `vrrp::…`, `mtu:1500:…`, `route::…`, `name:m2:…`)
 * without needing a listener: a host that refuses a connection is reachable. It prints `ARGUMENT OUTCOME [ADDRESS]` for each
 * failure (`failed`; or untested: `time` is a timeout, `program` a missing binary, `ping` no reply to a plain ping),
 * `done COUNT` as progress, and `listens PROTOCOL` for each protocol whose packets this host would consume without replying.
 */
export const connectivityCheckScript = `export LC_ALL=C
protocol() {
  timeout 8 perl -e '${perl}' "$@"
  status=$?
  for python in python3 /usr/libexec/platform-python python; do
    case $status in 0 | 9 | 124) break ;; esac
    timeout 8 "$python" -BESc '${python}' "$@"
    status=$?
  done
  case $status in 0) ;; 9) echo failed ;; 124) echo time ;; *) echo program ;; esac
}
# an old ping knows only IPv4
ping_once() { $([[ $to == *:* ]] && command -v ping6 || echo ping) -n -c 1 -W 2 "$@" "$to" >/dev/null; }
attempt() {
  case $kind in
    tcp) reply=$(timeout 4 bash --norc -c ': 3<>"/dev/tcp/$0/$1"' "$to" "$subject" 2>&1) || [[ $reply == *refused* ]] || echo failed ;;
    udp)
      # ICMP errors are rate-limited per peer: a burst of six, then one a second
      reply=$(timeout 8 bash --norc -c 'exec 3>"/dev/udp/$0/$1" || exit; for pause in 0.05 0.25 0.7 1 1 0.3 0; do echo >&3 || exit; sleep $pause; done' "$to" "$subject" 2>&1)
      [[ $reply == *refused* ]] || echo failed ;;
    vrrp) protocol 112 "$to" ;;
    ipip) protocol 4 "$to" ;;
    route) (: 3>"/dev/udp/$to/9") || echo failed ;;
    ndp)
      # the kernel gives up on a neighbour after 3 s; a firewall would drop, refuse or prohibit
      [[ $(timeout 5 bash --norc -c ': 3<>"/dev/tcp/$0/9"' "$to" 2>&1) != *'No route to host'* ]] || echo failed ;;
    mtu)
      headers=28
      [[ $to != *:* ]] || headers=48
      ping_once
      case $? in
        0) ping_once -M do -s $((subject - headers)) || ping_once -M do -s $((subject - headers)) || echo failed ;;
        127) echo program ;;
        *) echo ping ;;
      esac ;;
    name)
      # the cluster's names will be at the end of /etc/hosts, so only an earlier source can override them
      [[ ! $dns_first ]] || found=$(timeout 2 getent -s dns ahostsv4 "$subject")
      found=\${found:-\${listed[$subject]:-$to}}
      [[ \${found%% *} == "$to" ]] || echo "failed \${found%% *}" ;;
  esac
} 2>/dev/null
cd /
set -f
declare -A listed
while read -r address names; do
  [[ $address != *:* ]] || continue
  for name in \${names,,}; do [[ $name == *[!a-z0-9.-]* || \${listed[$name]} ]] || listed[$name]=$address; done
done <<<"$(sed '/^# BEGIN .*kept by Barque/,$d; s/#.*//' /etc/hosts)"
dns_first=$(grep -s '^hosts:[^#]*[[:space:]]dns[[:space:]][^#]*files' /etc/nsswitch.conf)
! grep -qs ':0070 ' /proc/net/raw || echo listens vrrp
! grep -qs 'tunl0:' /proc/net/dev || echo listens ipip
for argument; do
  kind=\${argument%%:*} subject=\${argument#*:}
  to=\${subject#*:} subject=\${subject%%:*}
  { outcome=$(attempt); [[ ! $outcome ]] || echo "$argument $outcome"; } &
  ((++n % 96)) || { wait; echo "done $n"; }
done
wait
echo "done $#"`;
