import type { DocumentFormat } from '../format.ts';
import type { ImportedHost } from '../found.ts';
import { DocumentCursor } from '../document-cursor.ts';
import { asString, getIn } from '../yaml.ts';

/** The address that `kubeadm config print init-defaults` prints as a placeholder. */
const placeholder = '1.2.3.4';

/** Imports a kubeadm config: settings from a ClusterConfiguration, and a master from an Init- or JoinConfiguration. */
export const kubeadm: DocumentFormat = {
  kind: 'kubeadm',
  recognises: (document) => (asString(getIn(document, 'apiVersion')) ?? '').startsWith('kubeadm.k8s.io/'),
  read: (document) => {
    const root = DocumentCursor.of(document);
    root.at('apiVersion').markRead();
    root.at('kind').markRead();
    const settings = root.settings([
      ['name', 'clusterName'],
      ['kubernetes', 'kubernetesVersion'],
      ['endpointAddress', 'controlPlaneEndpoint'],
      ['podSubnet', 'networking', 'podSubnet'],
      ['serviceSubnet', 'networking', 'serviceSubnet'],
      ['dnsDomain', 'networking', 'dnsDomain'],
      ['extraSans', 'apiServer', 'certSANs'],
      ['etcdDir', 'etcd', 'local', 'dataDir'],
      ['etcdSans', 'etcd', 'local', 'serverCertSANs'],
      ['keyAlgorithm', 'encryptionAlgorithm'],
      ['caDays', 'caCertificateValidityPeriod'],
      ['certificateDays', 'certificateValidityPeriod'],
      // the same settings in the spelling that sealos stores in ~/.sealos
      ['kubernetes', 'KubernetesVersion'],
      ['endpointAddress', 'ControlPlaneEndpoint'],
      ['podSubnet', 'Networking', 'PodSubnet'],
      ['serviceSubnet', 'Networking', 'ServiceSubnet'],
      ['dnsDomain', 'Networking', 'DNSDomain'],
      ['extraSans', 'APIServer', 'CertSANs'],
    ]);
    if (getIn(document, 'etcd', 'local') !== undefined)
      settings.push({ field: 'etcdTopology', value: 'stacked', from: 'etcd.local' });
    settings.push(
      ...root.at('apiServer', 'extraArgs').flag('nodePorts', 'service-node-port-range'),
      ...root.at('nodeRegistration', 'kubeletExtraArgs').flag('kubeletDir', 'root-dir'),
    );
    return { hosts: readMaster(root), settings, skipped: root.listUnread(), problems: [] };
  },
};

/** The master that an InitConfiguration or a JoinConfiguration is for. */
function readMaster(root: DocumentCursor): ImportedHost[] {
  const address =
    root.at('localAPIEndpoint', 'advertiseAddress').text() ??
    root.at('controlPlane', 'localAPIEndpoint', 'advertiseAddress').text();
  if (address === undefined || address === placeholder) return [];
  return [{ name: root.at('nodeRegistration', 'name').text() ?? '', address, roles: 'master', at: 'localAPIEndpoint' }];
}
