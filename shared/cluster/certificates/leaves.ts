import { endpointNames, resolveRegistry } from '../../components/chosen.ts';
import ipaddr from 'ipaddr.js';
import { pkiNames, type PairNames } from '../../model/pki-names.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { apiPort, endpointUrl, type NamedNode } from '../../spec/resolve.ts';
import { apiServiceAddress } from '../../spec/service-addresses.ts';
import { isObject } from '../../model/merge.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import { etcdFilesOn } from '../../spec/etcd-files.ts';
import { leafGroups, type LeafGroup } from './leaf-groups.ts';
import { isControlPlane } from '../../spec/roles.ts';

// Sources: https://kubernetes.io/docs/setup/best-practices/certificates/ and kubeadm's cmd/kubeadm/app/phases/certs/certlist.go.

export { leafGroups, type LeafGroup };

export type Signer = 'kubernetes' | 'etcd' | 'front-proxy';

/** The subject and purpose of a leaf certificate. The engine decides how long it is valid. */
export interface LeafIdentity {
  readonly commonName: string;
  readonly organizations: readonly string[];
  readonly sans: { readonly dns: readonly string[]; readonly ip: readonly string[] };
  readonly purposes: readonly ['server' | 'client', ...('server' | 'client')[]];
  /** Set if it is valid for as long as its CA, instead of `validity.leaves`. */
  readonly expiresWithCa?: true;
}

/**
 * How a leaf certificate is stored on its node: as two files, as one file with both, or inside a kubeconfig for the given server.
 */
export type LeafStorage =
  | { readonly as: 'pair'; readonly certificate: string; readonly key: string }
  | { readonly as: 'bundle'; readonly path: string }
  | { readonly as: 'kubeconfig'; readonly path: string; readonly server: string };

/** One leaf certificate of a cluster. */
export interface Leaf {
  readonly group: LeafGroup;
  readonly names: PairNames;
  readonly signer: Signer;
  readonly identity: LeafIdentity;
  /** The node (by its name in the spec) and the location on it; undefined for the user's admin client certificate. */
  readonly on: { readonly host: string; readonly storage: LeafStorage } | undefined;
}

/** What the leaf certificates of a cluster are derived from. */
export interface LeafCluster {
  readonly spec: ClusterSpec;
  readonly nodes: readonly NamedNode[];
}

/** The kubelet's client certificate: a link to the latest one, with a name that the kubelet chose. */
export const kubeletClientCertPath = ({ kubeletPki }: HostLayout): string => `${kubeletPki}/kubelet-client-current.pem`;

/** Every certificate of a cluster except CAs: the control plane's, then the kubelets', then the user's admin certificate. */
export function listLeafCertificates(cluster: LeafCluster): Leaf[] {
  return [
    ...cluster.nodes
      .filter(isControlPlane)
      .flatMap((node) => [
        ...etcdLeaves(cluster, node),
        ...(node.master
          ? [...apiServerLeaves(cluster, node), ...kubeconfigs(cluster, node), ...registryLeaves(cluster, node)]
          : []),
      ]),
    ...cluster.nodes.flatMap((node) => kubeletLeaves(cluster, node)),
    {
      group: 'kubeconfigs',
      names: pkiNames.admin,
      signer: 'kubernetes',
      identity: adminIdentity,
      on: undefined,
    },
  ];
}

/** Whether the masters renew a certificate automatically. They never renew the kubelets' or the user's. */
export const isAutoRenewed = ({ certificates }: ClusterSpec, { on, group }: Pick<Leaf, 'on' | 'group'>): boolean =>
  certificates.autoRenew === true && on !== undefined && group !== 'kubelet';

/** Whether Barque issues the kubelets' serving certificates. In a cluster of its first release they are self-signed. */
export const issuesKubeletCertificates = ({ hardening, certificates }: ClusterSpec): boolean =>
  hardening !== undefined || certificates.autoRenew === true;

/** A leaf certificate that is stored beside its key. */
export type KeyPairLeaf = Leaf & {
  readonly on: { readonly host: string; readonly storage: Extract<LeafStorage, { as: 'pair' }> };
};

/** A leaf certificate on a node. */
type LeafOnNode = Leaf & { readonly on: NonNullable<Leaf['on']> };

/**
 * The certificates that kubeadm would generate in a master's PKI directory if they were missing. Excludes those of an external
 * etcd.
 */
export const listKubeadmLeaves = (cluster: LeafCluster): KeyPairLeaf[] =>
  listLeafCertificates(cluster).flatMap((leaf): KeyPairLeaf[] => {
    const { on, group } = leaf;
    const isKubeadmManaged =
      group === 'etcd' ? cluster.spec.etcd.topology === 'stacked' : group === 'apiserver' || group === 'front-proxy';
    return isKubeadmManaged && on?.storage.as === 'pair' ? [{ ...leaf, on: { host: on.host, storage: on.storage } }] : [];
  });

