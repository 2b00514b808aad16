// The kinds of steps that only adopted clusters have. Each `title` is a stored id and cannot change.
import type { StepKind } from '../plan/step-kind.ts';

export const sign: StepKind = {
  title: 'sign',
  label: {
    en: 'sign new certificates with the same names, keys and lifetimes',
    zh: '签发新证书，名称、密钥和有效期长度不变',
  },
};
export const replaceCertificates: StepKind = {
  title: 'replace-certificates',
  label: { en: 'replace certificates', zh: '替换证书' },
};
export const restart: StepKind = { title: 'restart', label: { en: 'restart components', zh: '重启组件' }, typicalMs: 15_000 };
export const awaitReady: StepKind = {
  title: 'await-ready',
  label: { en: 'wait until etcd and the API server are ready', zh: '等待 etcd 和 API server 就绪' },
  typicalMs: 25_000,
};
export const renewOthers: StepKind = {
  title: 'renew-others',
  label: {
    en: 'list the nodes, and renew the certificates of nodes that could not be discovered while the API was down',
    zh: '列出节点，并为 API 不可用期间未能发现的节点续期证书',
  },
  typicalMs: 20_000,
};
export const awaitEndpoint: StepKind = {
  title: 'await-endpoint',
  label: { en: 'wait until the control plane endpoint is ready', zh: '等待控制平面端点就绪' },
};
export const signCa: StepKind = {
  title: 'sign-ca',
  label: {
    en: 're-sign the CA certificates for ten years, with the same names and keys',
    zh: '重新签发 CA，有效期十年，名称和密钥不变',
  },
};
export const replaceCa: StepKind = {
  title: 'replace-ca',
  label: {
    en: 'replace the CA certificates, including those in kubeconfigs',
    zh: '替换 CA 证书，包括 kubeconfig 中的副本',
  },
};
export const installTimer: StepKind = {
  title: 'install-timer',
  label: { en: 'install a systemd timer that saves etcd snapshots', zh: '安装用于保存 etcd 快照的 systemd 定时器' },
};
export const testTimer: StepKind = {
  title: 'test-timer',
  label: { en: 'take the first scheduled snapshot now', zh: '立即保存第一份定时快照' },
  typicalMs: 10_000,
};
export const removeTimer: StepKind = {
  title: 'remove-timer',
  label: { en: 'remove Barque’s backup timer', zh: '删除 Barque 的备份定时器' },
};
export const prepareRestore: StepKind = {
  title: 'prepare-restore',
  label: {
    en: 'copy the snapshot, and restore it next to etcd’s current data',
    zh: '发送快照，并恢复到 etcd 数据旁的临时目录',
  },
  typicalMs: 15_000,
};
export const swapData: StepKind = {
  title: 'swap-data',
  label: { en: 'replace etcd’s data, and keep the previous data', zh: '替换 etcd 数据，并保留原数据' },
};
export const removeObjects: StepKind = {
  title: 'remove-objects',
  label: {
    en: 'remove Barque’s test namespaces, node labels and annotations',
    zh: '删除 Barque 的测试命名空间、节点标签和注解',
  },
};
export const removeLeftovers: StepKind = {
  title: 'remove-leftovers',
  label: {
    en: 'remove Barque’s temporary files and the old etcd data that restores left behind',
    zh: '删除 Barque 的临时文件，以及恢复时保留的 etcd 原数据',
  },
};
export const forgetHosts: StepKind = {
  title: 'forget-hosts',
  label: { en: 'remove the host records; the workspace keeps its backups', zh: '清除主机记录；工作区中的备份会保留' },
};
export const swapBack: StepKind = {
  title: 'swap-back',
  label: { en: 'put etcd’s previous data back', zh: '换回 etcd 的原数据' },
};
