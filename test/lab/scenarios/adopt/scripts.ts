// The shell scripts that build the clusters of clusters.ts. They run on a node, in a directory with the programs.

interface Member {
  readonly name: string;
  readonly address: string;
}

/** A bridge on each node, without routes between the nodes: enough for CoreDNS to become Ready. */
export const podNetworkScript = (index: number): string => {
  const ipam = { type: 'host-local', subnet: `10.244.${index}.0/24`, routes: [{ dst: '0.0.0.0/0' }] };
  const plugins = [{ type: 'bridge', bridge: 'cni0', isGateway: true, ipMasq: true, ipam }];
  return `mkdir -p /etc/cni/net.d && echo '${JSON.stringify({ cniVersion: '0.4.0', name: 'pods', plugins })}' >/etc/cni/net.d/10-pods.conflist
echo net.ipv4.ip_forward=1 >/etc/sysctl.d/kubernetes.conf`;
};

/** Turns a node with the distribution's paths into one as installers leave it: /usr/local/bin, a name in /etc/hosts, timers. */
export const installerScript = (endpoint: string, role: string): string => `set -e
mv /usr/bin/kubeadm /usr/bin/kubelet /usr/bin/kubectl /usr/local/bin/
sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, /etc/systemd/system/kubelet.service
echo '${endpoint} lb.example.internal' >>/etc/hosts
mkdir -p /etc/kubernetes/ssl /etc/kubekey /usr/local/bin/kube-scripts
ln -s /etc/kubernetes/ssl /etc/kubernetes/pki
if [ ${role} = master ]; then
  install -m 755 etcd etcdctl etcdutl /usr/local/bin/
  useradd --system etcd
  timer() {
    printf '#!/bin/sh\\n%s\\n' "$3" >/usr/local/bin/kube-scripts/$1.sh
    chmod 700 /usr/local/bin/kube-scripts/$1.sh
    printf '[Service]\\nType=oneshot\\nExecStart=/usr/local/bin/kube-scripts/%s.sh\\n' $1 >/etc/systemd/system/$1.service
    printf '[Timer]\\nOnCalendar=%s\\n[Install]\\nWantedBy=multi-user.target\\n' "$2" >/etc/systemd/system/$1.timer
    systemctl enable -q --now $1.timer
  }
  timer k8s-certs-renew '*-02-29 03:00:00' 'kubeadm certs renew all'
  timer backup-etcd '*-02-29 02:00:00' 'etcdctl snapshot save /var/backups/etcd.db'
fi
systemctl daemon-reload`;

/** Points the endpoint's name at the node itself: at a master's own API server, or at HAProxy on a worker. */
export const localEndpointScript = (role: string, masters: readonly string[]): string => `set -e
if [ ${role} != master ]; then
  cat >/etc/haproxy/haproxy.cfg <<X
listen api
  bind 127.0.0.1:6443
  mode tcp
  timeout connect 1s
  timeout client 1h
  timeout server 1h
  option httpchk GET /readyz
  default-server check check-ssl verify none inter 1s fall 2 on-marked-down shutdown-sessions
${masters.map((address) => `  server ${address} ${address}:6443`).join('\n')}
X
  systemctl enable -q --now haproxy
fi
hosts=$(sed 's/.* lb.example.internal/127.0.0.1 lb.example.internal/' /etc/hosts)
echo "$hosts" >/etc/hosts`;

/** Starts Keepalived on a master. The VIP is on the first master whose API server is ready, or else on the first. */
export const keepalivedScript = (vip: string, masters: readonly string[], index: number): string => `set -e
cat >/etc/keepalived/keepalived.conf <<X
global_defs {
  script_user root
  enable_script_security
}
vrrp_script api {
  script "/usr/bin/curl -ksfm 2 -o /dev/null https://127.0.0.1:6443/readyz"
  interval 2
  weight -50
}
vrrp_instance api {
  interface $(ip -o -4 address show to ${masters[index] ?? ''} | cut -d' ' -f2 | cut -d@ -f1)
  virtual_router_id 61
  priority ${150 - 10 * index}
  unicast_src_ip ${masters[index] ?? ''}
  unicast_peer {
${masters.filter((_, other) => other !== index).join('\n')}
  }
  virtual_ipaddress {
    ${vip}
  }
  track_script {
    api
  }
}
X
systemctl enable -q --now keepalived`;

const etcdPki = '/etc/ssl/etcd/ssl';

