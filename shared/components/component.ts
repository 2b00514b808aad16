import type { z } from 'zod';
import type { BundleManifest } from '../model/bundle.ts';
import type { InventoryHost } from '../model/inventory.ts';
import type { JsonObject } from '../model/merge.ts';
import type { Arch } from '../model/scalars.ts';
import type { StepDraft } from '../plan/step-draft.ts';
import type { StepKind, LocalizedText } from '../plan/step-kind.ts';

/** The texts for a setting in the wizard. Its type, its choices and its default are in the schema. */
export interface FieldLabels {
  readonly label: LocalizedText;
  readonly hint?: LocalizedText;
  /** The texts for its choices. */
  readonly choices?: Readonly<Record<string, LocalizedText>>;
  /** Whether it is among the advanced settings, which most users leave unchanged. */
  readonly advanced?: true;
}

/** A part of the cluster that the spec selects, such as a CNI or an endpoint. Everything about it is in its folder. */
export interface Component<Id extends string = string, Schema extends z.ZodObject = z.ZodObject> {
  /** Its name in the spec: the literal in the schema's `kind`. */
  readonly id: Id;
  /** Its settings in the spec. */
  readonly schema: Schema;
  /** Whether it is the default. */
  readonly isDefault?: true;
  /** Its name in the wizard. */
  readonly name: LocalizedText;
  /** The texts for its settings, by the names in the schema and in the order of the screen. */
  readonly fields: Readonly<Record<string, FieldLabels>>;
  /** The images that it runs: an endpoint's on the hosts in its `runsOn`, all others on every node. */
  readonly images: readonly ComponentImage[];
  /** The kinds of its steps. */
  readonly steps: readonly StepKind[];
}

/** A component's upstream manifest, which is downloaded into a bundle together with the images that it names. */
export interface PublishedFile {
  /** The last segment of this URL is the file's name in the bundle. Barque's version catalogue has the file's digest. */
  readonly url: string;
  /** SPDX identifier. */
  readonly licence: string;
}

/** A component whose ports, binaries and steps depend on its settings. */
export type Choice<Part, Id extends string, Schema extends z.ZodObject> = Component<Id, Schema> & {
  readonly resolve: (settings: z.output<Schema>) => Part;
};

/** An image that a component runs. */
export interface ComponentImage {
  /** The name without a tag. */
  readonly repository: string;
  /** The tag of the published image, and its licence (SPDX identifier). Absent if the image is built with the bundle. */
  readonly published?: { readonly tag: string; readonly licence: string };
}

/** A port that a component listens on. */
export interface Port {
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
  /** The program that listens there. */
  readonly component: string;
  /** Whether nodes of a dual-stack cluster also connect to it over IPv6. */
  readonly dualStack?: true;
  /** Absent where only its own host connects to it. */
  readonly clients?: Clients;
}

/** The remote clients of a port, and their purpose. Firewalls are opened for them. */
export interface Clients {
  /** The senders. `pods` means local pods only: pod traffic to other hosts has its node's source address. */
  readonly who: readonly ('masters' | 'etcd' | 'nodes' | 'pods' | 'anybody')[];
  /** The purpose of the traffic. */
  readonly why: LocalizedText;
}

/** The part of a node that components may use. */
export interface ComponentNode {
  readonly name: string;
  readonly hostname: string;
  readonly nodeAddress: string;
  /** The NIC with the node's address, and the prefix length of its network. */
  readonly nic: { readonly name: string; readonly mtu?: number } | undefined;
  readonly prefix: number;
  readonly master: boolean;
  /** The directory for its data. */
  readonly storage: { readonly containerd: string };
  /** `present`: files that exist on the host, among those that were probed for. */
  readonly facts: Pick<InventoryHost, 'arch' | 'os' | 'kernel'> & { readonly present?: readonly string[] };
}

/** The input of a component's planner: the nodes, the bundle, and the common settings of the cluster. */
export interface ComponentContext<Node extends ComponentNode = ComponentNode> {
  readonly nodes: readonly Node[];
  readonly masters: readonly Node[];
  /** The nodes that are not masters. */
  readonly workers: readonly Node[];
  /** The first master of a new cluster; in an existing cluster, a master that answers. */
  readonly first: Node;
  /**
   * The VRRP peers of a master: all masters, including those that are powered off or were removed while off. A master that boots
   * again and hears no peer would take the VIP from its holder.
   */
  readonly peers: readonly Peer[];
  /** Whether VRRP adverts from other hosts are ignored. */
  readonly peersOnly: boolean;
  readonly bundle: BundleManifest;
  /** The architecture of `first`, to look up image names. Files for a node use `archOf(node)`. */
  readonly arch: Arch;
  readonly endpoint: { readonly address: string; readonly port: number };
  readonly podSubnet: string;
  /** The IPv6 pod CIDR of a dual-stack cluster. */
  readonly podSubnetV6?: string | undefined;
  /** The path of the self-signed cluster CA on the masters. With a parent CA, `ca.crt` is not self-signed. */
  readonly trustAnchor: string;
  /** The spec's overrides for generated configuration files, merged in last. */
  readonly merge: { readonly containerd: JsonObject };
}

/** A current or former master, as a VRRP peer or a load balancer backend. */
export interface Peer extends Pick<ComponentNode, 'nodeAddress'> {
  /** Whether it was removed from the cluster. */
  readonly gone?: true;
}

/** Plans the steps of a component. */
export type StepPlanner = <Node extends ComponentNode>(context: ComponentContext<Node>) => StepDraft<Node>[];
