import { allAwayInWords } from './cluster-words.ts';
import { kind, list } from './define.ts';

/** Why the nodes of a spec cannot become those of its cluster. */
export const membershipProblems = {
  'cluster.row-removed': kind<{ node: string }>({
    retry: false,
    en: (p) => ({
      what: 'A node that is part of the cluster is missing from the spec',
      found: `no row named ${p.node}`,
      expected: 'every node of the cluster in the spec, in any order',
      remedies: [
        `Add ${p.node} to the spec again`,
        {
          cli: `To remove the node from the cluster: barque node remove ${p.node}. This moves its pods and cleans the host`,
          window: `To remove ${p.node} from the cluster, open the page “Cluster status”. This moves its pods and cleans the host`,
        },
        'If you have only renamed the node in the spec, restore its old name',
      ],
    }),
    zh: (p) => ({
      what: '配置中缺少集群已有的节点',
      found: `没有名为 ${p.node} 的行`,
      expected: '集群的每个节点都在配置中，顺序不限',
      remedies: [
        `恢复 ${p.node} 这一行`,
        {
          cli: `如需将节点移出集群：barque node remove ${p.node}，会迁移 Pod 并清理主机`,
          window: `如需将 ${p.node} 移出集群，请打开“集群状态”页面；会迁移 Pod 并清理主机`,
        },
        '如果只是改了名称，请改回集群中原有的名称',
      ],
    }),
  }),
  'cluster.added-elsewhere': kind<{ nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The cluster has masters that this workspace does not know',
      found: `working masters: ${list(p.nodes)}`,
      expected: 'the masters that were deployed from this workspace',
      remedies: [
        'Another copy of this workspace has added them: continue with that one',
        {
          cli: 'If it is lost, make a new workspace from what the masters know: barque workspace recover',
          window: 'If it is lost, make a new workspace from what the masters know, on the page “Nodes” of a new cluster',
        },
      ],
    }),
    zh: (p) => ({
      what: '集群中有本工作区未知的 master',
      found: `正常工作的 master：${list(p.nodes, '、')}`,
      expected: '由本工作区部署的 master',
      remedies: [
        '它们由本工作区的另一份副本加入：请使用那一份继续操作',
        {
          cli: '如果那一份已丢失，可根据 master 上的信息重建工作区：barque workspace recover',
          window: '如果那一份已丢失，可新建集群，并在“节点”页面根据 master 上的信息重建工作区',
        },
      ],
    }),
  }),
  'cluster.left-before': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The host was removed from this cluster while it was off',
      found: list(p.paths),
      expected: 'a host that was cleaned',
      remedies: [
        {
          cli: 'Clean it, then apply again: barque reset --node NAME -f SPEC',
          window: 'Clean the host (“Clean …” on the page “Confirm”), then deploy again',
        },
      ],
    }),
    zh: (p) => ({
      what: '该主机曾属于本集群，在关机期间已被移除',
      found: list(p.paths, '、'),
      expected: '已清理的主机',
      remedies: [
        {
          cli: '先清理主机再重新应用：barque reset --node 节点名 -f 配置',
          window: '请先在“确认”页面点击按钮清理该主机，再重新部署',
        },
      ],
    }),
  }),
  'cluster.master-added': kind<{ node: string }>({
    retry: false,
    en: (p) => ({
      what: 'A master cannot be added to an unfinished cluster',
      found: `${p.node} is a new master`,
      expected: 'the same masters as at the start, until the deployment is finished',
      remedies: [`Remove ${p.node} from the spec, finish the deployment, then add it again and apply`],
    }),
    zh: (p) => ({
      what: '尚未部署完成的集群不能再加入 master',
      found: `${p.node} 是新的 master`,
      expected: '在集群建成之前，保持开始部署时的 master',
      remedies: [`先删除 ${p.node} 这一行并完成部署，然后重新加入并再次部署`],
    }),
  }),
  'cluster.master-waits': kind<{ nodes: readonly string[]; away: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Masters cannot join while nodes are missing',
      found: `${allAwayInWords(p.away, 'en')}; to join: ${list(p.nodes)}`,
      expected: 'all nodes reachable and Ready, because with another member etcd may need more members for a majority',
      remedies: ['Bring the missing nodes back, then apply again', 'Workers can join meanwhile: apply without the new masters'],
    }),
    zh: (p) => ({
      what: '有节点缺失或未就绪时，不能加入 master',
      found: `${allAwayInWords(p.away, 'zh')}；要加入：${list(p.nodes, '、')}`,
      expected: '所有节点都在并且就绪：etcd 每增加一个成员，构成多数所需的成员数就可能增加',
      remedies: ['先恢复缺失的节点，再重新部署', '期间仍可加入 worker：去掉新的 master 后重新部署'],
    }),
  }),
};
