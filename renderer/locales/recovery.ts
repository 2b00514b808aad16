import { dictionary } from './dictionary.ts';

const en = {
  found: 'These hosts belong to a cluster that Barque deployed',
  foundLead: 'If the cluster’s workspace is lost, Barque can rebuild it from the masters. The hosts are not changed.',
  open: 'Recover the workspace…',
  title: 'Recover the workspace',
  lead: 'Reads the settings, certificates and keys of the cluster from its masters. You only need SSH access to one master.',
  copy: 'Copy of the lost workspace’s vault.json',
  copyHint: 'Optional. If the cluster uses external etcd, this file contains the etcd CA key, which is required to add a master.',
  passphrase: 'Passphrase of that vault, if any',
  recover: 'Recover',
  done: (name: string, nodes: number) => `This is now the workspace of the cluster ${name}, with ${nodes} nodes.`,
  toCluster: 'Go to the cluster’s status',
  sync: {
    open: 'Sync the workspace…',
    title: 'Sync the workspace',
    lead: 'Reads the nodes, settings and certificates of the cluster from its masters. Your unapplied changes are kept, unless the same setting was changed from another copy of the workspace. The hosts are not changed.',
    submit: 'Sync',
    continue: 'Continue',
  },
};

/** Recovering the lost workspace of an existing cluster, and syncing a stale one. */
export const recoveryMessages = dictionary({
  en,
  zh: {
    found: '这些主机属于 Barque 部署的一个集群',
    foundLead: '如果该集群的工作区已丢失，可以从其 master 重新生成。不会更改主机。',
    open: '恢复工作区…',
    title: '恢复工作区',
    lead: '从 master 读取集群的设置、证书和密钥。只需一台 master 及其登录方式。',
    copy: '丢失的工作区中 vault.json 的副本',
    copyHint: '如果有的话。使用外部 etcd 时，其中有一个主机上没有的密钥：缺少它就无法添加 master。',
    passphrase: '其口令（如有）',
    recover: '恢复',
    done: (name: string, nodes: number) => `这里现在是集群 ${name} 的工作区，共 ${nodes} 个节点。`,
    toCluster: '查看集群状态',
    sync: {
      open: '同步工作区…',
      title: '同步工作区',
      lead: '从 master 读取集群的节点、设置和证书。已填写但尚未应用的内容会保留，除非另一份副本更改了同一设置。不会更改主机。',
      submit: '同步',
      continue: '继续',
    },
  },
});
