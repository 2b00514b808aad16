import { layout } from '../../model/layout.ts';
import { pkiNames, type PairNames } from '../../model/pki-names.ts';
import { type Leaf, type LeafCluster, listLeafCertificates } from './leaves.ts';
import { isControlPlane } from '../../spec/roles.ts';

/** An exported certificate or key: its path on the master, and the name under which the workspace stores its content. */
export interface LayoutFile {
  readonly host: string;
  /** Absolute, on the master. */
  readonly path: string;
  readonly source: { readonly certificate: string } | { readonly secret: string };
}

type Extensions = readonly [certificate: string, key: string];
const kubeadmExtensions: Extensions = ['.crt', '.key'];

const pairFiles = (host: string, path: string, names: PairNames, [crt, key]: Extensions = kubeadmExtensions): LayoutFile[] => [
  { host, path: `${path}${crt}`, source: { certificate: names.certificate } },
  { host, path: `${path}${key}`, source: { secret: names.key } },
];

const mastersOf = ({ nodes }: LeafCluster) => nodes.filter((node) => node.master);

/**
 * The directory layout of kubeadm, https://kubernetes.io/docs/setup/best-practices/certificates/. Certificates of an external
 * etcd get the names that kubeadm would use.
 */
export function kubeadmLayout(cluster: LeafCluster): LayoutFile[] {
  const pki = layout.kubernetesPki;
  const authorities = mastersOf(cluster).flatMap(({ name }) => [
    ...pairFiles(name, `${pki}/ca`, pkiNames.kubernetesAuthority),
    ...pairFiles(name, `${pki}/front-proxy-ca`, pkiNames.frontProxyAuthority),
    ...pairFiles(name, `${pki}/sa`, pkiNames.serviceAccount, ['.pub', '.key']),
    ...pairFiles(name, `${pki}/etcd/ca`, pkiNames.etcdAuthority),
  ]);
  return [...authorities, ...listLeafCertificates(cluster).flatMap(leafFiles)];
}

function leafFiles({ on: location, names }: Leaf): LayoutFile[] {
  // skips the admin client certificate that is on no node, and the kubelet's combined certificate and key (`bundle`)
  if (location === undefined || location.storage.as === 'bundle') return [];
  if (location.storage.as === 'kubeconfig')
    return names.kubeconfig === undefined
      ? []
      : [{ host: location.host, path: location.storage.path, source: { secret: names.kubeconfig } }];
  const pki = layout.kubernetesPki;
  if (names === pkiNames.etcdClient) return pairFiles(location.host, `${pki}/apiserver-etcd-client`, names);
  // the members of an external etcd may have their certificates elsewhere
  const [, member] = /\/(server|peer)\.(crt|pem)$/.exec(location.storage.certificate) ?? [];
  return pairFiles(
    location.host,
    member === undefined ? location.storage.certificate.replace(/\.crt$/, '') : `${pki}/etcd/${member}`,
    names,
  );
}

/** The cfssl layout: etcd's certificates with the names that cfssl gives them. Only for an external etcd. */
export function cfsslLayout(cluster: LeafCluster): LayoutFile[] {
  if (cluster.spec.etcd.topology !== 'external') return [];
  const directory = `${layout.kubernetesPki}/etcd`;
  const pem: Extensions = ['.pem', '-key.pem'];
  return cluster.nodes
    .filter(isControlPlane)
    .flatMap(({ name, etcd }) => [
      ...pairFiles(name, `${directory}/ca`, pkiNames.etcdAuthority, pem),
      ...pairFiles(name, `${directory}/client`, pkiNames.etcdClient, pem),
      ...(etcd ? pairFiles(name, `${directory}/server`, pkiNames.etcdServer(name), pem) : []),
      ...(etcd ? pairFiles(name, `${directory}/peer`, pkiNames.etcdPeer(name), pem) : []),
    ]);
}
