import { pinnedLabel } from '../../../health/problems/define.ts';
import { kind, list, type SamplesOf } from '../../../problems/define.ts';
import { truncatedList } from './truncated-list.ts';

const gibibytes = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

/** Findings of the upgrade's preflight about nodes and workloads. */
export const upgradePreflightProblems = {
  'upgrade.unmanaged-nodes': kind<{ nodes: readonly string[]; images: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Nodes that were joined outside Barque are not upgraded, but their kube-proxy and pod network are replaced',
      found: truncatedList(p.nodes),
      expected: `these images present on each such node: ${truncatedList(p.images)}`,
      remedies: [
        {
          cli: 'Import the images on those nodes and add --allow-unmanaged. Upgrade their kubelets yourself afterwards',
          ui: 'Import the images on those nodes and acknowledge this problem. Upgrade their kubelets yourself afterwards',
        },
        `Pin each image, or the kubelet deletes it from a nearly full disk: \`ctr -n k8s.io images label IMAGE ${pinnedLabel}\``,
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
          ui: '请在这些节点上导入镜像，并确认继续；之后自行升级其 kubelet',
        },
        `请固定每个镜像，否则磁盘将满时 kubelet 会将其删除：\`ctr -n k8s.io images label IMAGE ${pinnedLabel}\``,
        '或排空并删除这些节点，升级后再重新加入',
      ],
    }),
  }),
  // an add-on has a custom image
  'upgrade.own-image': kind<{ name: string; images: readonly string[]; bundled: string }>({
    retry: false,
    en: (p) => ({
      what: `${p.name} is not upgraded: its image is custom or newer than the bundle's`,
      found: truncatedList(p.images),
      expected: p.bundled,
      remedies: [
        'Check that the image supports the new version of Kubernetes, or change the image after the upgrade with kubectl set image',
      ],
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
      found: `existing objects in that API: ${list(p.resources)}`,
      expected: 'no objects stored in a removed alpha API',
      remedies: ['Export and delete these objects before the upgrade, and recreate them in the new API version afterwards'],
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
      what: 'From Kubernetes 1.37 on, pods with different SELinux labels may fail to start if they share a CSI volume on a node',
      found: `SELinux is enabled on ${truncatedList(p.nodes)}`,
      expected: 'the same SELinux label on all pods that share a volume',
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
      what: `Kubelet ${p.version} does not start with cgroup v1`,
      found: 'cgroup v1',
      expected: 'cgroup v2',
      remedies: [
        'Add systemd.unified_cgroup_hierarchy=1 to the kernel command line, and reboot the node',
        'Or set merge.kubeadm.kubelet.failCgroupV1 to false, and apply the spec with the current bundle',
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
      what: 'Insufficient disk space for the upgrade',
      found: `${gibibytes(p.free)} free in ${p.path}`,
      expected: gibibytes(p.needed),
      remedies: ['Free up space, or enlarge the disk'],
    }),
    zh: (p) => ({
      what: '磁盘空间不足以进行升级',
      found: `${p.path} 剩余 ${gibibytes(p.free)}`,
      expected: gibibytes(p.needed),
      remedies: ['请清理空间或扩容磁盘'],
    }),
  }),
  'upgrade.removed-apis': kind<{ apis: readonly string[]; hours: number }>({
    retry: false,
    en: (p) => ({
      what: 'Clients use APIs that the new version removes',
      found: `${truncatedList(p.apis)}, requested since this API server started ${p.hours} h ago`,
      expected: 'APIs that the new version serves',
      remedies: [
        'First update the clients and manifests that use these APIs. In the audit log, their requests have the annotation k8s.io/removed-release',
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
      what: 'Cannot determine whether clients use APIs that the new version removes',
      found: 'the API server returned no metrics',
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
      expected: 'two replicas and a disruption budget for critical workloads',
      remedies: ['Scale up these workloads first, or accept the downtime'],
    }),
    zh: (p) => ({
      what: '只有一个副本的工作负载在节点排空期间会中断',
      found: truncatedList(p.workloads, '、'),
      expected: '不能中断的服务至少有两个副本，并配置 PodDisruptionBudget',
      remedies: ['请先扩容，或接受这次中断'],
    }),
  }),
  // staging (copying images and binaries to the nodes in advance) found blockers for the later maintenance window
  'upgrade.window-blocked': kind<{ count: number }>({
    retry: false,
    en: (p) => ({
      what: 'Staging can proceed, but the upgrade itself is currently blocked',
      found: `problems that block a drain or the backup (listed below): ${p.count}`,
      expected: 'no blockers when the maintenance window starts',
      remedies: ['Resolve these problems before the maintenance window, and check with a dry run of the upgrade'],
    }),
    zh: (p) => ({
      what: '可以预分发，但升级本身目前会被拒绝',
      found: `有 ${p.count} 个阻碍排空或备份的问题，列在下方`,
      expected: '维护窗口开始前没有阻碍',
      remedies: ['请在维护窗口之前解决，并通过预览升级来确认'],
    }),
  }),
  'upgrade.still-staged': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'Staged images and binaries cannot be removed from an unreachable node',
      found: 'no SSH connection',
      expected: 'a reachable node',
      remedies: ['Retry removing the staged files when the node is reachable'],
    }),
    zh: () => ({
      what: '无法连接的节点会保留预分发的镜像和程序',
      found: '没有 SSH 连接',
      expected: '节点可以连接',
      remedies: ['节点恢复连接后，请再次移除预分发的文件'],
    }),
  }),
};

export const upgradePreflightSamples: SamplesOf<typeof upgradePreflightProblems> = {
  'upgrade.unmanaged-nodes': [{ nodes: ['gpu-1 (v1.36.8)'], images: ['registry.k8s.io/kube-proxy:v1.37.3'] }],
  'upgrade.own-image': [
    { name: 'coredns', images: ['example.com/coredns:1.14-ldap'], bundled: 'registry.k8s.io/coredns/coredns:v1.14.6' },
  ],
  'upgrade.alpha-objects': [{ api: 'scheduling.k8s.io/v1alpha2', resources: ['podgroups'], version: '1.37' }],
  'upgrade.selinux-mount': [{ nodes: ['w1', 'w2'] }],
  'upgrade.cgroup-v1': [{ version: '1.35.12' }],
  'upgrade.kernel': [{ found: '3.10.0', needs: '4.19', version: '1.32.13' }],
  'upgrade.no-room': [{ path: '/var/lib/barque/containerd', free: 2 ** 30, needed: 2 ** 31 }],
  'upgrade.removed-apis': [{ apis: ['flowcontrol.apiserver.k8s.io/v1beta3 flowschemas (1.32)'], hours: 72 }],
  'upgrade.apis-unknown': [{}],
  'upgrade.single-replicas': [{ workloads: ['shop/database'] }],
  'upgrade.window-blocked': [{ count: 2 }],
  'upgrade.still-staged': [{}],
};
