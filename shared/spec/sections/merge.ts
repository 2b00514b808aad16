import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { json } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';

const anyMap = z.record(z.string(), json, withFormat('map')).default({});

export const merge = z.strictObject({
  containerd: setting(anyMap, {
    about: { en: 'overrides merged into containerd’s configuration', zh: '合并到 containerd 配置中的自定义设置' },
    mutability: 'deploy',
    // changing these would make containerd lose its images and containers
    nestedMutability: {
      root: 'not-yet',
      state: 'not-yet',
      grpc: 'not-yet',
      'plugins.io.containerd.cri.v1.images.snapshotter': 'not-yet',
    },
  }),
  kubeadm: z
    .strictObject({
      init: setting(anyMap, {
        about: {
          en: 'overrides merged into kubeadm’s InitConfiguration',
          zh: '合并到 kubeadm 的 InitConfiguration 中的自定义设置',
        },
      }),
      cluster: setting(anyMap, {
        about: {
          en: 'overrides merged into kubeadm’s ClusterConfiguration; `apiServer`, `controllerManager` and `scheduler` can be changed later',
          zh: '合并到其 ClusterConfiguration 中；之后可以更改 `apiServer`、`controllerManager` 和 `scheduler`',
        },
        nestedMutability: {
          apiServer: 'reconfigure',
          controllerManager: 'reconfigure',
          scheduler: 'reconfigure',
          // Barque issues the API server's certificate itself, with the SANs of both lists
          'apiServer.certSANs': { with: 'apiServer.extraSans' },
          'etcd.local.extraArgs.quota-backend-bytes': { with: 'etcd.quota' },
        },
      }),
      join: setting(anyMap, {
        about: { en: 'overrides merged into kubeadm’s JoinConfiguration', zh: '合并到其 JoinConfiguration 中的自定义设置' },
      }),
      kubelet: setting(anyMap, {
        about: { en: 'overrides merged into the KubeletConfiguration', zh: '合并到 KubeletConfiguration 中的自定义设置' },
        mutability: 'reconfigure',
        // the kubelet does not start with a checkpoint from another policy
        nestedMutability: { cpuManagerPolicy: 'not-yet', memoryManagerPolicy: 'not-yet' },
      }),
      kubeProxy: setting(anyMap, {
        about: { en: 'overrides merged into the KubeProxyConfiguration', zh: '合并到 KubeProxyConfiguration 中的自定义设置' },
        mutability: 'reconfigure',
      }),
    })
    .prefault({}),
});
