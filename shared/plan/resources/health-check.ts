import type { EtcdMemberName } from '../../model/etcd-member.ts';
import { layout } from '../../model/layout.ts';
import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A cluster health check. It has to pass while its step runs, and is not a persistent state. It is
 * read-only, except for `pod-network`, which runs temporary pods, and `vip-released`, `etcd-follower`,
 * `dns-spread`, `etcd-compacted`, `etcd-disarmed`, `stale-lease-released` and `static-pods-stopped`,
 * which bring about the state that they check. So may `nodes-ready` with `restartsCni`.
 */
export interface HealthCheckResource {
  readonly kind: 'health-check';
  readonly check: HealthCheck;
  readonly timeoutSeconds: number;
  /** The check is skipped while the etcd member reached with these credentials reports NOSPACE. */
  readonly unlessNospace?: EtcdClientPki;
}

export const isHealthCheck = (resource: { readonly kind: string }): resource is HealthCheckResource =>
  resource.kind === 'health-check';

/** The condition that a health check waits for. Its name is stored in journals: see `releasedCheckName`. */
export type HealthCheck =
  | {
      readonly name: 'etcd-quorum';
      readonly members: number;
      readonly pki: EtcdClientPki;
      readonly despiteNospace?: true;
      /** How many members may be unhealthy; none by default. */
      readonly tolerates?: number;
    }
  /** Every member is compacted to the current revision. */
  | { readonly name: 'etcd-compacted'; readonly pki: EtcdClientPki; readonly onlyIfNospace?: true }
  /** etcd has no alarm. NOSPACE is disarmed if every database fits the quota, in bytes, or if that is unknown. */
  | { readonly name: 'etcd-disarmed'; readonly pki: EtcdClientPki; readonly quota?: number }
  /** etcd can accept this member: all voting members are up, and no other is joining. `queriedMaster` is the master to query. */
  | {
      readonly name: 'etcd-accepts-member';
      readonly queriedMaster: string;
      readonly member: EtcdMemberName;
      readonly pki: EtcdClientPki;
    }
  /** These nodes are Ready, and each one's kubelet has reported since it started. */
  | { readonly name: 'nodes-ready'; readonly nodes: readonly HealthCheckHost[]; readonly restartsCni?: HookedCni }
  | {
      readonly name: 'system-pods-ready';
      readonly namespaces: readonly string[];
      /** Host names of unreachable nodes, whose pods are ignored. */
      readonly unreachableNodes?: readonly string[];
      /** If set, only the pods of these workloads (Deployments and the like) are checked. */
      readonly workloads?: readonly string[];
      /** On these hosts, a pod counts as Ready only if the containers that its status names still run. */
      readonly hosts?: readonly HealthCheckHost[];
      /** Lists only the pods of this Kubernetes node. */
      readonly node?: string;
      /** Ignores the pods on nodes that are not among `hosts`. */
      readonly onlyOnHosts?: true;
      readonly except?: readonly UnreadyPod[];
      /** In kube-system, only static pods and the workloads with these names are checked. */
      readonly only?: readonly string[] | undefined;
    }
  /** Every node has the latest pods of all DaemonSets in these namespaces. */
  | {
      readonly name: 'rolled-out';
      readonly namespaces: readonly string[];
      /** The names of DaemonSets to ignore. */
      readonly except?: readonly string[];
      /** In kube-system, only these DaemonSets are checked. */
      readonly only?: readonly string[] | undefined;
    }
  /** The workloads that were evicted from this Kubernetes node have as many Ready pods as before its drain. */
  | {
      readonly name: 'workloads-available';
      readonly node: string;
      /** Only workloads that also have pods on one of these nodes count. */
      readonly sharedWith?: readonly string[];
    }
  /** If all DNS pods are on one node, one of them is deleted, so that the scheduler may choose another node. */
  | { readonly name: 'dns-spread' }
  /** `barque status` reports only advisory findings. It waits for transient findings to clear, except on the `excused` hosts. */
  | { readonly name: 'cluster-healthy'; readonly excused: readonly string[] }
  /** All DNS pods are of the latest version of their Deployment, and available. */
  | { readonly name: 'dns-rolled-out' }
  /** No DNS pod is starting or terminating. */
  | { readonly name: 'dns-settled' }
  | { readonly name: 'single-vip'; readonly address: string; readonly hosts: readonly string[] }
  /** On each of these LVS directors, the virtual service forwards to all of these masters. */
  | {
      readonly name: 'lvs-pool';
      readonly service: { readonly address: string; readonly port: number };
      readonly hosts: readonly string[];
      readonly masters: readonly string[];
    }
  /** These API servers (URLs) are ready. */
  | { readonly name: 'api-servers-ready'; readonly servers: readonly string[] }
  /** These servers (URLs) on the loopback address answer at /healthz. Their certificates are self-signed. */
  | { readonly name: 'components-healthy'; readonly servers: readonly string[] }
  /** The kubelet at this URL reports these static pods as Ready. */
  | { readonly name: 'static-pods-ready'; readonly kubelet: string; readonly pods: readonly string[] }
  /**
   * This master has released the VIP. Keepalived's check script fails until the time in `deadlineFile`, which is set `seconds`
   * ahead. A `checkScript` of release 0.1 does not name that file, and fails while `marker` exists.
   */
  | {
      readonly name: 'vip-released';
      readonly deadlineFile: string;
      readonly seconds: number;
      readonly checkScript: string;
      readonly marker: string;
      readonly address: string;
    }
  /** These static pods of the Kubernetes node `node` have stopped on this host. */
  | {
      readonly name: 'static-pods-stopped';
      readonly node: string;
      readonly components: readonly string[];
      /** Containers that run longer than this are killed, before the kubelet would do that. */
      readonly graceSeconds?: number;
    }
  /** An earlier controller manager of this Kubernetes node does not hold the leader's lease. `server` is its API server's URL. */
  | { readonly name: 'stale-lease-released'; readonly node: string; readonly server: string }
  /** All etcd members have the same data. Restored data is told from the old by its raised revision. */
  | { readonly name: 'etcd-hashes-match'; readonly pki: EtcdClientPki; readonly minRevision?: string }
  /**
   * A temporary etcd member, started on this host with these options at port 22379 for the duration of the check, serves the
   * kube-system namespace with the expected uid.
   */
  | {
      readonly name: 'snapshot-restorable';
      /** The pod of a stacked member. Its etcd binary is used, because the host has none. */
      readonly pod?: string;
      readonly options: readonly string[];
      readonly pki: EtcdClientPki;
      readonly kubeSystem?: string;
      /** The temporary member exits after this time. */
      readonly seconds: number;
    }
  /** This master's etcd member is a follower. */
  | { readonly name: 'etcd-follower'; readonly pki: EtcdClientPki }
  /** Every certificate on these hosts is valid for as long as the spec says. */
  | { readonly name: 'certificate-validity'; readonly places: readonly CertificateLocation[] }
  /** In these namespaces, pods get the CA that is in this file on the master. */
  | { readonly name: 'ca-published'; readonly path: string; readonly namespaces: readonly string[] }
  /** A server presents exactly this certificate, the only one that the read-only `query` trusts. */
  | { readonly name: 'certificate-served'; readonly certificate: string; readonly query: readonly string[] }
  | {
      readonly name: 'pod-network';
      readonly nodes: readonly string[];
      readonly image: string;
      readonly dnsDomain: string;
      /** The UDP port, if pods of different nodes reach each other by VXLAN. */
      readonly vxlanPort?: number;
      /** Whether pods and a Service must also answer over IPv6. */
      readonly dualStack?: true;
    };