/** The certificates that an apply installs once and that are then changed only by a renewal: kubeadm's and the registry's. */
export const listPreinstalledLeaves = (cluster: LeafCluster): KeyPairLeaf[] => [
  ...listKubeadmLeaves(cluster),
  ...cluster.nodes.filter((node) => node.master).flatMap((node) => registryLeaves(cluster, node)),
];

/**
 * The certificates that kubeadm (kubeconfigs) and the kubelet (serving certificate) generate unless they exist on the node.
 * Generated ones are valid for 365 days, which only kubeadm 1.31 and later can change. So Barque issues them if the spec has
 * another validity period; otherwise the list is empty.
 */
export const listCustomValidityLeaves = (cluster: LeafCluster): LeafOnNode[] =>
  cluster.spec.certificates.validity.leaves === 365
    ? []
    : listLeafCertificates(cluster).flatMap(({ on, ...leaf }): LeafOnNode[] =>
        on !== undefined && (leaf.group === 'kubeconfigs' || (leaf.group === 'kubelet' && on.storage.as === 'pair'))
          ? [{ ...leaf, on }]
          : [],
      );

const distinct = (values: readonly string[]): string[] => [...new Set(values)].sort();
/** `ipaddr.isValid` also takes a host name such as 101 for an address, as inet_aton does. */
const isAddress = (name: string): boolean =>
  /^[\d.]+$/.test(name) ? ipaddr.IPv4.isValidFourPartDecimal(name) : ipaddr.IPv6.isValid(name);
const splitSans = (all: readonly string[]): LeafIdentity['sans'] => ({
  dns: distinct(all.filter((name) => !isAddress(name))),
  ip: distinct(all.filter(isAddress)),
});
const client = (commonName: string, ...organizations: string[]): LeafIdentity => ({
  commonName,
  organizations,
  sans: { dns: [], ip: [] },
  purposes: ['client'],
});
const pair = (path: string): LeafStorage => ({ as: 'pair', certificate: `${path}.crt`, key: `${path}.key` });

/**
 * The group of kubeadm's administrators: its own group from 1.29 on, before that system:masters, which bypasses authorization.
 */
const adminGroup = ({ kubernetes }: ClusterSpec): string =>
  Number(kubernetes.version.split('.')[1]) >= 29 ? 'kubeadm:cluster-admins' : 'system:masters';

function etcdLeaves({ spec }: LeafCluster, { name, hostname, nodeAddress, layout, etcd }: NamedNode): Leaf[] {
  const external = spec.etcd.topology === 'external';
  const member: LeafIdentity = {
    commonName: hostname,
    organizations: [],
    sans: splitSans([hostname, 'localhost', nodeAddress, '127.0.0.1', ...(external ? [] : ['::1']), ...spec.etcd.extraSans]),
    purposes: ['server', 'client'],
  };
  const leaf = (names: PairNames, identity: LeafIdentity, storage: LeafStorage): Leaf => ({
    group: 'etcd',
    names,
    signer: 'etcd',
    identity,
    on: { host: name, storage },
  });
  const apiServer = client('kube-apiserver-etcd-client');
  if (external) {
    const { server, peer, client: clientFiles } = etcdFilesOn(spec, layout);
    return [
      ...(etcd
        ? [
            leaf(pkiNames.etcdServer(name), member, { as: 'pair', ...server }),
            leaf(pkiNames.etcdPeer(name), member, { as: 'pair', ...peer }),
          ]
        : []),
      leaf(pkiNames.etcdClient, apiServer, { as: 'pair', ...clientFiles }),
    ];
  }
  const directory = `${layout.kubernetesPki}/etcd`;
  return [
    leaf(pkiNames.etcdServer(name), member, pair(`${directory}/server`)),
    leaf(pkiNames.etcdPeer(name), member, pair(`${directory}/peer`)),
    leaf(pkiNames.etcdHealthcheck(name), client('kube-etcd-healthcheck-client'), pair(`${directory}/healthcheck-client`)),
    leaf(pkiNames.apiServerEtcdClient(name), apiServer, pair(`${layout.kubernetesPki}/apiserver-etcd-client`)),
  ];
}

function apiServerLeaves(cluster: LeafCluster, node: NamedNode): Leaf[] {
  const { spec } = cluster;
  const leaf = (group: LeafGroup, names: PairNames, signer: Signer, identity: LeafIdentity, file: string): Leaf => ({
    group,
    names,
    signer,
    identity,
    on: { host: node.name, storage: pair(`${node.layout.kubernetesPki}/${file}`) },
  });
  const server: LeafIdentity = {
    commonName: 'kube-apiserver',
    organizations: [],
    sans: apiServerSans(cluster, node),
    purposes: ['server'],
  };
  const kubeletClient = client('kube-apiserver-kubelet-client', adminGroup(spec));
  return [
    leaf('apiserver', pkiNames.apiServer(node.name), 'kubernetes', server, 'apiserver'),
    leaf('apiserver', pkiNames.apiServerKubeletClient(node.name), 'kubernetes', kubeletClient, 'apiserver-kubelet-client'),
    leaf('front-proxy', pkiNames.frontProxyClient(node.name), 'front-proxy', client('front-proxy-client'), 'front-proxy-client'),
  ];
}

