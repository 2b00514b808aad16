import { isAutoRenewed, type LeafCluster, listLeafCertificates, type Signer } from '../cluster/certificates/leaves.ts';
import { resolveEndpoint, resolveRegistry } from '../components/chosen.ts';
import { layout } from '../model/layout.ts';
import { etcdctl } from '../cluster/health/etcd.ts';
import type { EtcdClientPki } from '../plan/resources/health-check.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { etcdFiles } from '../spec/etcd-files.ts';
import { apiPort, type NamedNode } from '../spec/resolve.ts';
import { commandLine, quoted } from '../model/text/shell-quoting.ts';
import { noProxyEnvironment, pathEnvironment } from '../model/text/unit.ts';
import { yaml } from '../model/text/yaml.ts';
import { kubeadmApiVersion } from './kubeadm.ts';
import { hasEtcdRole } from '../spec/roles.ts';

// Sources: `kubeadm certs renew` takes subject, names and purposes from the certificate that it replaces, and `--rootfs` makes it work
// in another root (cmd/kubeadm/app/phases/certs/renewal/manager.go). etcd reads its certificates for each new connection
// (client/pkg/transport/listener.go). `etcdctl lock NAME COMMAND` ends with the command's status.

const directory = `${layout.config}/renewal`;

/** The files and units that renew a master's certificates automatically. */
export const autoRenewal = {
  directory,
  script: `${directory}/renew`,
  kubeadmConfig: `${directory}/kubeadm.yaml`,
  /** Only with external etcd; with stacked etcd the key is beside the CA certificate. */
  etcdAuthorityKey: `${directory}/pki/etcd-ca.key`,
  /** A marker that exists from the first replaced file until the components run with all new certificates. */
  inProgressMarker: `${layout.state}/renewal-begun`,
  service: 'barque-renewal.service',
  timer: 'barque-renewal.timer',
  /** The condition of a master's Node object that reports whether the latest attempt failed. */
  condition: 'CertificateRenewalFailed',
} as const;

/**
 * The owner and run id with which a renewal holds its node's lease, the lock against concurrent changes
 * (node/helper/lease.sh). Scripts of earlier versions take no lease and use another directory; while their unit runs, the helper
 * reports a lease with another run id.
 */
export const renewalLease = { owner: 'renewal', runId: 'turn' } as const;

/**
 * kubeadm's configuration for renewing certificates. The InitConfiguration keeps kubeadm from inspecting the host, which is not
 * visible from its `--rootfs`.
 */
export function renewalDocuments(spec: ClusterSpec, { hostname, nodeAddress }: NamedNode): string {
  const { certificates, kubernetes } = spec;
  const version = kubeadmApiVersion(spec);
  return yaml(
    {
      apiVersion: `kubeadm.k8s.io/${version}`,
      kind: 'InitConfiguration',
      localAPIEndpoint: { advertiseAddress: nodeAddress },
      nodeRegistration: { name: hostname, criSocket: `unix://${layout.containerdSocket}` },
    },
    {
      apiVersion: `kubeadm.k8s.io/${version}`,
      kind: 'ClusterConfiguration',
      kubernetesVersion: `v${kubernetes.version}`,
      ...(version !== 'v1beta3' && {
        encryptionAlgorithm: certificates.algorithm.toUpperCase(),
        certificateValidityPeriod: `${certificates.validity.leaves * 24}h0m0s`,
      }),
    },
  );
}

/** The certificate and the key of a CA on a master. */
function caFiles(spec: ClusterSpec, signer: Signer): string[] {
  if (signer === 'etcd' && spec.etcd.topology === 'external') return [etcdFiles(spec).ca, autoRenewal.etcdAuthorityKey];
  const stem = { kubernetes: 'ca', etcd: 'etcd/ca', 'front-proxy': 'front-proxy-ca' }[signer];
  return [`${layout.kubernetesPki}/${stem}.crt`, `${layout.kubernetesPki}/${stem}.key`];
}