/**
 * A pod that was not Ready before the run. It is a pattern, because a drain replaces the pod under a new name; one matching pod
 * may be not Ready.
 */
export interface UnreadyPod {
  readonly namespace: string;
  /** The name prefix of its controller's pods. */
  readonly prefix: string;
  /** The node that it is bound to, for a DaemonSet or static pod. */
  readonly node?: string;
}

/** A host by its name in the spec, and the name of its Kubernetes node. */
export interface HealthCheckHost {
  readonly name: string;
  readonly hostname: string;
}

/** Reduces nodes to their names. */
export const healthCheckHosts = (nodes: readonly HealthCheckHost[]): HealthCheckHost[] =>
  nodes.map(({ name, hostname }) => ({ name, hostname }));

/** A file with a certificate on a host (by its name in the spec). */
export interface CertificateLocation {
  readonly host: string;
  readonly path: string;
  readonly as: 'pem' | 'kubeconfig';
  /** The expected validity in days; absent if any validity is accepted. */
  readonly days?: number;
}

/** The paths of etcdctl's TLS files on the host. */
export interface EtcdClientPki {
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
  /** For a member that another tool installed: its URL, and the command that runs etcdctl. */
  readonly endpoint?: string;
  readonly program?: readonly string[];
}

/** A CNI whose pod installs its configuration in a postStart hook, once the subnet file exists. */
export interface HookedCni {
  readonly namespace: string;
  /** The label selector of its pods. */
  readonly selector: string;
  readonly subnetFile: string;
  /** The path of the configuration. */
  readonly configuration: string;
}

