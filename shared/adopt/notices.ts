import type { LocalizedText } from '../model/language.ts';
import type { Problem } from '../problems/problem.ts';

/** What the operator has to know before an operation. */
export const noticeTexts = {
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
  'api-down': { en: 'The API is down until the restore has finished.', zh: '恢复完成前 API 不可用。' },
  'snapshot-version-assumed': {
    en: 'The backup gets the CAs and keys that the hosts have now, and the Kubernetes version of the API server images that the snapshot names.',
    zh: '备份中的 CA 和密钥取自主机的当前状态，Kubernetes 版本取自快照中记录的 API server 镜像。',
  },
  'revision-not-bumped': {
    en: 'This etcd version cannot bump the revision during a restore, so controllers may keep stale caches. Afterwards restart the pods that watch the API: CoreDNS, kube-proxy, the CNI, ingress controllers and operators.',
    zh: '此版本的 etcd 不支持提升 revision，控制器的缓存可能过期。恢复后请重启 watch API 的 Pod：CoreDNS、kube-proxy、CNI、Ingress 控制器和各 Operator。',
  },
} satisfies Record<string, LocalizedText>;
export type Notice = keyof typeof noticeTexts;

/** The problems of a successful run that tell of work left undone. Who has rights after a restore is only a notice. */
export const listOmissions = (problems: readonly Problem[]): Problem[] =>
  problems.filter(({ code }) => code !== 'kubeconfig.restored');
