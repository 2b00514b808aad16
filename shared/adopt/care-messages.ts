import type { LocalizedText } from '../model/language.ts';
import type { Notice } from './care.ts';

export const stepLabels: Readonly<Record<StepName, LocalizedText>> = {
  sign: {
    en: 'sign new certificates with the same names, keys and lifetimes',
    zh: '签发新证书，名称、密钥和有效期长度不变',
  },
  'replace-certificates': { en: 'replace certificates', zh: '替换证书' },
  restart: { en: 'restart components', zh: '重启组件' },
  'await-ready': { en: 'wait until etcd and the API server are ready', zh: '等待 etcd 和 API server 就绪' },
  'renew-others': {
    en: 'list the nodes, and renew the certificates of nodes that could not be discovered while the API was down',
    zh: '列出节点，并为 API 不可用期间未能发现的节点续期证书',
  },
  'await-endpoint': { en: 'wait until the control plane endpoint is ready', zh: '等待控制平面端点就绪' },
  'sign-ca': {
    en: 're-sign the CA certificates for ten years, with the same names and keys',
    zh: '重新签发 CA，有效期十年，名称和密钥不变',
  },
  'replace-ca': {
    en: 'replace the CA certificates, including those in kubeconfigs',
    zh: '替换 CA 证书，包括 kubeconfig 中的副本',
  },
  'publish-ca': { en: 'update the CA in the cluster-info ConfigMap', zh: '更新 ConfigMap cluster-info 中的 CA' },
  snapshot: {
    en: 'save an etcd snapshot, and store an encrypted copy in the workspace',
    zh: '保存 etcd 快照，加密后复制到工作区',
  },
  'install-timer': { en: 'install a systemd timer that saves etcd snapshots', zh: '安装用于保存 etcd 快照的 systemd 定时器' },
  'test-timer': { en: 'take the first scheduled snapshot now', zh: '立即保存第一份定时快照' },
  'remove-timer': { en: 'remove Barque’s backup timer', zh: '删除 Barque 的备份定时器' },
  'fetch-snapshot': {
    en: 'store an encrypted copy of the scheduled snapshot in the workspace',
    zh: '将定时快照加密后复制到工作区',
  },
  'prepare-restore': {
    en: 'copy the snapshot, and restore it next to etcd’s current data',
    zh: '发送快照，并恢复到 etcd 数据旁的临时目录',
  },
  'stop-control-plane': { en: 'stop the kubelet, the control plane and etcd', zh: '停止 kubelet、控制平面和 etcd' },
  'swap-data': { en: 'replace etcd’s data, and keep the previous data', zh: '替换 etcd 数据，并保留原数据' },
  'start-control-plane': { en: 'start etcd, the kubelet and the control plane', zh: '启动 etcd、kubelet 和控制平面' },
  'restart-kubelets': { en: 'restart the other kubelets', zh: '重启其他节点的 kubelet' },
  compact: { en: 'compact etcd’s history', zh: '压缩 etcd 的历史版本' },
  defragment: { en: 'defragment the etcd member', zh: '整理 etcd 成员的碎片' },
  disarm: { en: 'check the database size, and disarm the NOSPACE alarm', zh: '检查数据库大小，并解除 NOSPACE 告警' },
  cordon: { en: 'cordon the node', zh: '停止向节点调度' },
  drain: { en: 'cordon and drain the node', zh: '停止调度并排空节点' },
  reboot: { en: 'reboot the host, and wait until the node is Ready', zh: '重启主机，并等待节点就绪' },
  uncordon: { en: 'uncordon the node, if Barque cordoned it', zh: '恢复调度（仅限由 Barque 停止调度的节点）' },
  'await-workloads': { en: 'wait until the evicted workloads are available again', zh: '等待被驱逐的工作负载恢复可用' },
  'create-namespace': { en: 'create a namespace for the test writes', zh: '创建用于测试写入的命名空间' },
  'inject-fault': { en: 'inject a fault, and measure the API’s downtime', zh: '注入故障，并测量 API 的中断时间' },
  'remove-objects': {
    en: 'remove Barque’s test namespaces, node labels and annotations',
    zh: '删除 Barque 的测试命名空间、节点标签和注解',
  },
  'remove-leftovers': {
    en: 'remove Barque’s temporary files and the old etcd data that restores left behind',
    zh: '删除 Barque 的临时文件，以及恢复时保留的 etcd 原数据',
  },
  forget: { en: 'remove the host records; the workspace keeps its backups', zh: '清除主机记录；工作区中的备份会保留' },
};

