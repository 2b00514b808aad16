import { z } from 'zod';
import {
  applicationSchema,
  endpointSchema,
  hardeningSchema,
  networkSchema,
  registrySchema,
  runtimeSchema,
} from '../components/chosen.ts';
import { packages, time } from '../components/preparations.ts';
import { as } from '../model/format.ts';
import {
  address,
  addressOrName,
  arch,
  certificatePem,
  cidr,
  clusterName,
  dnsName,
  hostname,
  interfaceName,
  json,
  path,
  port,
  quota,
  secretName,
  semver,
  user,
} from '../model/scalars.ts';

/** How to log in. It has the *name* of a secret; the secret itself is in the vault or the secrets file. */
export const authentication = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('password'), secret: secretName }),
  z.strictObject({ kind: z.literal('key'), secret: secretName, passphrase: secretName.optional() }),
  z.strictObject({ kind: z.literal('agent') }),
  z.strictObject({ kind: z.literal('keyboard-interactive'), secret: secretName.optional() }),
]);
export type Authentication = z.infer<typeof authentication>;

/**
 * How the user becomes root: already root, with sudo (the password, if it asks for one, is sent to its input), or with `su -`, on
 * a terminal if there is one.
 */
export const become = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('none') }),
  z.strictObject({ kind: z.literal('sudo'), secret: secretName.optional() }),
  z.strictObject({ kind: z.literal('su'), secret: secretName }),
]);
export type Become = z.infer<typeof become>;

const hop = z.strictObject({ address, port: port.default(22), user, auth: authentication });

/**
 * A host through which the others are reached. Most forward connections, and the hosts are logged in to through it. With `login` it does that
 * itself: it takes the host and the account from the login name, and `auth` is for the bastion alone.
 */
