import type { EtcdMemberName } from '../../model/etcd-member.ts';
import { layout } from '../../model/layout.ts';
import { commandLine, quoted } from '../../model/text/shell-words.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A health check of the whole cluster, read-only but for `pod-network`, which runs pods and removes them, and for `stands-aside`,
 * `follows`, `dns-spread`, `etcd-compacted` and `etcd-disarmed`, which establish what they check: it holds while a step is at work, and is nothing that should stand.
 */
export interface HealthCheckResource {
  readonly kind: 'proof';
  readonly proof: HealthCheck;
  readonly timeoutSeconds: number;
  /** It is not waited for while the etcd member that this reaches reports NOSPACE. */
  readonly unlessNospace?: EtcdClientPki;
}

export type HealthCheck =
  | { readonly name: 'etcd-quorum'; readonly members: number; readonly pki: EtcdClientPki; readonly despiteNospace?: true }
  /** Every member has discarded the revisions before the present one. */
  | { readonly name: 'etcd-compacted'; readonly pki: EtcdClientPki; readonly onlyIfNospace?: true }
  /** etcd has no alarm. NOSPACE is disarmed if every database fits the quota, in bytes, or if that is unknown. */
  | { readonly name: 'etcd-disarmed'; readonly pki: EtcdClientPki; readonly quota?: number }
  /** Nothing keeps etcd from taking this member: every one that votes is there, and no other is joining. Asked on the master `asked`. */
  | {
      readonly name: 'etcd-takes-member';
      readonly asked: string;
      readonly member: EtcdMemberName;
      readonly pki: EtcdClientPki;
    }
  /** These nodes are Ready, and each one's kubelet has reported since it started. */
  | { readonly name: 'nodes-ready'; readonly nodes: readonly HealthCheckHost[] }
  | {
      readonly name: 'system-pods-ready';
      readonly namespaces: readonly string[];
      /** Host names of nodes that are unreachable: nothing is expected of their pods. */
      readonly away?: readonly string[];
      /** The names of Deployments and the like: nothing is expected of other pods. */
      readonly of?: readonly string[];
      /** On these hosts, a pod counts as Ready only if the containers that its status names still run. */
      readonly hosts?: readonly HealthCheckHost[];
      readonly except?: readonly UnreadyPod[];
      /** In kube-system, nothing is expected but of static pods and of the workloads with these names. */
      readonly only?: readonly string[] | undefined;
    }
  /** Every node has the latest pods of all DaemonSets in these namespaces. */
  | {
      readonly name: 'rolled-out';
      readonly namespaces: readonly string[];
      /** The names of DaemonSets of which nothing is expected. */
      readonly except?: readonly string[];
      /** In kube-system, nothing is expected of other DaemonSets. */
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
  /** The health check of `barque status` finds nothing but advice. What may pass is waited for, except on these hosts. */
  | { readonly name: 'cluster-healthy'; readonly excused: readonly string[] }
  /** All DNS pods are of the latest version of their Deployment, and available. */
  | { readonly name: 'dns-rolled-out' }
  /** No DNS pod is still starting or ending. */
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
  /**
   * This master does not hold the endpoint's address. Keepalived's check fails until the time that the file `until` has, which is that in
   * `seconds`; that of a cluster made by an earlier Barque while the file `marker` is there.
   */
  | {
      readonly name: 'stands-aside';
      readonly until: string;
      readonly seconds: number;
      readonly marker: string;
      readonly address: string;
    }
  /** These static pods, of the Kubernetes node `node`, run no more on this host. */
  | { readonly name: 'ended'; readonly node: string; readonly components: readonly string[] }
  /** Every member of etcd has the same data. */
  | { readonly name: 'etcd-agrees'; readonly pki: EtcdClientPki }
  /**
   * A member of etcd of its own, started with these options on this host at port 22379 for as long as the health check takes, has the namespace
   * kube-system with that uid.
   */
  | {
      readonly name: 'snapshot-serves';
      /** The pod of a stacked member. Its program is used, because the host has none. */
      readonly pod?: string;
      readonly options: readonly string[];
      readonly pki: EtcdClientPki;
      readonly kubeSystem?: string;
      /** After this time the temporary member ends by itself. */
      readonly seconds: number;
    }
  /** This master's member of etcd does not lead. */
  | { readonly name: 'follows'; readonly pki: EtcdClientPki }
  /** Every certificate on these hosts is valid for as long as the spec says. */
  | { readonly name: 'certificate-validity'; readonly places: readonly CertificatePlace[] }
  /** A server identifies itself with exactly this certificate, the only one that the read-only `query` trusts. */
  | { readonly name: 'serves'; readonly certificate: string; readonly query: readonly string[] }
  | {
      readonly name: 'pod-network';
      readonly nodes: readonly string[];
      readonly image: string;
      readonly dnsDomain: string;
      /** The UDP port, if pods of different nodes reach each other by VXLAN. */
      readonly vxlanPort?: number;
    };

/** A pod that was not Ready before the run. One pod that fits need not be Ready: a drain gives it another name. */
export interface UnreadyPod {
  readonly namespace: string;
  /** What the names of its controller's pods begin with. */
  readonly prefix: string;
  /** The node that it is bound to, if it is of a DaemonSet or static. */
  readonly node?: string;
}

/** A host by its name in the spec, and the name of its Kubernetes node. */
export interface HealthCheckHost {
  readonly name: string;
  readonly hostname: string;
}

/** Only the names of these nodes. */
export const healthCheckHosts = (nodes: readonly HealthCheckHost[]): HealthCheckHost[] =>
  nodes.map(({ name, hostname }) => ({ name, hostname }));

/** A file with a certificate on a host (by its name in the spec). */
export interface CertificatePlace {
  readonly host: string;
  readonly path: string;
  readonly as: 'pem' | 'kubeconfig';
  /** For how many days it should be valid; absent where any validity is right. */
  readonly days?: number;
}

/** Paths on the host of what etcdctl needs to speak to etcd. */
export interface EtcdClientPki {
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
}

const kubectl = `kubectl --kubeconfig ${layout.adminConf}`;
/** etcdctl as a person types it on a master. */
export const etcdctl = ({ ca, certificate, key }: EtcdClientPki): string =>
  `etcdctl --endpoints https://127.0.0.1:2379 ${commandLine(['--cacert', ca, '--cert', certificate, '--key', key])}`;

/** Health checks change nothing: what a person looks at. */
function lookAt(healthCheck: HealthCheck): string {
  switch (healthCheck.name) {
    case 'etcd-quorum':
      return `${etcdctl(healthCheck.pki)} endpoint health --cluster`;
    case 'nodes-ready':
      return `${kubectl} get nodes -o wide`;
    case 'system-pods-ready':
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
    case 'stands-aside':
      return `mkdir -p ${quoted(healthCheck.until.slice(0, healthCheck.until.lastIndexOf('/')))}\necho $(($(date +%s) + ${healthCheck.seconds})) >${quoted(healthCheck.until)}\ntouch ${quoted(healthCheck.marker)}\nip -o addr show to ${quoted(`${healthCheck.address}/32`)}`;
    case 'ended':
      return healthCheck.components.map((one) => `crictl ps --quiet --name ${quoted(one)}`).join('\n');
    case 'etcd-agrees':
      return `${etcdctl(healthCheck.pki)} endpoint hashkv --cluster`;
    case 'etcd-disarmed':
      return `${etcdctl(healthCheck.pki)} alarm disarm`;
    case 'etcd-compacted':
    case 'follows':
      return `${etcdctl(healthCheck.pki)} endpoint status --cluster`;
    case 'serves':
      return commandLine(healthCheck.query);
    default:
      return `say ${quoted(`barque verify: ${healthCheck.name}`)}`;
  }
}

export const healthCheck: ResourceKind<HealthCheckResource> = {
  about: (resource) => resource.proof.name,
  words: { en: 'proof', zh: '验证' },
  // the step's title says what is proven
  does: { en: () => 'proves that it works', zh: () => '验证可用' },
  isTest: true,
  chinese: { proof: '验证', 'not proven in this run': '本次运行尚未验证', proven: '通过' },
  shell: (resource) => lookAt(resource.proof),
};
