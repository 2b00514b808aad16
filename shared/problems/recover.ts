import { kind, list } from './define.ts';
import type { ReleasedState } from '../model/released-states.ts';

/** Problems with rebuilding a lost workspace (the local directory with a cluster's spec and keys) from the running cluster. */
export const recoverProblems = {
  'recover.in-use': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'This workspace already belongs to a cluster',
      found: p.path,
      expected: 'a new folder',
      remedies: ['Choose another folder with -w'],
    }),
    zh: (p) => ({
      what: '此工作区已属于一个集群',
      found: p.path,
      expected: '新的文件夹',
      remedies: ['用 -w 指定另一个文件夹'],
    }),
  }),
  'recover.no-cluster': kind<{ hosts: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'There is no Barque cluster on these hosts',
      found: `no Barque cluster ID found on ${list(p.hosts)}`,
      expected: 'at least one master of the cluster',
      remedies: ['Check the addresses in the spec'],
    }),
    zh: (p) => ({
      what: '这些主机上没有由 Barque 部署的集群',
      found: `${list(p.hosts, '、')} 上没有集群标记`,
      expected: '至少一台该集群的 master',
      remedies: ['检查配置中的地址'],
    }),
  }),
  'recover.several': kind<{ marks: readonly string[] }>({
    retry: false,
    en: ({ marks: markers }) => ({
      what: 'These hosts belong to different clusters',
      found: list(markers),
      expected: 'the hosts of one cluster',
      remedies: ['Remove the hosts of other clusters from the spec'],
    }),
    zh: ({ marks: markers }) => ({
      what: '这些主机属于不同的集群',
      found: list(markers, '、'),
      expected: '同一个集群的主机',
      remedies: ['从配置中删除其他集群的主机'],
    }),
  }),
  // the cluster is not running
  'recover.not-standing': kind<{ state: ReleasedState }>({
    retry: true,
    en: (p) => ({
      what: 'A workspace can only be recovered from a running cluster',
      found: `cluster state: ${p.state}`,
      expected: 'a fully deployed cluster, and a responding API server on a reachable master',
      remedies: ['Start the masters that are off, and try again'],
    }),
    zh: (p) => ({
      what: '只有正常应答的集群才能用来恢复工作区',
      found: `集群状态：${p.state}`,
      expected: '集群已部署完成，且至少一台已连接的 master 上的 API server 有应答',
      remedies: ['启动已关机的 master 后重试'],
    }),
  }),
  'recover.unknown-nodes': kind<{ nodes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The cluster has nodes that are not in the spec',
      found: list(p.nodes),
      expected: 'an entry in the spec for every node, with its internal IP',
      remedies: ['Add these nodes to the spec, and try again'],
    }),
    zh: (p) => ({
      what: '集群中有配置里没有的节点',
      found: list(p.nodes, '、'),
      expected: '每个节点在配置中都有一行，且集群内地址一致',
      remedies: ['将这些节点加入配置后重试'],
    }),
  }),
  'recover.other-spec': kind<{ differences: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The spec is not the one that this cluster was deployed with',
      found: `values in the cluster and in the spec: ${list(p.differences)}`,
      expected: 'settings in the spec that match the cluster’s',
      remedies: ['Correct these settings in the spec, and try again'],
    }),
    zh: (p) => ({
      what: '配置与此集群部署时所用的不同',
      found: `集群中的值与配置中的值：${list(p.differences, '、')}`,
      expected: '相同的设置',
      remedies: ['更正配置中的这些设置后重试'],
    }),
  }),
  'recover.no-etcd-key': kind<{ until: string }>({
    retry: false,
    en: (p) => ({
      what: 'The private key of the etcd CA existed only in the lost vault',
      found: 'the masters do not store this key',
      expected: `the CA key, which is needed to add masters and to renew etcd’s certificates (earliest expiry: ${p.until})`,
      remedies: [
        {
          cli: 'If you have a copy of the old vault.json, recover into a new folder with --vault FILE',
          ui: 'Use a copy of the old vault.json, if you have one, to recover into a new folder',
        },
      ],
    }),
    zh: (p) => ({
      what: 'etcd CA 的私钥只保存在丢失的凭据库中',
      found: 'master 上没有该私钥',
      expected: `增加 master 和续期 etcd 证书都需要它；最早到期的 etcd 证书有效期至 ${p.until}`,
      remedies: [
        {
          cli: '如果有原 vault.json 的副本，请用 --vault 文件 恢复到新的文件夹',
          ui: '如果有原 vault.json 的副本，请用它恢复到新的文件夹',
        },
      ],
    }),
  }),
};
