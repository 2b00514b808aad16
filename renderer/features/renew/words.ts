import type { FoundCertificate } from '../../../shared/contract/certificates.ts';
import { dictionary } from '../../locales/dictionary.ts';

export const renewDialogMessages = dictionary({
  en: {
    title: 'Renew certificates',
    lead: 'The cluster’s CAs sign new certificates, which replace those on the nodes.',
    certificates: 'Certificates',
    nodes: 'Nodes',
    allNodes: 'all nodes',
    outline: 'What will change',
    hosts: 'Hosts',
    newCertificates: 'New certificates per host',
    restarts: 'Restarts',
    workspace: 'this workspace',
    nothingToRenew:
      'Nothing to renew in this selection. A certificate shared by several nodes is renewed only when all of them are selected.',
    groups: {
      apiserver: 'API server',
      etcd: 'etcd',
      kubelet: 'kubelets',
      kubeconfigs: 'kubeconfigs',
      'front-proxy': 'front proxy',
      registry: 'image registry',
      authority: 'CA',
    } satisfies Record<FoundCertificate['group'], string>,
    confirm: 'Renew',
  },
  zh: {
    title: '证书续期',
    lead: '由集群现有的 CA 签发新证书，替换各节点上的原证书。',
    certificates: '范围',
    nodes: '节点',
    allNodes: '所有节点',
    outline: '影响范围',
    hosts: '主机',
    newCertificates: '每台证书数',
    restarts: '将重启的组件',
    workspace: '本工作区',
    nothingToRenew: '所选范围内没有可续期的证书。多个节点共用的证书只能在所有这些节点上一起续期。',
    groups: {
      apiserver: 'API server',
      etcd: 'etcd',
      kubelet: 'kubelet',
      kubeconfigs: 'kubeconfig',
      'front-proxy': 'front-proxy',
      registry: '镜像仓库',
      authority: 'CA',
    },
    confirm: '开始续期',
  },
});
