import type { LocalizedText } from '../model/language.ts';
import type { Notice, StepName } from './care.ts';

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
  snapshot: {
    en: 'save an etcd snapshot, and store an encrypted copy in the workspace',
    zh: '保存 etcd 快照，加密后复制到工作区',
  },
  'prepare-restore': {
    en: 'copy the snapshot, and restore it next to etcd’s current data',
    zh: '发送快照，并恢复到 etcd 数据旁的临时目录',
  },
  'stop-control-plane': { en: 'stop the kubelet, the control plane and etcd', zh: '停止 kubelet、控制平面和 etcd' },
  'swap-data': { en: 'replace etcd’s data, and keep the previous data', zh: '替换 etcd 数据，并保留原数据' },
  'start-control-plane': { en: 'start etcd, the kubelet and the control plane', zh: '启动 etcd、kubelet 和控制平面' },
  'restart-kubelets': { en: 'restart the other kubelets', zh: '重启其他节点的 kubelet' },
  'remove-leftovers': {
    en: 'remove Barque’s temporary files, and old etcd data left by restores',
    zh: '删除 Barque 的临时文件，以及恢复时保留的 etcd 原数据',
  },
  forget: { en: 'remove the host records; the workspace keeps its backups', zh: '清除主机记录；工作区中的备份会保留' },
};

/** What the operator has to know before an operation. */
export const noticeTexts: Readonly<Record<Notice, LocalizedText>> = {
  'api-interrupted': {
    en: 'An API server is unavailable while it restarts. Running pods are not affected.',
    zh: 'API server 重启期间无法应答。正在运行的 Pod 不受影响。',
  },
  'copied-kubeconfigs': {
    en: 'Copies of admin.conf outside /root/.kube keep their old certificate: copy the file again.',
    zh: '/root/.kube 以外的 admin.conf 副本仍使用旧证书，请重新复制。',
  },
  'data-lost': {
    en: 'Every change since the backup is lost, and the API is down until the restore has finished. Volumes are not restored.',
    zh: '备份之后的所有更改都会丢失，恢复完成前 API 不可用。存储卷不会恢复。',
  },
  'revision-not-bumped': {
    en: 'This etcd cannot bump the revision, so controllers may keep stale caches. Afterwards restart the pods that watch the API: CoreDNS, kube-proxy, the CNI, ingress controllers and operators.',
    zh: '此版本的 etcd 不支持提升 revision，控制器的缓存可能过期。恢复后请重启 watch API 的 Pod：CoreDNS、kube-proxy、CNI、Ingress 控制器和各 Operator。',
  },
};
