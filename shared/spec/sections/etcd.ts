import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { addressOrName, quota } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';

export const etcd = z.strictObject({
  topology: setting(z.enum(['external', 'stacked']).default('external'), {
    about: {
      en: '`external`: a systemd service on the masters, or on the nodes with the role `etcd`; `stacked`: kubeadm’s static pod',
      zh: '`external`：作为 master 或 `etcd` 角色节点上的服务运行；`stacked`：作为 kubeadm 的静态 Pod 在 master 上运行',
    },
    mutability: 'never',
    form: {
      label: { en: 'etcd topology', zh: 'etcd 运行方式' },
      choiceLabels: {
        external: { en: 'systemd service on the hosts', zh: '主机上的服务' },
        stacked: { en: 'stacked (kubeadm static pod)', zh: 'kubeadm 的静态 Pod' },
      },
      draftField: 'etcd',
    },
  }),
  extraSans: setting(z.array(addressOrName, withFormat('list')).default([]), {
    about: { en: 'additional SANs for the etcd members’ certificates', zh: '成员证书中额外的名称和地址' },
    mutability: 'reconfigure',
    form: {
      label: { en: 'Additional SANs for etcd', zh: 'etcd 证书的附加 SAN' },
      hint: {
        en: 'Comma-separated DNS names and IPs to add to the etcd members’ certificates',
        zh: '除 etcd 成员自身以外写入证书的域名和 IP，以逗号分隔',
      },
      draftField: 'etcdSans',
    },
  }),
  files: setting(z.enum(['standard', 'classic']).default('standard'), {
    about: {
      en: '`classic`: use legacy file names for external etcd, such as `/etc/kubernetes/pki/etcd/server.pem`. Older tools at the site may expect these names. `kubeadm reset` deletes these files',
      zh: '`classic`：外部 etcd 的文件使用现场旧程序可能需要的名称，例如 `/etc/kubernetes/pki/etcd/server.pem`；`kubeadm reset` 会删除这些文件',
    },
    mutability: 'never',
  }),
  quota: setting(quota.optional(), {
    about: {
      en: 'the database size at which etcd refuses writes; if omitted, a new cluster gets `8Gi`, and an existing one keeps its quota',
      zh: 'etcd 数据库达到该大小后拒绝写入；未设置时新集群为 `8Gi`，已有集群保持原配额',
    },
    // the largest that etcd recommends; its own default is 2 GiB
    safeDefault: '8Gi',
    mutability: 'reconfigure',
  }),
});
