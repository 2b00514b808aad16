/** The names under which certificates and private keys are stored, and by which a plan references them. */

const pair = <Stem extends string>(stem: Stem) => ({ certificate: `${stem}.crt`, key: `${stem}.key` }) as const;
const credential = <Stem extends string>(stem: Stem) => ({ ...pair(stem), kubeconfig: `${stem}.conf` }) as const;

/**
 * `certificate` is a name in `ClusterPki.certificates`; `key` and `kubeconfig`, which contains the key, are names in
 * `ClusterPki.secrets`.
 */
export const pkiNames = {
  etcdAuthority: pair('pki.etcd-ca'),
  kubernetesAuthority: pair('pki.kubernetes-ca'),
  frontProxyAuthority: pair('pki.front-proxy-ca'),
  /** A public key instead of a certificate, PEM. */
  serviceAccount: { certificate: 'pki.service-account.pub', key: 'pki.service-account.key' },
  etcdServer: (master: string) => pair(`pki.etcd.${master}.server`),
  etcdPeer: (master: string) => pair(`pki.etcd.${master}.peer`),
  etcdClient: pair('pki.etcd.client'),
  admin: credential('pki.admin'),
  /** A kubelet's client certificate. It is stored for masters when they join, and for workers at the first renewal. */
  kubelet: (node: string) => pair(`pki.kubelet.${node}`),
  // kubeadm issues these on the nodes; they are stored from the first renewal on
  kubeletServer: (node: string) => pair(`pki.kubelet-server.${node}`),
  apiServer: (master: string) => pair(`pki.apiserver.${master}`),
  apiServerKubeletClient: (master: string) => pair(`pki.apiserver-kubelet-client.${master}`),
  /** Only for stacked etcd; an external one has `etcdClient`. */
  apiServerEtcdClient: (master: string) => pair(`pki.apiserver-etcd-client.${master}`),
  etcdHealthcheck: (master: string) => pair(`pki.etcd.${master}.healthcheck-client`),
  frontProxyClient: (master: string) => pair(`pki.front-proxy-client.${master}`),
  controllerManager: (master: string) => credential(`pki.controller-manager.${master}`),
  scheduler: (master: string) => credential(`pki.scheduler.${master}`),
  /** The administrator's kubeconfig on a master; the one for the user's machine is `admin`. */
  masterAdmin: (master: string) => credential(`pki.admin.${master}`),
  /** The registry on the masters. */
  registry: (master: string) => pair(`pki.registry.${master}`),
  /** The kubeconfig with which a node joins the cluster. */
  join: (node: string) => credential(`join.${node}`),
} as const;

/** The names of all certificates and keys of one node. */
export const nodePkiNames = (node: string): PairNames[] =>
  Object.values(pkiNames).flatMap((entry) => (typeof entry === 'function' ? [entry(node)] : []));

/** The node that a join credential is for; undefined for any other secret. */
export const joiningNode = (secret: string): string | undefined => /^join\.(.+)\.conf$/.exec(secret)?.[1];

/** The certificate of a user with a kubeconfig; only the user has the key. */
export const userCertificate = (user: string): string => `pki.user.${user}.crt`;
/** User certificates are not renewed with the cluster's; a new one is issued on request. */
export const isUserCertificate = (name: string): boolean => name.startsWith('pki.user.') && name.endsWith('.crt');

/** The name of the secret with a node's private key for SSH between nodes; the public key is derived from it. */
export const nodeSshKeyName = (node: string): string => `pki.ssh.${node}.key`;

/** If the company's CA signed the Kubernetes CA: a self-signed certificate with the same name and the same key. */
export const kubernetesAnchor = 'pki.kubernetes-anchor.crt';

type Entry = (typeof pkiNames)[keyof typeof pkiNames];
type Pair = Entry extends infer E ? (E extends (host: string) => infer P ? P : E) : never;
export type CertificateName = Pair['certificate'] | typeof kubernetesAnchor;
export type SecretName = Pair['key'] | Extract<Pair, { kubeconfig: string }>['kubeconfig'];

/** The names of a certificate, of its key, and of the kubeconfig with both, if there is one. */
export interface PairNames {
  readonly certificate: CertificateName;
  readonly key: SecretName;
  readonly kubeconfig?: SecretName;
}

/** The key that Secrets are encrypted with in etcd: 32 random bytes in base64. */
export const encryptionKey = 'pki.encryption.key';
