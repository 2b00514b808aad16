import { layout } from '../../../model/layout.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import type { Peer } from '../../component.ts';
import { caPathInPod, type Balancer, type Configuration } from '../balancer-pod.ts';
import { keepalivedDirectory as directory, keepalivedRun as run, type Settings } from './keepalived.ts';

// Sources: https://nginx.org/en/docs/stream/ngx_stream_upstream_module.html, .../ngx_stream_proxy_module.html, https://nginx.org/en/docs/control.html

/** NGINX beside Keepalived, in a pod of its own. */
export const nginx: Balancer = { name: 'keepalived-nginx', directory, run };

export const nginxFiles = {
  config: `${directory}/nginx.conf`,
  script: `${directory}/run-nginx`,
  /** One line: its revision, then the addresses of the masters. */
  masters: `${directory}/nginx-masters`,
  pod: `${layout.staticPods}/${nginx.name}.yaml`,
  /** The file that nginx.conf includes. The script substitutes another path for each NGINX; earlier releases' scripts write it. */
  servers: `${run}/nginx-servers.conf`,
  /** The revision of `masters` that the script is using. */
  revision: `${run}/nginx-revision`,
} as const;

/**
 * nginx.conf. Like HAProxy, NGINX shares the API server's port (`reuseport`) and listens on the VIP only.
 */
export const nginxConfig = ({ address, port }: Settings): string => `load_module /usr/lib/nginx/modules/ngx_stream_module.so;
daemon off;
user nobody nogroup;
error_log stderr warn;
worker_rlimit_nofile 50000;
worker_shutdown_timeout 10m;

events {
    worker_connections 49000;
}

stream {
    upstream masters {
        least_conn;
        include ${nginxFiles.servers};
    }
    server {
        listen ${address}:${port} reuseport so_keepalive=on;
        proxy_pass masters;
        proxy_connect_timeout 500ms;
        proxy_timeout 24h;
        proxy_socket_keepalive on;
    }
}
`;

/** The masters that may get connections: not those that have left the cluster. */
export function nginxMasters(masters: readonly Peer[]): Configuration {
  const addresses = [...new Set(masters.flatMap(({ nodeAddress, gone: isRemoved }) => (isRemoved ? [] : [nodeAddress])))].join(
    ' ',
  );
  const revision = hashRevision(addresses);
  return { text: `${revision} ${addresses}\n`, revision };
}

/**
 * The pod's script. It does three things that NGINX cannot:
 * - NGINX cannot wait for an address that another master has, so it runs only while this master has it. Until it has started, the master's own
 *   API server answers.
 * - Without NGINX Plus it only notices a master that accepts no connections, and not one that has lost its etcd. So the script polls
 *   each one's /readyz. If none is ready, the master's own API server gets the connections.
 * - It cannot close the connections to one server, on which Kubernetes' clients would wait for 45 s. So each master that is ready has an NGINX of
 *   its own, which exits when that master fails. They share the port, and the kernel spreads the connections over them. Until a
 *   failure is noticed, new connections go to the other masters as backups.
 *
 * An unreachable master is detected after 2 s at most. One that is slow in the TLS handshake but accepts connections gets a second, longer try.
 *
 * In the script, `answers` probes a master's /readyz and `accepts` its TCP port. `running` lists ADDRESS=PID for each NGINX, `before` is
 * that list from the previous iteration, and `ending` has the PIDs to stop.
 */
export const nginxScript = ({ address, port }: Settings, { nodeAddress: ownAddress }: Peer): string => `#!/bin/sh
nginx -v || exit
trap exit TERM
trap : HUP
answers() {
  curl --silent --fail --output /dev/null --connect-timeout $2 --max-time 2 --cacert ${caPathInPod} "https://$1:${port}/readyz"
}
accepts() {
  [ "$(curl --silent --output /dev/null --max-time 0.5 --write-out '%{time_connect}' "http://$1:${port}/")" != 0.000000 ]
}
start() {
  own=${run}/nginx-$1
  for other in $masters; do
    [ "$other" = "$1" ] || echo "server $other:${port} backup;"
  done >"$own.servers"
  echo "server $1:${port} fail_timeout=1s;" >>"$own.servers"
  busybox sed "s|${nginxFiles.servers}|$own.servers|" ${nginxFiles.config} >"$own.conf"
  nginx -c "$own.conf" -g "pid $own.pid;" &
  running="$running $1=$!"
  echo "ready: $1"
}
running=
while :; do
  read -r revision masters <${nginxFiles.masters}
  ready=
  if ip -o -4 address | grep -qF ' ${address}/'; then
    ready=$(for one in $masters; do { answers "$one" 0.5 || { accepts "$one" && answers "$one" 2; }; } && echo "$one" & done)
    ready=\${ready:-${ownAddress}}
  fi
  before=$running running= ending=
  for one in $before; do
    kill -0 "\${one#*=}" 2>/dev/null || continue
    case " $(echo $ready) " in
      *" \${one%=*} "*) running="$running $one" ;;
      *) ending="$ending \${one#*=}"; echo "not ready: \${one%=*}" ;;
    esac
  done
  for one in $ready; do
    case $running in *" $one="*) ;; *) start "$one" ;; esac
  done
  [ -z "$ending" ] || kill $ending
  echo "$revision" >${nginxFiles.revision}
  sleep 1
done
`;
