import { layout } from '../../../model/layout.ts';
import { revisionOf } from '../../../model/text/revision.ts';
import type { Peer } from '../../component.ts';
import { anchorInPod, type Balancer, type Configuration } from '../balancer-pod.ts';
import { keepalivedDirectory as directory, keepalivedRun as run, type Settings } from './keepalived.ts';

// Facts: https://nginx.org/en/docs/stream/ngx_stream_upstream_module.html, .../ngx_stream_proxy_module.html, https://nginx.org/en/docs/control.html

/** NGINX beside Keepalived, in a pod of its own. */
export const nginx: Balancer = { name: 'keepalived-nginx', directory, run };

export const nginxFiles = {
  config: `${directory}/nginx.conf`,
  script: `${directory}/run-nginx`,
  /** One line: its revision, then the addresses of the masters. */
  masters: `${directory}/nginx-masters`,
  pod: `${layout.staticPods}/${nginx.name}.yaml`,
  /** The masters that are ready, as lines of nginx.conf; the script writes it. */
  servers: `${run}/nginx-servers.conf`,
  /** The revision of `masters` that the script is using. */
  revision: `${run}/nginx-revision`,
} as const;

/**
 * nginx.conf. Like HAProxy, NGINX shares the API server's port (`reuseport`) and listens on the VIP only. It cannot close the
 * connections to a master that was cut off: clients notice that by themselves, those of Kubernetes after 45 s at most.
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
  const addresses = [...new Set(masters.flatMap(({ nodeAddress, gone }) => (gone ? [] : [nodeAddress])))].join(' ');
  const revision = revisionOf(addresses);
  return { text: `${revision} ${addresses}\n`, revision };
}

/**
 * The pod's program. It does two things that NGINX cannot:
 * - NGINX cannot wait for an address that another master has, so it runs only while this master has it. Until it has started, the master's own
 *   API server answers.
 * - Without a subscription it only notices a master that accepts no connections, and not one that has lost its etcd. So the script asks each
 *   whether it is ready. If none is, the master's own API server gets the connections.
 */
export const nginxScript = ({ address, port }: Settings, { nodeAddress: own }: Peer): string => `#!/bin/sh
nginx -v || exit
trap exit TERM
trap : HUP
answers() {
  curl --silent --fail --output /dev/null --max-time 2 --cacert ${anchorInPod} "https://$1:${port}/readyz"
}
pid= used=
while :; do
  read -r revision masters <${nginxFiles.masters}
  kill -0 "$pid" 2>/dev/null || pid=
  if ip -o -4 address | grep -qF ' ${address}/'; then
    ready=$(for one in $masters; do { answers "$one" || answers "$one"; } && echo "$one" & done | busybox sort)
    ready=\${ready:-${own}}
    if [ -z "$pid" ] || [ "$ready" != "$used" ]; then
      used=$ready
      echo 'ready:' $ready
      printf 'server %s:${port} fail_timeout=3s;\\n' $ready >${nginxFiles.servers}.new
      mv -f ${nginxFiles.servers}.new ${nginxFiles.servers}
      if [ -n "$pid" ]; then
        kill -HUP "$pid"
      else
        nginx -c ${nginxFiles.config} &
        pid=$!
      fi
    fi
  elif [ -n "$pid" ]; then
    kill "$pid"
  fi
  echo "$revision" >${nginxFiles.revision}
  sleep 1
done
`;
