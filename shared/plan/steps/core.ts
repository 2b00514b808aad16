import type { StepKind } from '../step-kind.ts';

export const prepare: StepKind = {
  title: 'prepare',
  words: { en: 'prepare the host', zh: '准备主机' },
  usualMs: 300,
};

export const selinux: StepKind = {
  title: 'selinux',
  words: { en: 'set SELinux to permissive', zh: '将 SELinux 设为宽容模式' },
};

export const firewall: StepKind = {
  title: 'firewall',
  words: { en: 'open the firewall', zh: '放行防火墙' },
};

export const trust: StepKind = {
  title: 'trust',
  words: { en: 'SSH between nodes', zh: '节点间 SSH 互信' },
  usualMs: 300,
  without: {
    en: 'root of this node and root of the others cannot log in to each other over SSH with Barque’s keys. The cluster does not need it.',
    zh: '此节点与其他节点的 root 之间无法用 Barque 的密钥通过 SSH 互相登录。集群本身不需要。',
  },
};

export const runtime: StepKind = {
  title: 'runtime',
  words: { en: 'container runtime', zh: '容器运行时' },
  usualMs: 8_300,
};

export const kubernetes: StepKind = {
  title: 'kubernetes',
  words: { en: 'kubeadm, kubelet, kubectl', zh: 'kubeadm、kubelet、kubectl' },
  usualMs: 15_000,
};

export const applications: StepKind = {
  title: 'applications',
  words: { en: 'applications', zh: '应用' },
  without: {
    en: 'The manifests and charts that the spec lists are not in the cluster, or not all of them run.',
    zh: '配置中列出的清单和 Chart 未部署到集群，或未全部正常运行。',
  },
};

export const roles: StepKind = {
  title: 'roles',
  words: { en: 'roles of the administrators', zh: '管理员角色' },
};

export const images: StepKind = {
  title: 'images',
  words: { en: 'images', zh: '镜像' },
  usualMs: 18_800,
};

export const certificates: StepKind = {
  title: 'certificates',
  words: { en: 'certificates', zh: '证书' },
  usualMs: 1_000,
};

export const etcdProgram: StepKind = {
  title: 'etcd-program',
  words: { en: 'etcd program', zh: 'etcd 程序' },
  usualMs: 3_600,
};

export const etcd: StepKind = {
  title: 'etcd',
  words: { en: 'etcd member', zh: 'etcd 成员' },
  usualMs: 6_900,
};

export const etcdAddLearner: StepKind = {
  title: 'etcd-place',
  words: { en: 'add the etcd learner', zh: '添加 etcd learner' },
};

export const etcdPromoteLearner: StepKind = {
  title: 'etcd-vote',
  words: { en: 'promote the etcd learner', zh: '提升 etcd learner' },
};

export const etcdQuorum: StepKind = {
  title: 'etcd-quorum',
  words: { en: 'etcd has a quorum', zh: 'etcd 多数成员可用' },
  usualMs: 500,
};

export const init: StepKind = {
  title: 'init',
  words: { en: 'kubeadm init', zh: 'kubeadm init' },
  usualMs: 17_800,
};

export const join: StepKind = {
  title: 'join',
  words: { en: 'kubeadm join', zh: 'kubeadm join' },
  usualMs: 16_200,
};

export const kubelet: StepKind = {
  title: 'kubelet',
  words: { en: 'the kubelet works', zh: 'kubelet 正常工作' },
  usualMs: 300,
};

export const handover: StepKind = {
  title: 'hand-over',
  words: { en: 'clean up', zh: '清理' },
  usualMs: 300,
};

export const emptyStores: StepKind = {
  title: 'empty-stores',
  words: { en: 'delete the installation files', zh: '删除安装文件' },
  usualMs: 100,
};
