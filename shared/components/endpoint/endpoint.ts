import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { port } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';
import type { HealthCheck } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { LocalizedText } from '../../plan/step-kind.ts';
import type { Choice, ComponentNode, FieldLabels, Peer, ComponentContext, StepPlanner, Port } from '../component.ts';
import type { ExtraHosts } from './extra-hosts.ts';

/** The VIP and port of endpoint hosts (dedicated load balancers that are not nodes). */
export interface VirtualService {
  readonly address: string;
  readonly port: number;
  readonly virtualRouterId: number;
}

/** A static pod that serves the control plane endpoint, such as Keepalived. */
export interface EndpointPod {
  readonly name: string;
  /** The nodes that run it. */
  readonly on: 'masters' | 'workers';
  /** The files that it reads besides its manifest. */
  readonly files: readonly string[];
  /** A master takes the VIP only while this pod runs. */
  readonly holdsVip?: true;
  /** This pod forwards VIP traffic to the other masters while the local API server is down. */
  readonly forwards?: true;
}

/** An endpoint's addresses, pods and steps, computed from its settings. */
export interface EndpointPart {
  /** The VIP, which one master holds at a time; absent if the masters do not hold it. */
  readonly vip?: string;
  /** The endpoint's DNS name, if any. It is in the nodes' /etc/hosts and in the API server's certificate. */
  readonly name?: string;
  /** The lines for the nodes' /etc/hosts that resolve the endpoint's name. */
  readonly hosts?: (masters: readonly Peer[]) => readonly string[];
  /** Whether the endpoint is reachable only from the nodes; other clients use a master's address. */
  readonly isNodeLocal?: true;
  /** The address of the external load balancer, which needs every master as a backend. */
  readonly balancer?: string;
  /** Present if dedicated load balancers (`extraHosts`) hold the VIP. */
  readonly virtualService?: VirtualService;
  /** The port that every API server listens on. */
  readonly apiPort: number;
  /** The ports that the endpoint needs on the workers. */
  readonly workerPorts?: readonly Port[];
  /** Whether the masters elect the holder of the VIP by VRRP. */
  readonly vrrp?: true;
  /** The kube-apiserver flags that the endpoint needs. */
  readonly apiServerFlags?: Readonly<Record<string, string>>;
  readonly pods?: readonly EndpointPod[];
  readonly steps: StepPlanner;
  /**
   * The resources with a master's list of peers. Existing masters get them when masters are added or removed. A joining master
   * runs its own step only after that: if the others did not know it, it would take the VIP from its holder. While the VIP is being
   * changed, its holder also has `additionalVip`.
   */
  readonly peers?: (
    context: Pick<ComponentContext, 'peers' | 'peersOnly'> & { readonly additionalVip?: string },
    node: ComponentNode,
  ) => readonly Resource[];
  /** The resources with a master's list of load balancer backends; absent if it only uses its own API server. */
  readonly backendResources?: (masters: readonly Peer[], node: ComponentNode) => readonly Resource[];
  /** The health check that makes a master release the VIP for a while, and the resources that make it eligible again. */
  readonly vipRelease?: { readonly healthCheck: HealthCheck; readonly undo: readonly Resource[] };
}

/**
 * Defines an endpoint: how the Kubernetes API is reached after a master is lost. Its settings have at least an `address` and a
 * `port`.
 */
export const endpoint = <const Id extends string, Schema extends z.ZodObject>(
  definition: Choice<EndpointPart, Id, Schema> & {
    /** When to choose it, and what it needs, in a line. */
    readonly summary: LocalizedText;
    /** The hint for the address field. */
    readonly addressHint: LocalizedText;
    /** The resources that remove the endpoint from a host before the kubelet has run there. */
    readonly cleanupResources: readonly Resource[];
    /** The hosts that run the endpoint's images, if not the masters. */
    readonly runsOn?: 'workers' | 'extra-hosts';
    /** The endpoint's dedicated load balancers, which are not nodes. */
    readonly extraHosts?: ExtraHosts;
    /** The endpoint's entries in a node's directories `layout.config` and `layout.run`, which a reset deletes. */
    readonly ownedNames?: { readonly config: readonly string[]; readonly run?: readonly string[] };
    /**
     * The file in which a master records the configuration that is in use, so that `peers` can be updated without a restart.
     * Masters that were deployed by an earlier Barque have no such file; there the endpoint is restarted.
     */
    readonly revisionFile?: string;
    /** The name of the endpoint's static pod on the masters. */
    readonly pod?: string;
  },
) => definition;

/** The setting `port` of every endpoint. */
export const portSetting = setting(port.default(6443), {
  about: {
    en: 'the API endpoint’s port. The API servers listen on the same port; with an `external` endpoint, they listen on 6443',
    zh: 'API 地址的端口。API server 使用相同的端口，但 `external` 时固定为 6443',
  },
});

export const routerIdSetting = setting(
  z.int(withFormat('routerId')).min(1, withFormat('routerId')).max(255, withFormat('routerId')).default(51),
  {
    about: {
      en: 'the VRRP router ID; it must be unique in the subnet',
      zh: 'VRRP 组号，所在网络中不能有其他设备使用',
    },
  },
);

export const routerIdField: FieldLabels = {
  label: { en: 'Virtual router ID', zh: '虚拟路由器 ID' },
  hint: {
    en: 'The VRID (1 to 255) of the VIP’s VRRP group. Change it if another Keepalived or a router in this subnet uses the same ID.',
    zh: '即 VRID（1 到 255），持有虚拟 IP 的主机以此相互识别。同一网段中其他 Keepalived 或路由器已使用该值时，请更改。',
  },
  advanced: true,
};