/** Creates etcd's CA, and a certificate of ten years for each member and client. */
export const etcdCertificatesScript = (members: readonly Member[]): string => `set -e
mkdir -p ${etcdPki} && cd ${etcdPki}
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca-key.pem -out ca.pem -days 36500 -subj /CN=etcd-ca 2>/dev/null
for name in ${members.flatMap(({ name }) => ['member', 'admin', 'node'].map((kind) => `${kind}-${name}`)).join(' ')}; do
  openssl req -x509 -newkey rsa:2048 -nodes -keyout $name-key.pem -out $name.pem -days 3650 -subj /CN=etcd-$name -CA ca.pem -CAkey ca-key.pem \\
    -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth,serverAuth \\
    -addext subjectAltName=${['127.0.0.1', ...members.map(({ address }) => address)].map((one) => `IP:${one}`).join(',')} 2>/dev/null
done`;

/** Starts a member as the user etcd, with its settings in an environment file. */
export const etcdUnitScript = ({ name, address }: Member, members: readonly Member[]): string => `set -e
install -d -o etcd -m 700 /var/lib/etcd
chown -R etcd ${etcdPki} && chmod 600 ${etcdPki}/*
cat >/etc/etcd.env <<X
ETCD_NAME=etcd-${name}
ETCD_DATA_DIR=/var/lib/etcd
ETCD_ADVERTISE_CLIENT_URLS=https://${address}:2379
ETCD_LISTEN_CLIENT_URLS=https://${address}:2379,https://127.0.0.1:2379
ETCD_INITIAL_ADVERTISE_PEER_URLS=https://${address}:2380
ETCD_LISTEN_PEER_URLS=https://${address}:2380
ETCD_INITIAL_CLUSTER=${members.map((one) => `etcd-${one.name}=https://${one.address}:2380`).join(',')}
${['ETCD', 'ETCD_PEER']
  .map(
    (prefix) => `${prefix}_TRUSTED_CA_FILE=${etcdPki}/ca.pem
${prefix}_CERT_FILE=${etcdPki}/member-${name}.pem
${prefix}_KEY_FILE=${etcdPki}/member-${name}-key.pem
${prefix}_CLIENT_CERT_AUTH=true`,
  )
  .join('\n')}
X
cat >/etc/systemd/system/etcd.service <<X
[Service]
Type=notify
User=etcd
EnvironmentFile=/etc/etcd.env
ExecStart=/usr/local/bin/etcd
Restart=always
RestartSec=5
[Install]
WantedBy=multi-user.target
X
systemctl daemon-reload
systemctl enable -q --now etcd`;

/** Installs the kubelet for Debian's Docker, and makes the images from the programs. etcd is then only in its image. */
export const dockerScript = (version: string, role: string): string => `set -e
systemctl disable -q --now etcd
cp /usr/bin/etcd /usr/bin/etcdctl .
dpkg --purge etcd-server etcd-client >/dev/null
rm -rf /var/lib/etcd
echo '{"bridge":"none","iptables":false}' >/etc/docker/daemon.json
# a system container may lack CAP_SYS_RESOURCE, and Docker has no setting to do without it or without a lower oom_score_adj
dpkg-divert --quiet --rename --divert /usr/sbin/runc.real /usr/sbin/runc
cat >/usr/sbin/runc <<'X'
#!/bin/sh
for argument; do
  [ "$previous" != --bundle ] || sed -i 's/"oomScoreAdj":-[0-9]*/"oomScoreAdj":'"$(cat /proc/self/oom_score_adj)"/ "$argument/config.json"
  [ "$previous" != --bundle ] || sed -i 's/"CAP_SYS_RESOURCE",//g' "$argument/config.json"
  previous=$argument
done
exec /usr/sbin/runc.real "$@"
X
chmod 755 /usr/sbin/runc
systemctl enable -q docker
systemctl reset-failed
systemctl restart docker
image() {
  tag=k8s.gcr.io/$1 entrypoint=$2
  shift 2
  cp base.tar image.tar
  tar -rf image.tar --transform 's,^,./usr/local/bin/,' "$@"
  docker import --change 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' --change "ENTRYPOINT [$entrypoint]" image.tar $tag >/dev/null
}
image pause:3.6 '"pause"' pause
image coredns/coredns:v1.8.6 '"coredns"' coredns
image kube-proxy:v${version} '' kube-proxy
if [ ${role} = master ]; then
  for name in kube-apiserver kube-controller-manager kube-scheduler; do image $name:v${version} '' $name; done
  image etcd:3.4.23-0 '' etcd etcdctl
fi
install -m 755 kubeadm kubelet kubectl /usr/bin/
mkdir -p /opt/cni/bin
for plugin in cni-*; do install -m 755 "$plugin" "/opt/cni/bin/\${plugin#cni-}"; done
cat >/etc/systemd/system/kubelet.service <<'X'
[Unit]
After=docker.service
[Service]
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf \\
  $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=2
[Install]
WantedBy=multi-user.target
X
sysctl -qw net.ipv4.ip_forward=1
systemctl daemon-reload
systemctl enable -q kubelet`;