const kubectl = `kubectl --kubeconfig ${layout.adminConf}`;
/** The etcdctl command line for manual use on a master. */
export const etcdctl = ({ ca, certificate, key }: EtcdClientPki): string =>
  `etcdctl --endpoints https://127.0.0.1:2379 ${commandLine(['--cacert', ca, '--cert', certificate, '--key', key])}`;

const releasedCheckNames: Readonly<Partial<Record<HealthCheck['name'], string>>> = {
  'vip-released': 'stands-aside',
  'etcd-follower': 'follows',
  'static-pods-stopped': 'ended',
  'certificate-served': 'serves',
  'etcd-hashes-match': 'etcd-agrees',
  'etcd-accepts-member': 'etcd-takes-member',
  'snapshot-restorable': 'snapshot-serves',
};

/** A check's name in journals, problems and `--json`, where it cannot change. */
export const releasedCheckName = ({ name }: HealthCheck): string => releasedCheckNames[name] ?? name;

/** The command that performs a health check manually, for the runbook. */
function manualCommand(healthCheck: HealthCheck): string {
  switch (healthCheck.name) {
    case 'etcd-quorum':
      return `${etcdctl(healthCheck.pki)} endpoint health --cluster`;
    case 'nodes-ready':
      return `${kubectl} get nodes -o wide`;
    case 'system-pods-ready':
    case 'static-pods-ready':
    case 'workloads-available':
      return `${kubectl} get pods --all-namespaces -o wide`;
    case 'dns-spread':
    case 'dns-rolled-out':
    case 'dns-settled':
      return `${kubectl} -n kube-system get pods -l k8s-app=kube-dns -o wide`;
    case 'rolled-out':
      return healthCheck.namespaces.map((namespace) => `${kubectl} -n ${quoted(namespace)} get daemonsets`).join('\n');
    case 'single-vip':
      return `ip -o addr show to ${quoted(`${healthCheck.address}/32`)}`;
    case 'lvs-pool':
      return `say ${quoted(`${healthCheck.hosts.join(', ')}: cat /proc/net/ip_vs`)}`;
    case 'api-servers-ready':
      return healthCheck.servers.map((server) => `${kubectl} --server ${quoted(server)} get --raw /readyz`).join('\n');
    case 'components-healthy':
      return healthCheck.servers.map((server) => `curl -k ${quoted(`${server}/healthz`)}`).join('\n');
    case 'vip-released':
      return `mkdir -p ${quoted(healthCheck.deadlineFile.slice(0, healthCheck.deadlineFile.lastIndexOf('/')))}\necho $(($(date +%s) + ${healthCheck.seconds})) >${quoted(healthCheck.deadlineFile)}\ntouch ${quoted(healthCheck.marker)}\nip -o addr show to ${quoted(`${healthCheck.address}/32`)}`;
    case 'static-pods-stopped':
      return healthCheck.components.map((one) => `crictl ps --quiet --name ${quoted(one)}`).join('\n');
    case 'stale-lease-released':
      return `${kubectl} -n kube-system get lease kube-controller-manager`;
    case 'etcd-hashes-match':
      return `${etcdctl(healthCheck.pki)} endpoint hashkv --cluster`;
    case 'etcd-disarmed':
      return `${etcdctl(healthCheck.pki)} alarm disarm`;
    case 'etcd-compacted':
    case 'etcd-follower':
      return `${etcdctl(healthCheck.pki)} endpoint status --cluster`;
    case 'certificate-served':
      return commandLine(healthCheck.query);
    default:
      return `say ${quoted(`barque verify: ${releasedCheckName(healthCheck)}`)}`;
  }
}

export const healthCheck: ResourceKind<HealthCheckResource> = {
  subject: (resource) => releasedCheckName(resource.check),
  label: { en: 'check', zh: '验证' },
  // the step's title says what is verified
  action: { en: () => 'runs a health check', zh: () => '验证可用' },
  isTest: true,
  chineseTerms: { check: '验证', 'not run yet': '本次运行尚未验证', passed: '通过' },
  shell: (resource) => manualCommand(resource.check),
};