export const bastion = hop.extend({
  /** `{bastion}` stands for the bastion's user, `{user}` and `{host}` for the account and the address of the host. */
  login: z
    .string(as('bastionLogin'))
    .regex(/^(?=.*\{host\})([\w.@/#%+=~-]|\{(host|user|bastion)\}){1,200}$/, as('bastionLogin'))
    .optional(),
  /** A host before it, which forwards connections to it. */
  via: hop.optional(),
});
export type Bastion = z.infer<typeof bastion>;

export const access = z.strictObject({
  user: user.default('root'),
  auth: authentication,
  become: become.default({ kind: 'none' }),
  bastion: bastion.optional(),
});
export type Access = z.infer<typeof access>;

/** Where the cluster keeps its data: one directory for everything, or a path for each kind. */
export const storage = z.strictObject({
  root: path.optional(),
  etcd: path.optional(),
  containerd: path.optional(),
  kubelet: path.optional(),
  logs: path.optional(),
});
export type Storage = z.infer<typeof storage>;

const labelName = '[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?';
/** The syntax of label and taint keys in Kubernetes: a name of up to 63 characters, optionally after a domain and `/`. */
const labelKey = z.string(as('labelKey')).regex(new RegExp(`^([a-z0-9][a-z0-9.-]{0,252}/)?${labelName}$`), as('labelKey'));
const labelValue = z.string(as('labelValue')).regex(new RegExp(`^(${labelName})?$`), as('labelValue'));

export const taint = z.strictObject({
  key: labelKey,
  value: labelValue.default(''),
  effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']),
});

export const role = z.enum(['master', 'worker']);
export type Role = z.infer<typeof role>;

export const nodeSpec = z.strictObject({
  /** The node's name in this spec, which events, problems and the journal use. */
  name: hostname,
  /** The SSH address. */
  address,
  port: port.default(22),
  /** The address inside the cluster, if it differs from `address` (another network card, NAT). */
  nodeAddress: address.optional(),
  /** The network card with `nodeAddress`; detected if it is not given. */
  interface: interfaceName.optional(),
  /** A host name to set. Without it the host keeps its own, which becomes its Kubernetes node name. */
  hostname: hostname.optional(),
  roles: z.array(role, as('list')).min(1, as('filledList')),
  labels: z.record(labelKey, labelValue, as('map')).default({}),
  taints: z.array(taint, as('list')).default([]),
  /** Replaces the spec's `access` for this node. */
  access: access.optional(),
  /** Merged over the spec's `storage` for this node. */
  storage: storage.optional(),
});
export type NodeSpec = z.infer<typeof nodeSpec>;

export const endpoint = endpointSchema;

const nodePorts = z
  .string(as('portRange'))
  .regex(/^\d{1,5}-\d{1,5}$/, { ...as('portRange'), abort: true })
  .refine((s) => {
    const [from = 0, to = 0] = s.split('-').map(Number);
    return from >= 1 && from < to && to <= 65535;
  }, as('portRange'));

/** The networks of pods and of services unless others are chosen: kubeadm's and flannel's own. */
export const defaultNetworks = { podSubnet: '10.244.0.0/16', serviceSubnet: '10.96.0.0/12' } as const;

export const network = z.strictObject({
  podSubnet: cidr.default(defaultNetworks.podSubnet),
  serviceSubnet: cidr.default(defaultNetworks.serviceSubnet),
  nodePorts: nodePorts.default('30000-32767'),
  dnsDomain: dnsName.default('cluster.local'),
  plugin: networkSchema,
});

/**
 * A registry for images that are not in the bundle: a registry on the masters with all images of the bundle, or the customer's
 * own. Nodes use it as a mirror for every registry that an image of the bundle is named after.
 */
export const registry = registrySchema;

/** Whole days, at most a century. */
const days = z.int(as('days')).min(1, as('days')).max(36_500, as('days'));

export const keyAlgorithm = z.enum(['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384']);
export type KeyAlgorithm = z.infer<typeof keyAlgorithm>;

export const certificates = z.strictObject({
  /** For every key of the cluster, whether Barque or kubeadm on the nodes makes it. */
  algorithm: keyAlgorithm.default('rsa-2048'),
  /** In days from when a certificate is made. No leaf certificate is valid longer than its CA. */
  validity: z.strictObject({ authorities: days.default(3650), leaves: days.default(365) }).prefault({}),
  /** Whether the masters renew their own certificates, one after the other, when a third of the time is left. */
  autoRenew: z.boolean().optional(),
  /** The company's CA, which signs the cluster's CAs. Its key is needed once, when they are made. */
  parent: z
    .strictObject({
      /** The certificate of the company's CA, PEM, optionally followed by those above it. */
      certificate: certificatePem,
      /** The name of the secret with its private key, PEM. */
      secret: secretName,
      /** The name of the secret with the passphrase of an encrypted key. */
      passphrase: secretName.optional(),
    })
    .optional(),
});
export type CertificatesSpec = z.infer<typeof certificates>;

/** Snapshots of etcd that the masters make by themselves, in turns. They stay on the master that made them, readable by root only. */
export const backup = z.strictObject({
  /** From one snapshot to the next; counted from midnight UTC. */
  interval: z.enum(['1h', '2h', '3h', '4h', '6h', '8h', '12h', '24h']).default('6h'),
  /** How many snapshots each master keeps; older ones are deleted. */
  retention: z.int(as('count')).min(1, as('count')).max(1000, as('count')).default(14),
});
export type BackupSpec = z.infer<typeof backup>;

const merge = z.record(z.string(), json, as('map')).default({});

export const clusterSpec = z.strictObject({
  apiVersion: z.literal('barque/v1'),
  kind: z.literal('Cluster'),
  name: clusterName.default('kubernetes'),
  kubernetes: z.strictObject({ version: semver }),
  arch: arch.default('amd64'),
  etcd: z
    .strictObject({
      topology: z.enum(['external', 'stacked']).default('external'),
      /** Additional names and addresses in the members' certificates. */
      extraSans: z.array(addressOrName, as('list')).default([]),
      /**
       * The file names of an external etcd. `classic`: /etc/kubernetes/pki/etcd/ca.pem, server.pem, server-key.pem and so on, and
       * /etc/etcd.env with PEER_NAME and PRIVATE_IP, for sites with programs that expect them; `kubeadm reset` deletes them.
       */
      files: z.enum(['standard', 'classic']).default('standard'),
      /** The size at which a member's database takes no more writes. Without it a new cluster gets 8Gi, and an existing one keeps its own. */
      quota: quota.optional(),
    })
    .prefault({}),
  endpoint,
  network: network.prefault({}),
  access,
  nodes: z.array(nodeSpec, as('list')).min(1, as('filledList')),
  storage: storage.default({}),
  time: time.schema,
  registry: registry.optional(),
  /** The container runtime; the usual one by default. */
  runtime: runtimeSchema.optional(),
  packages: packages.schema,
  /** How much is taken away that an attacker could use. Without it a new cluster gets `standard`, and an existing one stays as it is. */
  hardening: hardeningSchema.optional(),
  apiServer: z.strictObject({ extraSans: z.array(addressOrName, as('list')).default([]) }).prefault({}),
  certificates: certificates.prefault({}),
  backup: backup.optional(),
  /**
   * What the cluster gets from the bundle once it stands, in this order: manifests and Helm charts. One that is no longer listed stays in the
   * cluster.
   */
  applications: z.array(applicationSchema, as('list')).default([]),
  /**
   * How files get to the hosts: from the operator's machine to each, or once over the operator's line and then from node to node.
   * `auto` transfers from node to node if that saves at least half a minute at the measured speed of the line.
   */
  distribution: z.enum(['auto', 'chain', 'direct']).default('auto'),
  /**
   * What is done with firewalls that run on the hosts. `manage`: they let the cluster's traffic through, and nothing else is changed in
   * them. `leave`: whoever looks after them does that; `barque ports` lists what is needed.
   */
  firewall: z.enum(['manage', 'leave']).default('manage'),
  /** `keep`: SELinux stays as it is, and Barque's files get the labels of the host's policy. `permissive`: it stops enforcing. */
  selinux: z.enum(['keep', 'permissive']).default('keep'),
  /** What is done with a new host that has the machine-id of another node. `renew`: it gets one of its own. */
  clones: z.enum(['refuse', 'renew']).default('refuse'),
  /** Whether root on every node may log in to every other node by SSH without a password, for manual administration. */
  mutualTrust: z.boolean().default(false),
  /** The site's own settings, merged last into the files that Barque writes. */
  merge: z
    .strictObject({
      containerd: merge,
      kubeadm: z.strictObject({ init: merge, cluster: merge, join: merge, kubelet: merge, kubeProxy: merge }).prefault({}),
    })
    .prefault({}),
});
/** What the operator wants. It never contains secrets, only their names. */
export type ClusterSpec = z.infer<typeof clusterSpec>;
