import { kind, list, type SamplesOf } from '../../problems/define.ts';

const truncatedList = (names: readonly string[], separator = ', '): string =>
  names.length > 20 ? `${list(names.slice(0, 20), separator)} … (${names.length})` : list(names, separator);
const gibibytes = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

type Setting = 'flag' | 'gate' | 'locked-gate' | 'admission-plugin';
const settings: Readonly<Record<Setting, readonly [en: string, zh: string]>> = {
  flag: ['no longer has the flag', '已移除参数'],
  gate: ['no longer has the feature gate', '已移除特性门控'],
  'locked-gate': ['has locked the feature gate', '已锁定特性门控'],
  'admission-plugin': ['no longer has the admission plugin', '已移除准入插件'],
};

/** What prevents an upgrade, and what it costs. */
export const upgradeProblems = {
  // `part` is Kubernetes or etcd; here and below, `runs` is the running version
  'upgrade.downgrade': kind<{ part: string; runs: string; bundle: string }>({
    retry: false,
    en: (p) => ({
      what: `${p.part} cannot be downgraded`,
      found: `${p.bundle} in the bundle`,
      expected: `${p.runs}, which the cluster runs, or newer`,
      remedies: [
        'Choose a newer bundle',
        {
          cli: 'To go back to a backup from before the upgrade: barque restore BACKUP -b EARLIER',
          window: 'To go back, reset the cluster, deploy the earlier bundle and restore a backup from before the upgrade',
        },
      ],
    }),
    zh: (p) => ({
      what: `${p.part} 不能降级`,
      found: `离线包中是 ${p.bundle}`,
      expected: `集群正在运行的 ${p.runs} 或更新的版本`,
      remedies: [
        '请选择更新的离线包',
        {
          cli: '如需回退到升级前的备份：barque restore 备份 -b 旧离线包',
          window: '如需回退，请重置集群，用原来的离线包重新部署，再恢复升级前的备份',
        },
      ],
    }),
  }),
  // `most` is the newest version that one upgrade can reach
  'upgrade.too-far': kind<{ from: string; to: string; most: string }>({
    retry: false,
    en: (p) => ({
      what: 'One upgrade covers three minor versions at most, the largest skew that a kubelet supports',
      found: `${p.from} in the cluster, ${p.to} in the bundle`,
      expected: `a bundle of ${p.most} at most`,
      remedies: [`Upgrade to ${p.most} first`],
    }),
    zh: (p) => ({
      what: '一次升级最多跨三个次版本，这是 kubelet 支持的最大版本偏差',
      found: `集群是 ${p.from}，离线包是 ${p.to}`,
      expected: `不高于 ${p.most} 的离线包`,
      remedies: [`请先升级到 ${p.most}`],
    }),
  }),
  'upgrade.etcd-too-far': kind<{ from: string; to: string }>({
    retry: false,
    en: (p) => ({
      what: 'etcd cannot skip a minor version',
      found: `${p.from} in the cluster, ${p.to} in the bundle`,
      expected: 'the same minor version, or the next',
      remedies: ['Upgrade with a bundle that has the version in between first'],
    }),
    zh: (p) => ({
      what: 'etcd 不能跳过次版本',
      found: `集群是 ${p.from}，离线包是 ${p.to}`,
      expected: '相同或相邻的次版本',
      remedies: ['请先用包含中间版本的离线包升级'],
    }),
  }),
  // intermediate versions are missing from the bundle
  'upgrade.bundle-lacks': kind<{ parts: readonly string[]; from: string; to: string }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle lacks versions that the upgrade must pass through',
      found: `missing: ${truncatedList(p.parts)}`,
      expected: `a bundle for an upgrade from ${p.from}`,
      remedies: [
        {
          cli: `Build one: barque bundle build --from ${p.from} --kubernetes ${p.to}`,
          window: `Build one of ${p.to}, with “Upgrade from” set to ${p.from}`,
        },
      ],
    }),
    zh: (p) => ({
      what: '离线包缺少升级必须经过的中间版本',
      found: `缺少：${truncatedList(p.parts, '、')}`,
      expected: `用于从 ${p.from} 升级的离线包`,
      remedies: [
        {
          cli: `请制作：barque bundle build --from ${p.from} --kubernetes ${p.to}`,
          window: `请制作 ${p.to} 的离线包，并将“升级起点”设为 ${p.from}`,
        },
      ],
    }),
  }),
  'build.no-upgrade-path': kind<{ from: string; to: string }>({
    retry: false,
    en: (p) => ({
      what: 'There is no upgrade between these versions',
      found: `from ${p.from} to ${p.to}`,
      expected: 'a version of the catalogue, such as 1.35, at most three minor versions before the target',
      remedies: ['For a longer upgrade path, build one bundle for every three minor versions'],
    }),
    zh: (p) => ({
      what: '这两个版本之间无法升级',
      found: `从 ${p.from} 到 ${p.to}`,
      expected: '版本目录中的版本（如 1.35），且比目标版本最多低三个次版本',
      remedies: ['跨度更大时，请每三个次版本制作一个离线包'],
    }),
  }),
  'upgrade.unfinished': kind<{ runs: string; recorded: string }>({
    retry: false,
    en: (p) => ({
      what: 'The control plane runs another version than the workspace has recorded',
      found: p.runs,
      expected: `${p.recorded}; an apply would bring that version back`,
      remedies: [`Finish the upgrade, with a bundle of ${p.runs} or newer`],
    }),
    zh: (p) => ({
      what: '控制平面运行的版本与工作区记录的不同',
      found: p.runs,
      expected: `${p.recorded}；执行 apply 会退回该版本`,
      remedies: [`请用 ${p.runs} 或更新的离线包完成升级`],
    }),
  }),
  'upgrade.removed-setting': kind<{ kind: Setting; name: string; path: string; version: string }>({
    retry: false,
    en: (p) => ({
      what: `Kubernetes ${p.version} ${settings[p.kind][0]} ${p.name}`,
      found: `it is set in ${p.path}`,
      expected: 'settings that the new version starts with',
      remedies: [
        'Remove it from the spec, apply that with the present bundle, then upgrade',
        'In an unfinished upgrade no apply works: start the upgrade again with the corrected spec instead',
      ],
    }),
    zh: (p) => ({
      what: `Kubernetes ${p.version} ${settings[p.kind][1]} ${p.name}`,
      found: `${p.path} 中设置了它`,
      expected: '新版本能够启动的设置',
      remedies: [
        '请从配置中删除它，用当前的离线包执行 apply，然后再升级',
        '升级未完成时无法执行 apply：请改用修改后的配置重新开始升级',
      ],
    }),
  }),
  'upgrade.dropped-setting': kind<{ name: string; path: string; version: string }>({
    retry: false,
    en: (p) => ({
      what: `The upgrade drops the setting ${p.name}, which Kubernetes ${p.version} rejects`,
      found: `it is set in ${p.path}`,
      expected: 'settings that the new version starts with',
      remedies: ['Delete it from your own copy of the spec too: an apply cannot bring it back'],
    }),
    zh: (p) => ({
      what: `升级将删除设置 ${p.name}，Kubernetes ${p.version} 的程序不再接受它`,
      found: `${p.path} 中设置了它`,
      expected: '新版本能够启动的设置',
      remedies: ['请同时从您自己保存的配置中删除它：apply 无法再加回该设置'],
    }),
  }),
  'upgrade.changed-settings': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The spec has settings that differ from the last apply, and the upgrade applies them',
      found: truncatedList(p.paths),
      expected: 'only corrections that the new version needs',
      remedies: ['If the changes are unintended, revert them in the spec'],
    }),
    zh: (p) => ({
      what: '配置中的设置与上次应用的不同，升级将采用新的设置',
      found: truncatedList(p.paths, '、'),
      expected: '仅包含新版本所需的修正',
      remedies: ['如非有意修改，请在配置中改回'],
    }),
  }),
  'upgrade.unapplied-settings': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The spec has changed settings that the upgrade does not apply',
      found: truncatedList(p.paths),
      expected: 'the settings that were last applied',
      remedies: ['Apply them before or after the upgrade, or change them back in the spec'],
    }),
    zh: (p) => ({
      what: '配置中有已修改的设置，升级不会采用',
      found: truncatedList(p.paths, '、'),
      expected: '上次应用的设置',
      remedies: ['请在升级之前或之后执行 apply，或在配置中改回'],
    }),
  }),
  'upgrade.apply-afterwards': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'The changed settings do not reach every node in this upgrade',
      found: 'Masters have the new version already',
      expected: 'Components that have the new version keep their settings until the next apply',
      remedies: ['After the upgrade, apply the spec with the new bundle'],
    }),
    zh: () => ({
      what: '修改后的设置在本次升级中不会到达所有节点',
      found: '已有 master 运行新版本',
      expected: '已是新版本的组件在下次 apply 之前仍使用原设置',
      remedies: ['升级完成后，请用新的离线包执行 apply'],
    }),
  }),
  'upgrade.apply-unfinished': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'An apply is unfinished, and the upgrade writes the settings from before it',
      found: `perhaps in place on some nodes: ${truncatedList(p.paths)}`,
      expected: 'the same settings on all nodes',
      remedies: [
        'Apply the spec with the present bundle, with the new settings or with the former ones; then upgrade',
        'If masters have the new version already, finish the upgrade first, and apply then',
      ],
    }),
    zh: (p) => ({
      what: '有一次 apply 尚未完成，而升级会写入此前的设置',
      found: `可能已在部分节点生效：${truncatedList(p.paths, '、')}`,
      expected: '所有节点的设置一致',
      remedies: [
        '请用当前的离线包执行 apply（新设置或原设置均可），然后再升级',
        '如果已有 master 运行新版本，请先完成升级，再执行 apply',
      ],
    }),
  }),
  'upgrade.kubelet-extra-args': kind<{ kind: Setting; name: string; path: string; version: string }>({
    retry: true,
    en: (p) => ({
      what: `The kubelet of ${p.version} ${settings[p.kind][0]} ${p.name}, and would not start`,
      found: `it is in KUBELET_EXTRA_ARGS of ${p.path}`,
      expected: 'flags that the new version starts with',
      remedies: [`Remove it from ${p.path} on this host, then upgrade`],
    }),
    zh: (p) => ({
      what: `${p.version} 的 kubelet ${settings[p.kind][1]} ${p.name}，将无法启动`,
      found: `${p.path} 的 KUBELET_EXTRA_ARGS 中设置了它`,
      expected: '新版本能够启动的参数',
      remedies: [`请从该主机的 ${p.path} 中删除它，然后再升级`],
    }),
  }),
  'upgrade.unmanaged-nodes': kind<{ nodes: readonly string[]; images: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Nodes that joined without Barque are not upgraded, but their kube-proxy and pod network are replaced',
      found: truncatedList(p.nodes),
      expected: `these images on each: ${truncatedList(p.images)}`,
      remedies: [
        {
          cli: 'Import the images there and add --allow-unmanaged. Upgrade their kubelets yourself afterwards',
          window: 'Import the images there and accept these nodes. Upgrade their kubelets yourself afterwards',
        },
        'Or drain and delete these Nodes, and join them again after the upgrade',
      ],
    }),
    zh: (p) => ({
      what: '未经 Barque 加入的节点不会被升级，但其上的 kube-proxy 和网络插件会被替换',
      found: truncatedList(p.nodes, '、'),
      expected: `每个节点上都有这些镜像：${truncatedList(p.images, '、')}`,
      remedies: [
        {
          cli: '请在这些节点上导入镜像，并加上 --allow-unmanaged；之后自行升级其 kubelet',
          window: '请在这些节点上导入镜像，并确认继续；之后自行升级其 kubelet',
        },
        '或排空并删除这些节点，升级后再重新加入',
      ],
    }),
  }),
  // an add-on has a custom image
  'upgrade.own-image': kind<{ name: string; images: readonly string[]; bundled: string }>({
    retry: false,
    en: (p) => ({
      what: `${p.name} keeps its image, which is a custom one or newer than the bundle's`,
      found: truncatedList(p.images),
      expected: p.bundled,
      remedies: ['Check that it supports the new version of Kubernetes, or change it afterwards with kubectl set image'],
    }),
    zh: (p) => ({
      what: `${p.name} 使用的是自定义镜像或比离线包更新的镜像，将保持不变`,
      found: truncatedList(p.images, '、'),
      expected: p.bundled,
      remedies: ['请确认它支持新的 Kubernetes 版本，或在升级后用 kubectl set image 更换'],
    }),
  }),
  'upgrade.alpha-objects': kind<{ api: string; resources: readonly string[]; version: string }>({
    retry: true,
    en: (p) => ({
      what: `Kubernetes ${p.version} cannot read objects that are stored as ${p.api}`,
      found: `that API lists ${list(p.resources)}`,
      expected: 'no objects of an alpha API that is removed',
      remedies: ['Save and delete them before the upgrade, and create them again in the new API version afterwards'],
    }),
    zh: (p) => ({
      what: `Kubernetes ${p.version} 无法读取以 ${p.api} 存储的对象`,
      found: `该 API 中存在 ${list(p.resources, '、')}`,
      expected: '被移除的 Alpha API 中没有对象',
      remedies: ['请在升级前导出并删除这些对象，升级后用新的 API 版本重新创建'],
    }),
  }),
  'upgrade.selinux-mount': kind<{ nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'From 1.37 on, pods with different SELinux labels may fail to start if they share a CSI volume on a node',
      found: `SELinux is enabled on ${truncatedList(p.nodes)}`,
      expected: 'one SELinux label for all pods of a volume',
      remedies: ['Set securityContext.seLinuxChangePolicy to Recursive in such pods before the upgrade'],
    }),
    zh: (p) => ({
      what: '从 1.37 起，SELinux 标签不同的 Pod 在同一节点上共用 CSI 卷时可能无法启动',
      found: `${truncatedList(p.nodes, '、')} 启用了 SELinux`,
      expected: '共用一个卷的 Pod 使用相同的 SELinux 标签',
      remedies: ['请在升级前将这些 Pod 的 securityContext.seLinuxChangePolicy 设为 Recursive'],
    }),
  }),
  'upgrade.cgroup-v1': kind<{ version: string }>({
    retry: false,
    en: (p) => ({
      what: `The kubelet of ${p.version} does not start with cgroup v1`,
      found: 'cgroup v1',
      expected: 'cgroup v2',
      remedies: [
        'Add systemd.unified_cgroup_hierarchy=1 to the kernel command line, and reboot the node',
        'Or set merge.kubeadm.kubelet.failCgroupV1 to false, and apply that with the present bundle',
      ],
    }),
    zh: (p) => ({
      what: `${p.version} 的 kubelet 在 cgroup v1 上无法启动`,
      found: 'cgroup v1',
      expected: 'cgroup v2',
      remedies: [
        '请在内核命令行中加入 systemd.unified_cgroup_hierarchy=1 并重启节点',
        '或将 merge.kubeadm.kubelet.failCgroupV1 设为 false，并用当前的离线包执行 apply',
      ],
    }),
  }),
  'upgrade.kernel': kind<{ found: string; needs: string; version: string }>({
    retry: false,
    en: (p) => ({
      what: `The kernel is older than Kubernetes ${p.version} supports`,
      found: p.found,
      expected: `${p.needs} or newer`,
      remedies: ['Install a newer kernel, and reboot the node'],
    }),
    zh: (p) => ({
      what: `内核低于 Kubernetes ${p.version} 支持的版本`,
      found: p.found,
      expected: `${p.needs} 或更新`,
      remedies: ['请安装更新的内核并重启节点'],
    }),
  }),
  'upgrade.no-room': kind<{ path: string; free: number; needed: number }>({
    retry: true,
    en: (p) => ({
      what: 'There is too little disk space for the new images',
      found: `${gibibytes(p.free)} free in ${p.path}`,
      expected: gibibytes(p.needed),
      remedies: ['Free some space, or enlarge the disk'],
    }),
    zh: (p) => ({
      what: '磁盘空间不足以导入新镜像',
      found: `${p.path} 剩余 ${gibibytes(p.free)}`,
      expected: gibibytes(p.needed),
      remedies: ['请清理空间或扩容磁盘'],
    }),
  }),
  'upgrade.edited-manifests': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Manifests of the control plane were edited by hand, and the upgrade regenerates them from the spec',
      found: list(p.paths),
      expected: 'manifests as kubeadm wrote them',
      remedies: [
        'Move the changes into merge.kubeadm.cluster of the spec, and apply that with the present bundle',
        { cli: 'Or accept their loss with --discard-edits', window: 'Or accept their loss' },
      ],
    }),
    zh: (p) => ({
      what: '控制平面的清单被手动修改过，而升级会按配置重新生成它们',
      found: list(p.paths, '、'),
      expected: 'kubeadm 生成的原始清单',
      remedies: [
        '请将修改写入配置的 merge.kubeadm.cluster，并用当前的离线包执行 apply',
        { cli: '或加 --discard-edits 放弃这些修改', window: '或放弃这些修改' },
      ],
    }),
  }),
  'upgrade.removed-apis': kind<{ apis: readonly string[]; hours: number }>({
    retry: false,
    en: (p) => ({
      what: 'Clients use APIs that the new version removes',
      found: `${truncatedList(p.apis)}, since this API server started ${p.hours} h ago`,
      expected: 'APIs that the new version serves',
      remedies: [
        'Update those clients and manifests first. In an audit log their requests have the annotation k8s.io/removed-release',
      ],
    }),
    zh: (p) => ({
      what: '有客户端在使用新版本已移除的 API',
      found: `${truncatedList(p.apis, '、')}（自该 API server 于 ${p.hours} 小时前启动以来）`,
      expected: '新版本仍提供的 API',
      remedies: ['请先更新这些客户端和清单。审计日志中，它们的请求带有注解 k8s.io/removed-release'],
    }),
  }),
  'upgrade.apis-unknown': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'It is not known whether clients use APIs that the new version removes',
      found: 'an API server that did not report its metrics',
      expected: 'the metric apiserver_requested_deprecated_apis',
      remedies: ['Check the API server, and plan the upgrade again'],
    }),
    zh: () => ({
      what: '无法确定是否有客户端在使用新版本已移除的 API',
      found: 'API server 没有返回指标',
      expected: '指标 apiserver_requested_deprecated_apis',
      remedies: ['请检查该 API server，然后重新预览升级'],
    }),
  }),
  'upgrade.single-replicas': kind<{ workloads: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Workloads with a single replica are down while their node is drained',
      found: truncatedList(p.workloads),
      expected: 'two replicas and a disruption budget, for what must stay up',
      remedies: ['Scale them up first, or accept the interruption'],
    }),
    zh: (p) => ({
      what: '只有一个副本的工作负载在节点排空期间会中断',
      found: truncatedList(p.workloads, '、'),
      expected: '不能中断的服务至少有两个副本，并配置 PodDisruptionBudget',
      remedies: ['请先扩容，或接受这次中断'],
    }),
  }),
  'upgrade.window-blocked': kind<{ count: number }>({
    retry: false,
    en: (p) => ({
      what: 'Staging can proceed, but the upgrade itself would be refused now',
      found: `blockers of a drain or the backup, listed next: ${p.count}`,
      expected: 'no blockers in the maintenance window',
      remedies: ['Resolve them before the maintenance window, and check with a dry run of the upgrade'],
    }),
    zh: (p) => ({
      what: '可以预分发，但升级本身目前会被拒绝',
      found: `有 ${p.count} 个阻碍排空或备份的问题，列在下方`,
      expected: '维护窗口内没有阻碍',
      remedies: ['请在维护窗口之前解决，并通过预览升级来确认'],
    }),
  }),
  'upgrade.still-staged': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'An unreachable node keeps its staged images and binaries',
      found: 'no SSH connection',
      expected: 'a reachable node',
      remedies: ['Remove the staged files again when the node is reachable'],
    }),
    zh: () => ({
      what: '无法连接的节点会保留预分发的镜像和程序',
      found: '没有 SSH 连接',
      expected: '节点可以连接',
      remedies: ['节点恢复连接后，请再次移除预分发的文件'],
    }),
  }),
  'bundle.delta': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'The file has only the difference to an earlier bundle',
      found: p.path,
      expected: 'a whole bundle',
      remedies: [
        {
          cli: 'Join the two first: barque bundle join DELTA --base EARLIER -o WHOLE',
          window: 'Join the two first, as the handbook describes under “Upgrade”',
        },
      ],
    }),
    zh: (p) => ({
      what: '该文件只包含与旧离线包的差异',
      found: p.path,
      expected: '完整的离线包',
      remedies: [
        { cli: '请先合并：barque bundle join 增量包 --base 旧离线包 -o 完整离线包', window: '请先按手册“升级”一节将两者合并' },
      ],
    }),
  }),
  'bundle.no-delta': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle is complete, and needs no base',
      found: p.path,
      expected: 'a delta',
      remedies: ['Use it as it is, or check the order of the two files'],
    }),
    zh: (p) => ({
      what: '该离线包是完整的，无需合并',
      found: p.path,
      expected: '增量包',
      remedies: ['请直接使用它，或检查两个文件是否写反'],
    }),
  }),
  'bundle.other-base': kind<{ path: string; parts: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The delta was made for another base',
      found: `${p.path} lacks ${truncatedList(p.parts)}`,
      expected: 'the bundle that the delta was made with',
      remedies: ['Choose that bundle, or bring the whole new one'],
    }),
    zh: (p) => ({
      what: '增量包是基于另一个离线包制作的',
      found: `${p.path} 缺少 ${truncatedList(p.parts, '、')}`,
      expected: '制作增量包时所用的离线包',
      remedies: ['请选择那个离线包，或带来完整的新离线包'],
    }),
  }),
};

