import { layout } from '../../../model/layout.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import type { Peer } from '../../component.ts';
import { caPathInPod, type Balancer, type Configuration } from '../../load-balancer/pod.ts';
import { keepalivedDirectory as directory, keepalivedRun as run, type Settings } from './keepalived.ts';

// Sources: https://nginx.org/en/docs/stream/ngx_stream_upstream_module.html, .../ngx_stream_proxy_module.html, https://nginx.org/en/docs/control.html

/** NGINX beside Keepalived, in a pod of its own. */
export const nginx: Balancer = { name: 'keepalived-nginx', directory, run };

export const nginxFiles = {
  config: `${directory}/nginx.conf`,
  script: `${directory}/run-nginx`,
  /** One line: a hash of the masters' addresses (the revision), then the addresses. */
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

/** Renders `nginxFiles.masters`, the list of backends. Masters that were removed from the cluster are left out. */
export function nginxMasters(masters: readonly Peer[]): Configuration {
  const addresses = [...new Set(masters.flatMap(({ nodeAddress, gone: isRemoved }) => (isRemoved ? [] : [nodeAddress])))].join(
    ' ',
  );
  const revision = hashRevision(addresses);
  return { text: `${revision} ${addresses}\n`, revision };
}

/**
 * The pod's script. It does three things that NGINX cannot:
 * - NGINX cannot bind the VIP while another master holds it, so the script runs NGINX only on the VIP's holder. Until NGINX has
 *   started, the local API server answers.
 * - Open source NGINX only notices a backend that refuses connections, not an API server that has lost its etcd. So the script
 *   polls each master's /readyz. If no master is ready, the local API server gets the connections.
 * - NGINX cannot close the connections to one failed backend, on which client-go would wait for 45 s. So the script runs one
 *   NGINX per ready master, and stops it when that master fails. These processes share the port, and the kernel spreads the
 *   connections over them. Until a failure is noticed, new connections go to the other masters as backups.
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
