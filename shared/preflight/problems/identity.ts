import { kind, list } from '../../problems/define.ts';

/** Invalid or duplicate host names and machine-ids, and residual files of other clusters. */
export const identityProblems = {
  'check.hostname-duplicate': kind<{ hostname: string; nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Two hosts have the same host name',
      found: `${list(p.nodes)} are all named ${p.hostname}`,
      expected: 'a different host name for every node, because Kubernetes identifies nodes by it',
      remedies: [
        'Set another host name for the node (`hostname`); Barque will change it on the host',
        'Or change it on the host: hostnamectl set-hostname NAME',
      ],
    }),
    zh: (p) => ({
      what: '两台主机的主机名相同',
      found: `${list(p.nodes, '、')} 的主机名都是 ${p.hostname}`,
      expected: '每个节点的主机名唯一，Kubernetes 以主机名区分节点',
      remedies: ['为该节点另设主机名（`hostname`），由 Barque 修改', '或在主机上修改：hostnamectl set-hostname 名称'],
    }),
  }),
  'check.hostname-invalid': kind<{ hostname: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host name is not a valid Kubernetes node name',
      found: p.hostname === '' ? 'no host name' : p.hostname,
      expected: 'lower-case letters, digits, `-` and `.`, at most 63 characters, not localhost',
      remedies: ['Set another host name for the node (`hostname`); Barque will change it on the host'],
    }),
    zh: (p) => ({
      what: '主机名不能用作 Kubernetes 节点名',
      found: p.hostname === '' ? '没有主机名' : p.hostname,
      expected: '小写字母、数字、`-` 和 `.`，最多 63 个字符，且不是 localhost',
      remedies: ['为该节点另设主机名（`hostname`），由 Barque 修改'],
    }),
  }),
  // `by`: the spec path or the service that already uses the name
  'check.hostname-taken': kind<{ hostname: string; by: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host name is already in use',
      found: `${p.hostname} is taken by: ${p.by}`,
      expected: 'an unused name; otherwise all nodes would send this host the traffic meant for the name’s current owner',
      remedies: [
        'Set another host name for the node (`hostname`); Barque will change it on the host',
        'If you did not set this host name, find out who did before you continue',
      ],
    }),
    zh: (p) => ({
      what: '主机名已属于其他对象',
      found: `${p.hostname} 已被占用：${p.by}`,
      expected: '未被占用的名称，否则所有节点会把发往该对象的流量发到本主机',
      remedies: ['为该节点另设主机名（`hostname`），由 Barque 修改', '如果不是您设置的主机名，请先查明是谁设置的'],
    }),
  }),
  'cluster.host-renamed': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host name has changed since the host joined the cluster',
      found: p.found,
      expected: `${p.expected}, its Kubernetes node name`,
      remedies: [
        `Restore it: hostnamectl set-hostname ${p.expected}`,
        'Kubernetes treats a renamed host as a different node: to keep the new name, you must remove the node and join it again',
      ],
    }),
    zh: (p) => ({
      what: '主机名与它对应的节点名不一致',
      found: p.found,
      expected: `${p.expected}（它的 Kubernetes 节点名）`,
      remedies: [`改回原来的主机名：hostnamectl set-hostname ${p.expected}`, '改名后的节点等于另一个节点，需要先移除再加入'],
    }),
  }),
  'cluster.host-replaced': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'The machine-id has changed since the host joined the cluster',
      found: p.found,
      expected: p.expected,
      remedies: [
        'If this address now belongs to another machine, correct the node’s address',
        'If only the machine-id was regenerated, accept this finding',
      ],
    }),
    zh: (p) => ({
      what: '主机的 machine-id 与加入集群时不同',
      found: p.found,
      expected: p.expected,
      remedies: ['如果是另一台机器占用了该地址，请更正地址', '如果只是重新生成了 machine-id，可以接受此项'],
    }),
  }),
  'check.machine-id-duplicate': kind<{ machineId: string; nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Hosts were cloned and share a machine-id',
      found: `${list(p.nodes)} have ${p.machineId}`,
      expected: 'a different machine-id on every host',
      remedies: [
        'Let Barque regenerate the IDs during deployment (`clones`)',
        'Or run on all hosts but one: rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup, then restart the host',
      ],
    }),
    zh: (p) => ({
      what: '主机是克隆的，machine-id 相同',
      found: `${list(p.nodes, '、')} 的 machine-id 都是 ${p.machineId}`,
      expected: '每台主机的 machine-id 唯一',
      remedies: [
        '由部署过程重新生成（`clones`）',
        '或除一台外，在其余主机上执行：rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup，然后重启',
      ],
    }),
  }),
  'check.other-cluster': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host belongs to another cluster deployed by Barque',
      found: `cluster ${p.found}`,
      expected: `a host that belongs to no cluster, or to this one (${p.expected})`,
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
      what: 'The host has a Kubernetes or etcd installation that Barque did not create',
      found: list(p.paths),
      expected: 'a host that belongs to no cluster',
      remedies: [
        'Check this node’s address: it may point to a host that is already in use',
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
      expected: 'an empty directory: the kubelet deletes anything there that does not belong to one of its pods',
      remedies: ['Choose a dedicated directory in `storage`'],
    }),
    zh: (p) => ({
      what: 'kubelet 会删除此目录中的文件',
      found: `${p.path} 不是空目录`,
      expected: '空目录：kubelet 会删除其中所有不属于其 Pod 的内容',
      remedies: ['请在 `storage` 中指定专用目录'],
    }),
  }),
  // `found`: the value of KUBELET_EXTRA_ARGS
  'check.kubelet-arguments': kind<{ found: string }>({
    retry: false,
    en: (p) => ({
      what: 'The kubelet has extra arguments, possibly from a previous cluster',
      found: `KUBELET_EXTRA_ARGS=${p.found}`,
      expected: 'only arguments that this kubelet version supports: an unknown flag prevents it from starting',
      remedies: [
        'Delete the file if it is no longer needed: /etc/sysconfig/kubelet, or /etc/default/kubelet on Debian and Ubuntu',
      ],
    }),
    zh: (p) => ({
      what: 'kubelet 会使用之前的集群可能遗留的参数',
      found: `KUBELET_EXTRA_ARGS=${p.found}`,
      expected: '只有当前版本 kubelet 支持的参数：出现未知参数时 kubelet 无法启动',
      remedies: ['如已不需要，请删除该文件：/etc/sysconfig/kubelet（Debian 和 Ubuntu 为 /etc/default/kubelet）'],
    }),
  }),
  // practice mode uses simulated hosts and a bundle of empty binaries
  'check.practice': kind<{ bundle: 'practice' | 'real' }>({
    retry: false,
    en: (p) => ({
      what: 'Practice bundles and simulated hosts cannot be mixed with real ones',
      found: p.bundle === 'practice' ? 'a practice bundle on a real host' : 'a real bundle on a simulated host',
      expected: 'practice bundles only on simulated hosts, and real bundles only on real hosts',
      remedies:
        p.bundle === 'practice'
          ? ['Choose a bundle with real binaries: a practice bundle has none']
          : ['Choose the bundle created by practice mode'],
    }),
    zh: (p) => ({
      what: '演练离线包与真实主机不能混用',
      found: p.bundle === 'practice' ? '在真实主机上使用了演练离线包' : '在演练主机上使用了真实离线包',
      expected: '演练主机只使用演练离线包，真实主机只使用真实离线包',
      remedies: p.bundle === 'practice' ? ['选择真实离线包：演练离线包中没有可用的程序'] : ['选择演练模式生成的离线包'],
    }),
  }),
};