/** What the operator has to know before an operation. */
export const noticeTexts: Readonly<Record<Notice, LocalizedText>> = {
  'api-interrupted': { en: 'An API server is unavailable while it restarts.', zh: 'API server 重启期间无法应答。' },
  'copied-kubeconfigs': {
    en: 'Copies of admin.conf outside /root/.kube keep their old certificate: replace them with the new admin.conf.',
    zh: '/root/.kube 以外的 admin.conf 副本仍使用旧证书，请重新复制。',
  },
  'ca-copies': {
    en: 'Running pods keep the previous CA certificate, as do kubeconfigs stored outside the hosts. Before that certificate expires, distribute new kubeconfigs, and restart the pods that use the API: kube-proxy, CoreDNS, the CNI, ingress controllers and operators.',
    zh: 'Pod 和主机之外的 kubeconfig 仍使用原 CA 证书。请在其到期前分发新的 kubeconfig，并重启访问 API 的 Pod：kube-proxy、CoreDNS、CNI、Ingress 控制器和各 Operator。',
  },
  'snapshots-unencrypted': {
    en: 'Scheduled snapshots stay on the etcd hosts, unencrypted and readable only by root. Fetch one regularly to have a copy elsewhere.',
    zh: '定时快照保存在 etcd 所在主机上，未加密，仅 root 可读。请定期取回，以便在别处保留副本。',
  },
  'snapshots-deleted': {
    en: 'The scheduled snapshots on the hosts. To keep the newest one, fetch it first.',
    zh: '主机上的定时快照。如需保留最新的一份，请先取回。',
  },
  'kept-data-deleted': {
    en: 'The previous etcd data that restores have kept on the hosts. It may be the only copy of the state before a restore.',
    zh: '历次恢复在主机上保留的 etcd 原数据。这可能是恢复前状态的唯一副本。',
  },
  'not-drained': {
    en: 'Nodes are not drained: their pods stop until the host is back.',
    zh: '节点不会被排空：其上的 Pod 将停止，直到主机恢复。',
  },
  'faults-injected': {
    en: 'Each fault may interrupt the API, and pods on a master are unreachable while that master is isolated. A timer on the host reverts each fault after a few seconds. Only the API is measured, not DNS or pod traffic.',
    zh: '每个故障都可能使 API 中断，被隔离的 master 上的 Pod 在此期间无法访问。主机上的定时器会在数秒后恢复故障。只测量 API，不测量 DNS 和 Pod 通信。',
  },
  'data-lost': { en: 'Every change to Kubernetes objects since the backup.', zh: '备份之后对 Kubernetes 对象的所有更改。' },
  'api-down': { en: 'The API is down until the restore has finished.', zh: '恢复完成前 API 不可用。' },
  'snapshot-version-assumed': {
    en: 'The backup gets the CAs and keys that the hosts have now, and the Kubernetes version of the API server images that the snapshot names.',
    zh: '备份中的 CA 和密钥取自主机的当前状态，Kubernetes 版本取自快照中记录的 API server 镜像。',
  },
  'revision-not-bumped': {
    en: 'This etcd version cannot bump the revision during a restore, so controllers may keep stale caches. Afterwards restart the pods that watch the API: CoreDNS, kube-proxy, the CNI, ingress controllers and operators.',
    zh: '此版本的 etcd 不支持提升 revision，控制器的缓存可能过期。恢复后请重启 watch API 的 Pod：CoreDNS、kube-proxy、CNI、Ingress 控制器和各 Operator。',
  },
};