/** One line of the script for each certificate of a master: its CA's files, then its own. */
const leafLines = (cluster: LeafCluster, node: NamedNode): string[] =>
  listLeafCertificates(cluster).flatMap((leaf) => {
    if (leaf.on?.host !== node.name || !isAutoRenewed(cluster.spec, leaf)) return [];
    const { storage: location } = leaf.on;
    const files = location.as === 'pair' ? [location.certificate, location.key] : [location.path];
    return [`  "$1" ${commandLine([...caFiles(cluster.spec, leaf.signer), ...files])}`];
  });

/** The shell lines that move the VIP to another master, and that allow it back. No-ops if the endpoint has no VIP. */
function releaseVipLines({ endpoint }: ClusterSpec): readonly [release: string, allow: string] {
  const healthCheck = resolveEndpoint(endpoint).vipRelease?.healthCheck;
  if (healthCheck?.name !== 'vip-released') return [':', ':'];
  const markers = commandLine([healthCheck.deadlineFile, healthCheck.marker]);
  return [
    `echo $(($(date +%s) + ${healthCheck.seconds})) >${quoted(healthCheck.deadlineFile)}
  touch ${quoted(healthCheck.marker)}
  within 60 without_address ${quoted(`${healthCheck.address}/32`)} || fail "the VIP did not move to another master"`,
    `rm -f ${markers}`,
  ];
}

const controlPlanePrograms = 'kube-apiserver kube-controller-manager kube-scheduler';

/** Two commands that print the masters' IPv4 addresses. The first needs no API, but holds only if the masters are the members. */
const listMembers = String.raw`etcd member list | sed -n 's|.*https://\([^:,]*\):2380.*|\1|p'`;
const listLabelledMasters = String.raw`kube get nodes -l node-role.kubernetes.io/control-plane -o 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}' | tr ' ' '\n' | grep -v :`;

const otherMastersAreReady = ({ nodeAddress }: NamedNode): string => `all=$(masters) && [ -n "$all" ] || return
  for master in $all; do [ "$master" = ${nodeAddress} ] || is_ready "$master" || return; done`;

function restartLines(spec: ClusterSpec, { nodeAddress }: NamedNode): string {
  const [releaseVip, allowVip] = releaseVipLines(spec);
  return `trap ${quoted(allowVip)} EXIT
  if [ "$(masters)" != ${nodeAddress} ]; then
  ${releaseVip}
  fi
  for program in $programs; do restart "$program"; done
  ${resolveRegistry(spec.registry).tls ? `systemctl try-restart ${layout.registryUnit}` : ':'}
  within 240 is_ready ${nodeAddress} || fail "the API server is not ready with its new certificates"`;
}

const DAY = 86_400;

/**
 * Renews a master's certificates once one of them has less than a third of its lifetime left. An etcd lock serialises the
 * masters, and none starts while another is unhealthy or a run holds its lease. New certificates are staged separately, so a
 * failure until then changes nothing.
 *
 * The script is a tracked file on the masters, so renaming anything in it would be drift. Its names:
 * - `each F` calls F for every certificate. `look` checks its expiry (`left`: seconds remaining) and sets `due`; `make` issues the
 *   new one as FILE.renewed; `use` moves that into place; `discard` deletes it.
 * - `take_turn` (the argument `turn`) renews this master and restarts its control plane, while holding the etcd lock.
 * - `others_are_well`: etcd and the other masters' API servers are healthy.
 * - `within N COMMAND` retries a command for N seconds; `running` prints the id of a static pod's running container.
 * - `tell` sets the Node condition that reports the result; `$begun` is the path of `inProgressMarker`.
 */
