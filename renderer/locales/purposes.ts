import type { Purpose } from '../../shared/cluster/certificates/purpose.ts';
import { dictionary } from './dictionary.ts';

const en = {
  'etcd-authority': 'etcd CA',
  'kubernetes-authority': 'Kubernetes CA',
  'front-proxy-authority': 'front proxy CA',
  'etcd-server': 'etcd server',
  'etcd-peer': 'etcd peer',
  'etcd-healthcheck': 'etcd health check client',
  'apiserver-etcd-client': 'API server client for etcd',
  'apiserver-kubelet-client': 'API server client for kubelets',
  apiserver: 'API server',
  'front-proxy-client': 'front proxy',
  'kubelet-server': 'kubelet server',
  kubelet: 'kubelet',
  'controller-manager': 'controller manager',
  scheduler: 'scheduler',
  registry: 'image registry',
  user: 'a user',
  admin: 'administrator',
  join: 'node join',
} satisfies Record<Purpose, string>;

/** What the certificates of a cluster are for. */
export const purposeMessages = dictionary({
  en,
  zh: {
    'etcd-authority': 'etcd CA',
    'kubernetes-authority': 'Kubernetes CA',
    'front-proxy-authority': 'front-proxy CA',
    'etcd-server': 'etcd 服务端',
    'etcd-peer': 'etcd 成员之间',
    'etcd-healthcheck': 'etcd 健康检查',
    'apiserver-etcd-client': 'API server 访问 etcd',
    'apiserver-kubelet-client': 'API server 访问 kubelet',
    apiserver: 'API server',
    'front-proxy-client': 'front-proxy',
    'kubelet-server': 'kubelet 服务端',
    kubelet: 'kubelet',
    'controller-manager': 'controller manager',
    scheduler: 'scheduler',
    registry: '镜像仓库',
    user: '用户',
    admin: '管理员',
    join: '加入集群',
  },
});