function kubeconfigs({ spec }: LeafCluster, node: NamedNode): Leaf[] {
  const local = `https://${node.nodeAddress}:${apiPort(spec)}`;
  const leaf = (names: PairNames, identity: LeafIdentity, path: string, server: string): Leaf => ({
    group: 'kubeconfigs',
    names,
    signer: 'kubernetes',
    identity,
    on: { host: node.name, storage: { as: 'kubeconfig', path, server } },
  });
  return [
    leaf(
      pkiNames.controllerManager(node.name),
      client('system:kube-controller-manager'),
      node.layout.controllerManagerConf,
      local,
    ),
    leaf(pkiNames.scheduler(node.name), client('system:kube-scheduler'), node.layout.schedulerConf, local),
    leaf(pkiNames.masterAdmin(node.name), client('kubernetes-admin', adminGroup(spec)), node.layout.adminConf, endpointUrl(spec)),
  ];
}

/** The serving certificate of the image registry on a master, valid for the master's and the API endpoint's names. */
function registryLeaves({ spec }: LeafCluster, { name, hostname, nodeAddress, master }: NamedNode): KeyPairLeaf[] {
  const { tls } = resolveRegistry(spec.registry);
  if (tls === undefined || !master) return [];
  const { endpoint } = spec;
  const sans = splitSans([hostname, nodeAddress, 'localhost', '127.0.0.1', endpoint.address, ...endpointNames(endpoint)]);
  return [
    {
      group: 'registry',
      names: pkiNames.registry(name),
      signer: 'kubernetes',
      identity: { commonName: 'registry', organizations: [], sans, purposes: ['server'] },
      on: { host: name, storage: { as: 'pair', certificate: tls.certificate, key: tls.key } },
    },
  ];
}

const kubeletLeaves = ({ spec }: LeafCluster, { name, hostname, nodeAddress, layout }: NamedNode): Leaf[] => {
  const user = `system:node:${hostname}`;
  const serving = {
    ...client(user, 'system:nodes'),
    purposes: ['server'] as const,
    sans: { dns: [hostname], ip: [nodeAddress] },
    // nothing on a node can renew it (docs/decisions/renewal-on-the-masters.md)
    ...(spec.certificates.autoRenew === true && { expiresWithCa: true as const }),
  };
  return [
    {
      group: 'kubelet',
      names: pkiNames.kubelet(name),
      signer: 'kubernetes',
      identity: client(user, 'system:nodes'),
      on: { host: name, storage: { as: 'bundle', path: kubeletClientCertPath(layout) } },
    },
    {
      group: 'kubelet',
      names: pkiNames.kubeletServer(name),
      signer: 'kubernetes',
      identity: serving,
      on: {
        host: name,
        storage: { as: 'pair', certificate: `${layout.kubeletPki}/kubelet.crt`, key: `${layout.kubeletPki}/kubelet.key` },
      },
    },
  ];
};

/**
 * The SANs of one API server, as kubeadm sets them: its own names, the Service's, the endpoint's and the extra ones. The other
 * masters' names are included, as in a manual installation. No client reaches one master by another's name, so a master that
 * joins later changes only its own certificate.
 */
function apiServerSans({ spec, nodes }: LeafCluster, node: NamedNode): LeafIdentity['sans'] {
  const { endpoint, network } = spec;
  const service = ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc', `kubernetes.default.svc.${network.dnsDomain}`];
  const all = [
    node.hostname,
    ...service,
    apiServiceAddress(network.serviceSubnet),
    node.nodeAddress,
    endpoint.address,
    ...endpointNames(endpoint),
    ...nodes.filter((one) => one.master).flatMap((master) => [master.hostname, master.nodeAddress]),
    '127.0.0.1',
    ...spec.apiServer.extraSans,
    ...overrideSans(spec),
  ];
  return splitSans(all);
}

/** The SANs from the kubeadm overrides in the spec. */
function overrideSans({ merge }: ClusterSpec): string[] {
  const apiServer = merge.kubeadm.cluster['apiServer'];
  const names = isObject(apiServer) ? apiServer['certSANs'] : undefined;
  return Array.isArray(names) ? names.filter((name) => typeof name === 'string') : [];
}

/** The operator's administrator. kubeadm 1.29 and later bind its group to cluster-admin; it has this group with every version. */
export const adminIdentity: Leaf['identity'] = client('kubernetes-admin', 'kubeadm:cluster-admins');
