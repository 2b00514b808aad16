import { kind, list } from '../../problems/define.ts';

/** Files of an earlier or another cluster on a host. */
export const leftovers = {
  'check.other-cluster': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host belongs to another cluster deployed by Barque',
      found: `cluster ${p.found}`,
      expected: `a host without a cluster, or one of this cluster (${p.expected})`,
      remedies: ['Open the workspace of that cluster', 'Or use another host'],
    }),
    zh: (p) => ({
      what: '该主机属于 Barque 创建的另一个集群',
      found: `集群 ${p.found}`,
      expected: `没有集群的主机，或属于本集群（${p.expected}）`,
      remedies: ['使用创建该集群时的工作区', '或换一台主机'],
    }),
  }),
  'check.leftovers': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The host has a Kubernetes or etcd that Barque did not install',
      found: list(p.paths),
      expected: 'a host without a cluster',
      remedies: [
        'Check the address of this node: it may be that of a host in use',
        'Otherwise use another host, or have its owner remove that installation. Barque never cleans a host that it did not deploy to',
      ],
    }),
    zh: (p) => ({
      what: '主机上有并非 Barque 创建的 Kubernetes 或 etcd',
      found: list(p.paths, '、'),
      expected: '没有集群的主机',
      remedies: [
        '请检查该节点的地址：它可能指向一台正在使用的主机',
        '否则请换一台主机，或请其负责人移除原有安装。Barque 不会清理未经它部署的主机',
      ],
    }),
  }),
  'check.directory-in-use': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'The kubelet would delete the files in this directory',
      found: `${p.path} is not empty`,
      expected: 'an empty directory: the kubelet removes every entry there that belongs to none of its pods',
      remedies: ['Choose a directory of its own in `storage`'],
    }),
    zh: (p) => ({
      what: 'kubelet 会删除此目录中的文件',
      found: `${p.path} 不是空目录`,
      expected: '空目录：kubelet 会删除其中所有不属于其 Pod 的内容',
      remedies: ['请在 `storage` 中指定专用目录'],
    }),
  }),
};