export function renewalScript(cluster: LeafCluster, node: NamedNode, pki: EtcdClientPki): string {
  const { spec } = cluster;
  const server = (address: string) => `https://${address}:${apiPort(spec)}`;
  // a node that runs only etcd has nothing to restart, and only its kubelet's credentials
  const [programs, kubeconfig] = node.master ? [controlPlanePrograms, layout.adminConf] : ['', layout.kubeletConf];
  return `#!/bin/sh
# Renews the certificates of this master (Barque). ${autoRenewal.timer} starts this every night and after a boot.
set -eu
umask 077
work=${layout.run}/renewing
root=$work/root/etc/kubernetes
# exists from the first changed file until the programs run with all of them
begun=${autoRenewal.inProgressMarker}
programs='${programs}'

etcd() { ${commandLine(['etcdctl', ...etcdctl(pki)])} "$@"; }
kube() { kubectl --kubeconfig ${kubeconfig} --cache-dir "$work/cache" --request-timeout=5s "$@"; }
containers() { ctr -a ${layout.containerdSocket} -n k8s.io "$@"; }
certs() { kubeadm --rootfs "$work/root" certs "$@" --config /kubeadm.yaml; }
fail() { echo "$1" | tee "$work/reason" >&2; exit 1; }
within() {
  end=$(($(date +%s) + $1))
  shift
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$end" ] || return 1
    sleep 1
  done
}

# Calls a function for each certificate with its CA's certificate and key, and its own two files or its kubeconfig.
each() {
${leafLines(cluster, node).join('\n')}
}

# kubeadm knows certificates only by its own names, so each one is shown to it as one of those.
stage() {
  rm -rf "$work/root"
  mkdir -p "$root/pki"
  cp ${autoRenewal.kubeadmConfig} "$work/root"
  cp "$1" "$root/pki/ca.crt"
  cp "$2" "$root/pki/ca.key"
  if [ $# = 4 ]; then
    name=apiserver
    cp "$3" "$root/pki/apiserver.crt"
    cp "$4" "$root/pki/apiserver.key"
  else
    name=scheduler.conf
    cp "$3" "$root/scheduler.conf"
  fi
}
look() {
  stage "$@"
  left=$(certs check-expiration -o json | sed -n "/\\"name\\": \\"$name\\"/,/}/s/.*\\"residualTime\\": \\([-0-9]*\\).*/\\1/p")
  [ -n "$left" ] || fail "$3 cannot be read"
  [ "$left" -gt 0 ] || fail "$3 has expired: run barque certs renew"
  [ "$left" -gt ${Math.round((spec.certificates.validity.leaves * DAY) / 3)} ] || due=yes
}
make() {
  stage "$@"
  certs renew "$name" >/dev/null || fail "$3 could not be renewed"
  if [ $# = 4 ]; then
    install -m 644 "$root/pki/apiserver.crt" "$3.renewed"
    cp "$root/pki/apiserver.key" "$4.renewed"
  else
    cp "$root/scheduler.conf" "$3.renewed"
  fi
}
use() {
  shift 2
  for file; do [ ! -e "$file.renewed" ] || mv "$file.renewed" "$file"; done
}
discard() {
  shift 2
  for file; do rm -f "$file.renewed"; done
}

masters() { ${hasEtcdRole(spec) ? listLabelledMasters : listMembers}; }
is_ready() { kube --server "${server('$1')}" get --raw /readyz; }
others_are_well() {
  etcd endpoint health --cluster || return
  ${node.master ? otherMastersAreReady(node) : ':'}
}
without_address() { [ -z "$(ip -o addr show to "$1")" ]; }
running() {
  for id in $(containers containers ls --quiet "labels.\\"io.kubernetes.pod.name\\"==$1-${node.hostname},labels.\\"io.kubernetes.container.name\\"==$1"); do
    containers tasks ls --quiet | grep -xF "$id" || :
  done
}
is_replaced() { now=$(running "$1") && [ -n "$now" ] && [ "$now" != "$2" ]; }
has_ended() { [ "$(running "$1")" != "$2" ]; }
# A container outlives its image. Only the images that kubeadm names are checked: others may be stored under another name.
require_images() {
  present=$(containers images ls --quiet) || fail "containerd does not answer"
  for program in $programs; do
    for image in $(tr '\\r' '\\n' <${layout.staticPods}/"$program.yaml" | tr -d "\\"'" |
      sed -nE 's|^[ -]*image:[[:space:]]+(registry.k8s.io/[a-z-]*:v[0-9.]*)([[:space:]].*)?$|\\1|p'); do
      echo "$present" | grep -qxF "$image" || fail "the image $image is missing: run barque repair"
    done
  done
}
restart() {
  old=$(running "$1")
  if [ -n "$old" ]; then
    containers tasks kill --signal SIGTERM "$old" || :
    within 10 has_ended "$1" "$old" || containers tasks kill --signal SIGKILL "$old" || :
  fi
  within 360 is_replaced "$1" "$old" || fail "$1 did not start again"
}

# The node's lease, as the node helper takes it: a file with the next number, which holds for as long as the process in it lives.
leases=${layout.run}/leases
start_of() { sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | cut -d ' ' -f 20; }
is_held() {
  [ -s "$1" ] || return 1
  [ "$(start_of "$(sed -n 4p "$1")")" != "$(sed -n 5p "$1")" ] || return 0
  # the commands of a run outlive its connection
  for command in ${layout.state}/commands/*; do
    [ -d "$command" ] || continue
    # systemd does not answer while it re-executes itself
    case $(systemctl is-active "barque-\${command##*/}.service") in inactive | failed | unknown) ;; *) return 0 ;; esac
  done
  return 1
}
take_lease() {
  mkdir -p "$leases"
  last=$(ls "$leases" | sort -n | tail -n 1)
  printf '%s\\n' ${renewalLease.owner} ${renewalLease.runId} ${autoRenewal.service} $$ "$(start_of $$)" >"$work/lease"
  if is_held "$leases/\${last:=0}" || ! ln "$work/lease" "$leases/$((last + 1))"; then fail "Barque is changing this master"; fi
  rm -f "$leases/$last"
}

take_turn() {
  take_lease
  within 120 others_are_well || fail "another master is not well"
  ${resolveRegistry(spec.registry).mirror ? ':' : 'require_images'}
  if [ ! -e "$begun" ]; then
    each make
    sync
    # a run that does not reach this master may have begun on the others
    within 10 others_are_well || fail "another master is not well"
    touch "$begun"
    sync
  fi
  each use
  sync
  ${node.master ? restartLines(spec, node) : ':'}
  rm "$begun"
}

tell() {
  condition="{\\"type\\":\\"${autoRenewal.condition}\\",\\"status\\":\\"$1\\",\\"reason\\":\\"$2\\",\\"message\\":\\"$3\\",\\"lastHeartbeatTime\\":\\"$(date -u +%FT%TZ)\\"}"
  kube patch node ${node.hostname} --subresource=status --patch "{\\"status\\":{\\"conditions\\":[$condition]}}" >/dev/null
}
finish() {
  status=$?
  # a hard link of its lease, if it took one: an empty one is free
  : >"$work/lease"
  [ -e "$begun" ] || each discard
  if [ "$status" = 0 ]; then
    tell False UpToDate "no certificate is due" || :
  else
    tell True Failed "$(cat "$work/reason" 2>/dev/null || echo "see journalctl -u ${autoRenewal.service}")" || :
  fi
  rm -rf "$work"
}

if [ "\${1-}" = turn ]; then
  take_turn
  exit
fi
rm -rf "$work"
mkdir -p "$work"
trap finish EXIT
trap 'exit 1' TERM
due=no
if [ -e "$begun" ]; then
  # a power cut may have left a certificate beside another's key
  each use
  due=yes
else
  each look
fi
[ "$due" = yes ] || exit 0
within 300 etcd endpoint health || fail "etcd does not answer on this master"
etcd lock --ttl 120 /barque/renewal -- sh ${autoRenewal.script} turn
echo "the certificates are renewed"
`;
}

export const renewalService = `[Unit]
Description=Renewal of this master's certificates (Barque)

[Service]
Type=oneshot
${pathEnvironment}
${noProxyEnvironment}
ExecStart=/bin/sh ${autoRenewal.script}
TimeoutStartSec=7200
`;

/**
 * Every night, or every hour if a third of the validity has fewer than three nights. Also after each boot: the hosts may be off at
 * night, and a power cut may have interrupted a renewal.
 */
export const renewalTimer = ({ certificates }: ClusterSpec): string => `[Unit]
Description=Renewals of this master's certificates (Barque)

[Timer]
OnCalendar=*-*-* ${certificates.validity.leaves < 9 ? '*' : '03'}:17:00
OnBootSec=60

[Install]
WantedBy=timers.target
`;
