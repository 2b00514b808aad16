import { resolveHardening } from '../components/chosen.ts';
import { type Content, document, deferredInitialCluster } from '../model/content.ts';
import { type EtcdMemberName, etcdPeerUrl } from '../model/etcd-member.ts';
import { etcdMetricsUrl, layout } from '../model/layout.ts';
import { initialCluster } from '../cluster/health/etcd-members.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { etcdFiles } from '../spec/etcd-files.ts';
import { quotaFlags } from '../spec/etcd-quota.ts';
import type { NamedNode, Peer } from '../spec/resolve.ts';
import { pathEnvironment, requiresMounts, unitValue } from '../model/text/unit.ts';
import { etcdNodes } from '../spec/roles.ts';

// Sources: https://etcd.io/docs/v3.6/op-guide/configuration/ and .../op-guide/security/; every flag has an environment variable.

/** The settings that all members share. */
export interface EtcdCluster {
  readonly spec: Pick<ClusterSpec, 'etcd' | 'hardening'>;
  readonly nodes: readonly NamedNode[];
  /** The cluster's uid, so that members of another cluster are refused. */
  readonly cluster: string;
}

/**
 * Keeps the part of the log that a member replays at its start short. etcd 3.6 can lose a voter if that part has an earlier
 * cluster version and a later change of members (docs/operations/upgrade.md, "Raft snapshots").
 */
export const frequentSnapshots = { 'snapshot-count': '100' } as const;

/**
 * The settings of one member, for this version of etcd (such as 3.6.5). Heartbeat and election timeout keep etcd's defaults of
 * 100 ms and 1000 ms: an election takes 1 to 2 s, and with shorter times a slow disk would cause elections.
 * @param joins whether the member joins an existing cluster; ETCD_INITIAL_CLUSTER is then filled in with the current members when
 * the file is uploaded. Otherwise the member bootstraps etcd with the other members. etcd reads ETCD_INITIAL_CLUSTER* only at its
 * first start, so existing members need no change when others join or leave.
 */
export function etcdEnvironment(etcd: EtcdCluster, node: NamedNode, version: string, joins = false): Content {
  const { ca, server, peer } = etcdFiles(etcd.spec);
  const client = `https://${node.nodeAddress}:2379`;
  const settings = {
    ...(etcd.spec.etcd.files === 'classic' ? { PEER_NAME: node.hostname, PRIVATE_IP: node.nodeAddress } : {}),
    ETCD_NAME: node.hostname,
    ETCD_DATA_DIR: node.storage.etcd,
    ETCD_LISTEN_CLIENT_URLS: `https://127.0.0.1:2379,${client}`,
    ETCD_ADVERTISE_CLIENT_URLS: client,
    ETCD_LISTEN_PEER_URLS: etcdPeerUrl(node.nodeAddress),
    ETCD_INITIAL_ADVERTISE_PEER_URLS: etcdPeerUrl(node.nodeAddress),
    ETCD_LISTEN_METRICS_URLS: etcdMetricsUrl,
    ETCD_INITIAL_CLUSTER: joins ? deferredInitialCluster(memberName(node)) : initialCluster(etcdNodes(etcd).map(memberName)),
    ETCD_INITIAL_CLUSTER_STATE: joins ? 'existing' : 'new',
    ETCD_INITIAL_CLUSTER_TOKEN: etcd.cluster,
    ETCD_CLIENT_CERT_AUTH: 'true',
    ETCD_TRUSTED_CA_FILE: ca,
    ETCD_CERT_FILE: server.certificate,
    ETCD_KEY_FILE: server.key,
    ETCD_PEER_CLIENT_CERT_AUTH: 'true',
    ETCD_PEER_TRUSTED_CA_FILE: ca,
    ETCD_PEER_CERT_FILE: peer.certificate,
    ETCD_PEER_KEY_FILE: peer.key,
    ...kubeadmDefaults(version),
    // members that start together often begin with cluster version 3.0, and every later member replays that entry too
    ...(/^v?3\.6\./.test(version) && flagsToEnvironment(frequentSnapshots)),
    ...flagsToEnvironment({ ...resolveHardening(etcd.spec.hardening)?.etcd, ...quotaFlags(etcd.spec) }),
  };
  return document`${Object.entries(settings).flatMap(([name, value]) => [`${name}=`, value, '\n'])}`;
}

/** Flags as etcd reads them from its environment. */
const flagsToEnvironment = (flags: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(flags).map(([name, value]) => [`ETCD_${name.toUpperCase().replaceAll('-', '_')}`, value]));

/** The etcd member name and address of a node. */
export const memberName = ({ hostname, nodeAddress }: Pick<Peer, 'hostname' | 'nodeAddress'>): EtcdMemberName => ({
  name: hostname,
  address: nodeAddress,
});

/** Two settings that kubeadm also uses: a member with damaged data does not join, and watches report progress every 5 s. */
function kubeadmDefaults(version: string): Record<string, string> {
  const [major = 0, minor = 0] = version.replace(/^v/, '').split('.').map(Number);
  return major > 3 || (major === 3 && minor >= 6)
    ? { ETCD_FEATURE_GATES: 'InitialCorruptCheck=true', ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL: '5s' }
    : { ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK: 'true', ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: '5s' };
}

/**
 * etcd's systemd unit. A member may wait for quorum for a long time: at the first start of a cluster, or after a reboot until
 * the others are back. With Type=notify, which etcd supports, systemd would be starting it all that time, and the host would
 * never finish booting. So the unit is active once its process runs, and a separate health check shows whether the member works.
 * The OOM score is that of the kubelet's etcd pods (-997), if the system allows it.
 *
 * A member without its data (a new disk, or one that is not mounted) does not start. Under its old id it would have forgotten its
 * votes, and if the others start later it could bootstrap an empty cluster with them. It may only start without data while the
 * cluster is being bootstrapped or the member is joining, which the marker file `layout.etcdBootstrapMarker` indicates.
 */
export const etcdUnit = ({ spec }: Pick<EtcdCluster, 'spec'>, { storage }: Pick<NamedNode, 'storage'>): string => `[Unit]
Description=etcd for Kubernetes (Barque)
Documentation=https://etcd.io/docs/
Wants=network-online.target
After=network-online.target
${requiresMounts(storage.etcd)}
AssertPathExists=|${unitValue(storage.etcd)}/member
AssertPathExists=|${layout.etcdBootstrapMarker}
StartLimitIntervalSec=0

[Service]
${pathEnvironment}
EnvironmentFile=${etcdFiles(spec).environment}
ExecStart=${layout.bin}/etcd
ExecStartPost=-/bin/sh -c 'echo -997 >/proc/\${MAINPID}/oom_score_adj'
Type=simple
Restart=always
RestartSec=1
# what systemd 219 calls StartLimitIntervalSec
StartLimitInterval=0
UMask=0077
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
`;
