import { formatUnavailableNodes, legacyOperationLabels, formatReleasedState } from './labels.ts';
import { kind, list } from '../../problems/define.ts';
import type { ReleasedState } from '../../model/released-states.ts';

/** The way out of a deployment that cannot be finished. */
const startOver = {
  en: [
    'If a disk is not mounted, mount it and check again',
    {
      cli: 'Otherwise start over: run `barque reset --all`, and deploy again',
      ui: 'Otherwise start over: reset the cluster, and deploy again',
    },
  ],
  zh: [
    '如果是磁盘未挂载，请挂载后重新检查',
    { cli: '否则请执行 `barque reset --all`，再重新部署', ui: '否则请重置集群，再重新部署' },
  ],
};

/** The evidence from the hosts, one line each. */
type Evidence = { said: readonly string[] };
const formatEvidence = ({ said: lines }: Evidence, separator: string): string => list(lines, separator);

/**
 * The problems that block a change to an existing cluster. Their codes and parameter names are stored, so they cannot change. A
 * remedy may have one text for the CLI and another for the UI.
 */
export const clusterProblems = {
  // The cluster is unresponsive.
  'cluster.silent': kind<Evidence>({
    retry: true,
    en: (p) => ({
      what: 'The cluster was deployed successfully, but is not responding',
      found: formatEvidence(p, '; '),
      expected: 'a responsive API server, and etcd quorum',
      remedies: [
        {
          cli: 'If the cluster was shut down, start it: barque start',
          ui: 'If the cluster was shut down, start it on the “Overview” page',
        },
        'Start any powered-off masters, check barque-etcd, containerd and the kubelet on them, and try again',
        'Barque will not redeploy: the cluster may only be slow, and a second kubeadm init could destroy its data',
        {
          cli: 'If etcd quorum is permanently lost, continue from the surviving member: barque restore',
          ui: 'If etcd quorum is permanently lost, restore from the survivor on the “Overview” page',
        },
      ],
    }),
    zh: (p) => ({
      what: '集群曾经部署完成，但目前没有应答',
      found: formatEvidence(p, '；'),
      expected: '有 API server 应答，且多数 etcd 成员可用',
      remedies: [
        { cli: '如果集群已停机，请启动：barque start', ui: '如果集群已停机，请在“概览”页面启动' },
        '启动已关机的 master，检查其上的 barque-etcd、containerd 和 kubelet，然后重试',
        'Barque 现在不会部署：集群可能只是响应缓慢，再次执行 kubeadm init 可能毁掉其数据',
        {
          cli: '如果多数 master 已永久丢失，请从幸存的成员继续：barque restore',
          ui: '如果多数 master 已永久丢失，请在“概览”页面从幸存成员恢复',
        },
      ],
    }),
  }),
  // The API servers reject the masters' credentials.
  'cluster.locked-out': kind<Evidence>({
    retry: false,
    en: (p) => ({
      what: 'The cluster is running, but rejects the credentials stored on its masters',
      found: formatEvidence(p, '; '),
      expected: 'certificates that are currently valid',
      remedies: [
        {
          cli: 'If the certificates have expired, renew them first (barque certs renew)',
          ui: 'If the certificates have expired, renew them first on the “Certificates” page',
        },
        "Check that the hosts' clocks are correct",
      ],
    }),
    zh: (p) => ({
      what: '集群仍在运行，但拒绝了 master 上的凭据',
      found: formatEvidence(p, '；'),
      expected: '证书在有效期内',
      remedies: [
        { cli: '如果证书已过期，请先更换证书（barque certs renew）', ui: '如果证书已过期，请先在“证书”页面续期' },
        '核对各主机的时钟',
      ],
    }),
  }),
  // Split brain, or etcd's data was rolled back.
  'cluster.split': kind<Evidence>({
    retry: false,
    en: (p) => ({
      what: 'The masters belong to different clusters, or etcd’s data was rolled back',
      found: formatEvidence(p, '; '),
      expected: 'one cluster, with the same etcd members and data on all masters',
      remedies: [
        'Make no changes, and save an etcd snapshot from each master',
        'Determine which master has the correct data; Barque cannot decide this',
      ],
    }),
    zh: (p) => ({
      what: '各 master 不属于同一个集群，或数据比之前见到的更旧',
      found: formatEvidence(p, '；'),
      expected: '所有 master 属于同一个集群，etcd 成员与数据一致',
      remedies: ['不要做任何更改，先在每台 master 上保存 etcd 快照', '确认哪台 master 上的数据是需要保留的；这必须由人来决定'],
    }),
  }),
  'cluster.foreign': kind<Evidence>({
    retry: false,
    en: (p) => ({
      what: 'Some hosts belong to another cluster',
      found: formatEvidence(p, '; '),
      expected: 'hosts that belong to this cluster or to none',
      remedies: ['Open the workspace of the other cluster', 'Or use other hosts'],
    }),
    zh: (p) => ({
      what: '部分主机属于另一个集群',
      found: formatEvidence(p, '；'),
      expected: '没有集群的主机，或属于本集群的主机',
      remedies: ['使用创建另一个集群时的工作区', '或换用其他主机'],
    }),
  }),
  'cluster.no-record': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The cluster is running on the hosts, but its state file is missing from the workspace',
      found: 'no cluster-record.json',
      expected: 'the state file, which Barque needs to compare the deployed cluster with the spec',
      remedies: [
        {
          cli: 'Fetch the state file from the masters: barque workspace sync',
          ui: 'Sync the workspace to fetch the state file from the masters',
        },
        'Or restore cluster-record.json from a backup of the workspace',
        'Barque does not deploy without this file, because it could restart running services unnecessarily',
      ],
    }),
    zh: () => ({
      what: '主机上有本工作区的集群，但工作区丢失了它的记录',
      found: '没有 cluster-record.json',
      expected: '有该集群的记录，以便与配置比对',
      remedies: [
        { cli: '从 master 取回记录：barque workspace sync', ui: '同步工作区，从 master 取回记录' },
        '或从工作区的副本恢复 cluster-record.json',
        '不会进行部署：未经比对就执行可能重启正在运行的组件',
      ],
    }),
  }),
  // A node's disk was wiped.
  'cluster.emptied': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'A node has lost its data',
      found: 'no etcd data, no kubelet and no certificates: its disk was replaced, or the OS was reinstalled',
      expected: 'a node with its data intact',
      remedies: [
        'If a disk is not mounted, mount it and check again',
        {
          cli: 'Otherwise replace the node: barque node replace. Applying the spec does not rejoin it, because an etcd member that rejoins without its data can lose acknowledged writes',
          ui: 'Otherwise replace the node on the “Nodes” page. A deployment does not rejoin it, because an etcd member that rejoins without its data can lose acknowledged writes',
        },
      ],
    }),
    zh: () => ({
      what: '有一个节点丢失了数据',
      found: '没有 etcd 数据、kubelet 和证书：磁盘被更换，或系统被重装',
      expected: '节点保持加入集群时的状态',
      remedies: [
        '如果是磁盘未挂载，请挂载后重新检查',
        {
          cli: '否则需要替换该节点：barque node replace。apply 不会这样做，因为丢失数据的 etcd 成员直接回归可能丢失已确认的写入',
          ui: '否则请在“节点”页面替换该节点。部署不会这样做，因为丢失数据的 etcd 成员直接回归可能丢失已确认的写入',
        },
      ],
    }),
  }),
  // The master that ran `kubeadm init` was wiped.
  'cluster.founder-lost': kind<{ others: readonly string[] }>({
    retry: false,
    en: ({ others: joinedNodes }) => ({
      what: 'The first master has lost its data, and other masters have already joined',
      found: `the host has no cluster data; the cluster is running on ${list(joinedNodes)}`,
      expected: 'the first master with its data intact',
      remedies: startOver.en,
    }),
    zh: ({ others: joinedNodes }) => ({
      what: '第一台 master 丢失了数据，而其他 master 已经加入',
      found: `该主机为空；集群位于 ${list(joinedNodes, '、')}`,
      expected: '该 master 保持其他节点加入时的状态',
      remedies: startOver.zh,
    }),
  }),
  'cluster.member-wiped': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'A master has lost its etcd data during the deployment',
      found: 'the host has no cluster data, and etcd still counts it as a member',
      expected: 'the master with its data intact',
      remedies: startOver.en,
    }),
    zh: () => ({
      what: '有 master 在部署期间丢失了 etcd 数据',
      found: '该主机没有集群数据，而 etcd 仍将其计为成员',
      expected: '该 master 的数据完好',
      remedies: startOver.zh,
    }),
  }),
  // Each unavailable node is given as `NAME REASON`.
  'cluster.degraded': kind<{ settings: readonly string[]; away: readonly string[] }>({
    retry: true,
    en: ({ settings, away: unavailableNodes }) => ({
      what: 'Cannot change settings while nodes are unavailable',
      found: `${formatUnavailableNodes(unavailableNodes, 'en')}; pending changes: ${list(settings)}`,
      expected: 'all nodes reachable and Ready',
      remedies: [
        'Recover the unavailable nodes and apply again',
        'To add workers in the meantime, revert the changed settings and apply',
      ],
    }),
    zh: ({ settings, away: unavailableNodes }) => ({
      what: '有节点缺失或未就绪时，不能更改设置',
      found: `${formatUnavailableNodes(unavailableNodes, 'zh')}；要更改：${list(settings, '、')}`,
      expected: '所有节点都在并且就绪',
      remedies: ['先恢复缺失的节点，再重新部署', '期间仍可加入 worker：去掉设置更改后重新部署'],
    }),
  }),
  'cluster.other-etcd': kind<{ runs: string; bundle: string }>({
    retry: false,
    en: ({ runs: clusterVersion, bundle: bundleVersion }) => ({
      what: 'The bundle’s etcd version differs from the cluster’s',
      found: `etcd ${bundleVersion} in the bundle, ${clusterVersion} in the cluster`,
      expected: 'the same version: applying the spec cannot upgrade etcd',
      remedies: [`Build the bundle with etcd ${clusterVersion}, or use the bundle that the cluster was deployed with`],
    }),
    zh: ({ runs: clusterVersion, bundle: bundleVersion }) => ({
      what: '离线包中的 etcd 版本与集群运行的不同',
      found: `离线包中为 etcd ${bundleVersion}，集群中为 ${clusterVersion}`,
      expected: '与运行中的版本一致：etcd 成员需逐个升级，部署不会升级 etcd',
      remedies: [`用 etcd ${clusterVersion} 制作离线包，或使用部署该集群时的离线包`],
    }),
  }),
  'cluster.changed-meanwhile': kind<{ was: ReleasedState; is: ReleasedState }>({
    retry: true,
    en: ({ was: stateAtPlan, is: currentState }) => ({
      what: 'The cluster’s state changed after the plan was created, so nothing was done',
      found: `${formatReleasedState(currentState, 'en')}; when the plan was created: ${formatReleasedState(stateAtPlan, 'en')}`,
      expected: 'the same state as when the plan was created',
      remedies: [
        'Check whether someone else is changing the cluster',
        'Run the command again to recheck the cluster and confirm the new plan',
      ],
    }),
    zh: ({ was: stateAtPlan, is: currentState }) => ({
      what: '集群在查看之后发生了变化，未执行任何操作',
      found: `现在：${formatReleasedState(currentState, 'zh')}；作出决定时：${formatReleasedState(stateAtPlan, 'zh')}`,
      expected: '集群与作出决定时一致',
      remedies: ['确认是否有其他人正在操作该集群', '重新执行：将重新查看并重新确认'],
    }),
  }),
  'cluster.no-renewal': kind<{ state: ReleasedState }>({
    retry: true,
    en: (p) => ({
      what: 'Renewing certificates requires a fully deployed cluster',
      found: `cluster state: ${formatReleasedState(p.state, 'en')}`,
      expected:
        'a deployed cluster with a quorum of responding masters. An outage caused only by expired certificates does not block renewal',
      remedies: [
        { cli: 'Check the cluster’s status: barque status', ui: 'Open the “Overview” page' },
        'Finish the deployment first, or recover the unavailable masters',
      ],
    }),
    zh: (p) => ({
      what: '只能为已建成的集群续期证书',
      found: `当前状态：${formatReleasedState(p.state, 'zh')}`,
      expected: '集群已部署完成，且多数 master 有应答（或仅因证书过期而拒绝）',
      remedies: [{ cli: '查看现状：barque status', ui: '打开“概览”页面' }, '先完成部署，或恢复缺失的 master'],
    }),
  }),
  // A master is unresponsive during a certificate renewal.
  'cluster.master-silent': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'Cannot renew certificates while a master is unresponsive',
      found: 'the cluster is available, but the API server or etcd on one master is not responding',
      expected: 'all masters available: each one restarts briefly while the others keep serving',
      remedies: [
        'If the master has just started, try again in a minute',
        { cli: 'To see which master: barque status', ui: 'The “Overview” page shows which master is affected' },
      ],
    }),
    zh: () => ({
      what: '有 master 无应答，无法续期证书',
      found: '集群可用，但某台 master 的 API server 或 etcd 无应答',
      expected: '所有 master 都有应答：每台都会短暂停止服务，其间须由其他 master 承担',
      remedies: [
        '如果该 master 刚刚启动，请一分钟后重试',
        { cli: '查看是哪台 master：barque status', ui: '在“概览”页面查看是哪台 master' },
      ],
    }),
  }),
  // The cluster's state forbids the operation. `en` and `zh`: the operation's title.
  'cluster.not-now': kind<{ operation: string; state: ReleasedState; en?: string; zh?: string }>({
    retry: true,
    en: (p) => ({
      what: `This operation is not allowed in the cluster’s current state: ${p.en ?? legacyOperationLabels.en[p.operation] ?? p.operation}`,
      found: `cluster state: ${formatReleasedState(p.state, 'en')}`,
      expected: 'a deployed cluster with enough running nodes',
      remedies: [
        { cli: 'Check the cluster’s status: barque status', ui: 'Open the “Overview” page' },
        'Finish the deployment, or recover the unavailable nodes',
      ],
    }),
    zh: (p) => ({
      what: `集群当前的状态不允许此操作：${p.zh ?? legacyOperationLabels.zh[p.operation] ?? p.operation}`,
      found: `当前状态：${formatReleasedState(p.state, 'zh')}`,
      expected: '集群已部署完成，且有足够的成员可用',
      remedies: [{ cli: '查看现状：barque status', ui: '打开“概览”页面' }, '先完成已开始的操作，或恢复缺失的节点'],
    }),
  }),
  'cluster.identity-unknown': kind<{ address: string }>({
    retry: true,
    en: (p) => ({
      what: 'Cannot determine a node’s name in Kubernetes',
      found: `no Node object with the address ${p.address}, and no node certificate in the workspace`,
      expected: 'an available API server, to look up the node by its address',
      remedies: ['Recover an API server and try again', 'Or set the node’s `hostname` to its Kubernetes node name'],
    }),
    zh: (p) => ({
      what: '无法确定节点的 Kubernetes 名称，也不能采信主机自报的名称',
      found: `没有地址为 ${p.address} 的 Node 对象，工作区中也没有它的证书`,
      expected: 'API 可用，以便按地址识别节点',
      remedies: ['恢复一个 API server 后重试', '或在该行的 `hostname` 中填写 Kubernetes 中的节点名'],
    }),
  }),
};