const bundle = '/media/site.barque';
const part = 'registry.k8s.io/pause:3.10.1';

export const upgradeSamples: SamplesOf<typeof upgradeProblems> = {
  'upgrade.downgrade': [{ part: 'Kubernetes', runs: '1.36.8', bundle: '1.35.12' }],
  'upgrade.too-far': [{ from: '1.32.13', to: '1.37.3', most: '1.35' }],
  'upgrade.etcd-too-far': [{ from: '3.5.24', to: '3.7.0' }],
  'upgrade.bundle-lacks': [{ parts: ['Kubernetes 1.36'], from: '1.35', to: '1.37.3' }],
  'build.no-upgrade-path': [{ from: '1.32', to: '1.37.3' }],
  'upgrade.unfinished': [{ runs: '1.36.8', recorded: '1.35.12' }],
  'upgrade.removed-setting': [
    { kind: 'gate', name: 'BtreeWatchCache', path: 'merge.kubeadm.cluster.apiServer.extraArgs', version: '1.37' },
  ],
  'upgrade.dropped-setting': [{ name: 'EtcdLearnerMode', path: 'merge.kubeadm.cluster.featureGates', version: '1.33' }],
  'upgrade.changed-settings': [{ paths: ['merge.kubeadm.cluster.apiServer.extraArgs.runtime-config'] }],
  'upgrade.unapplied-settings': [{ paths: ['merge.kubeadm.kubeProxy.mode'] }],
  'upgrade.apply-afterwards': [{}],
  'upgrade.apply-unfinished': [{ paths: ['hardening'] }],
  'upgrade.kubelet-extra-args': [
    { kind: 'flag', name: 'pod-infra-container-image', path: '/etc/default/kubelet', version: '1.35' },
  ],
  'upgrade.unmanaged-nodes': [{ nodes: ['gpu-1 (v1.36.8)'], images: ['registry.k8s.io/kube-proxy:v1.37.3'] }],
  'upgrade.own-image': [
    { name: 'coredns', images: ['example.com/coredns:1.14-ldap'], bundled: 'registry.k8s.io/coredns/coredns:v1.14.6' },
  ],
  'upgrade.alpha-objects': [{ api: 'scheduling.k8s.io/v1alpha2', resources: ['podgroups'], version: '1.37' }],
  'upgrade.selinux-mount': [{ nodes: ['w1', 'w2'] }],
  'upgrade.cgroup-v1': [{ version: '1.35.12' }],
  'upgrade.kernel': [{ found: '3.10.0', needs: '4.19', version: '1.32.13' }],
  'upgrade.no-room': [{ path: '/var/lib/barque/containerd', free: 2 ** 30, needed: 2 ** 31 }],
  'upgrade.edited-manifests': [{ paths: ['/etc/kubernetes/manifests/kube-apiserver.yaml'] }],
  'upgrade.removed-apis': [{ apis: ['flowcontrol.apiserver.k8s.io/v1beta3 flowschemas (1.32)'], hours: 72 }],
  'upgrade.apis-unknown': [{}],
  'upgrade.single-replicas': [{ workloads: ['shop/database'] }],
  'upgrade.window-blocked': [{ count: 2 }],
  'upgrade.still-staged': [{}],
  'bundle.delta': [{ path: bundle }],
  'bundle.no-delta': [{ path: bundle }],
  'bundle.other-base': [{ path: bundle, parts: [part] }],
};
