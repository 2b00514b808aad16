/** What a certificate of a cluster is used for. */
export type Purpose = (typeof purposes)[number][0];

/** Each purpose with the pattern of its certificates' stored names (model/pki-names.ts), the most specific first. */
const purposes = [
  ['etcd-authority', /^pki\.etcd-ca$/],
  ['kubernetes-authority', /^pki\.kubernetes-(ca|anchor)$/],
  ['front-proxy-authority', /^pki\.front-proxy-ca$/],
  ['etcd-server', /^pki\.etcd\..+\.server$/],
  ['etcd-peer', /^pki\.etcd\..+\.peer$/],
  ['etcd-healthcheck', /^pki\.etcd\..+\.healthcheck-client$/],
  ['apiserver-etcd-client', /^pki\.(etcd\.client|apiserver-etcd-client\..+)$/],
  ['apiserver-kubelet-client', /^pki\.apiserver-kubelet-client\..+$/],
  ['apiserver', /^pki\.apiserver\..+$/],
  ['front-proxy-client', /^pki\.front-proxy-client\..+$/],
  ['kubelet-server', /^pki\.kubelet-server\..+$/],
  ['kubelet', /^pki\.kubelet\..+$/],
  ['controller-manager', /^pki\.controller-manager\..+$/],
  ['scheduler', /^pki\.scheduler\..+$/],
  ['registry', /^pki\.registry\..+$/],
  ['user', /^pki\.user\..+$/],
  ['admin', /^pki\.admin(\..+)?$/],
  ['join', /^join\..+$/], // the credential with which a node joins
] as const;

/** The purpose of the certificate that a workspace stores as `NAME.crt`; undefined for unknown names. */
export function findCertificatePurpose(file: string): Purpose | undefined {
  const name = file.replace(/\.crt$/, '');
  return purposes.find(([, pattern]) => pattern.test(name))?.[0];
}
