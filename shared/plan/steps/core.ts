import type { StepKind } from '../step-kind.ts';

// The steps of a deployment. A `title` is stored in plans and journals and must not change; the `label` says what the step does.

export const prepare: StepKind = {
  title: 'prepare',
  label: { en: 'prepare the host', zh: '准备主机' },
  typicalMs: 300,
};

export const selinux: StepKind = {
  title: 'selinux',
  label: { en: 'set SELinux to permissive', zh: '将 SELinux 设为宽容模式' },
};

export const firewall: StepKind = {
  title: 'firewall',
  label: { en: 'open firewall ports', zh: '放行防火墙' },
};

/** Exchanges the SSH keys for root logins between nodes. */
export const trust: StepKind = {
  title: 'trust',
  label: { en: 'SSH between nodes', zh: '节点间 SSH 互信' },
  typicalMs: 300,
  skipWarning: {
    en: 'Root SSH between this node and the others will not be set up with Barque’s keys. The cluster does not need SSH between nodes.',
    zh: '此节点与其他节点的 root 之间无法用 Barque 的密钥通过 SSH 互相登录。集群本身不需要。',
  },
};

export const runtime: StepKind = {
  title: 'runtime',
  label: { en: 'container runtime', zh: '容器运行时' },
  typicalMs: 8_300,
};

export const kubernetes: StepKind = {
  title: 'kubernetes',
  label: { en: 'kubeadm, kubelet, kubectl', zh: 'kubeadm、kubelet、kubectl' },
  typicalMs: 15_000,
};

export const applications: StepKind = {
  title: 'applications',
  label: { en: 'applications', zh: '应用' },
  skipWarning: {
    en: 'The manifests and charts in the spec may not be installed, or their workloads may not all be running.',
    zh: '配置中列出的清单和 Chart 未部署到集群，或未全部正常运行。',
  },
};

export const roles: StepKind = {
  title: 'roles',
  label: { en: 'RBAC roles for administrators', zh: '管理员角色' },
};

export const images: StepKind = {
  title: 'images',
  label: { en: 'images', zh: '镜像' },
  typicalMs: 18_800,
};

export const controlPlaneImages: StepKind = {
  title: 'control-plane-images',
  label: { en: 'control plane images', zh: '控制平面镜像' },
  typicalMs: 14_000,
};

export const certificates: StepKind = {
  title: 'certificates',
  label: { en: 'certificates', zh: '证书' },
  typicalMs: 1_000,
};

export const etcdProgram: StepKind = {
  title: 'etcd-program',
  label: { en: 'etcd binaries', zh: 'etcd 程序' },
  typicalMs: 3_600,
};

export const etcd: StepKind = {
  title: 'etcd',
  label: { en: 'etcd member', zh: 'etcd 成员' },
  typicalMs: 6_900,
};

export const etcdAddLearner: StepKind = {
  title: 'etcd-place',
  label: { en: 'add the etcd learner', zh: '添加 etcd learner' },
};

export const etcdPromoteLearner: StepKind = {
  title: 'etcd-vote',
  label: { en: 'promote the etcd learner', zh: '提升 etcd learner' },
};

export const etcdQuorum: StepKind = {
  title: 'etcd-quorum',
  label: { en: 'etcd has quorum', zh: 'etcd 多数成员可用' },
  typicalMs: 500,
};

export const etcdBalancer: StepKind = {
  title: 'etcd-balancer',
  label: { en: 'load balancer for etcd', zh: 'etcd 的负载均衡' },
  typicalMs: 300,
};

export const init: StepKind = {
  title: 'init',
  label: { en: 'kubeadm init', zh: 'kubeadm init' },
  typicalMs: 17_800,
};

export const join: StepKind = {
  title: 'join',
  label: { en: 'kubeadm join', zh: 'kubeadm join' },
  typicalMs: 16_200,
};

export const kubelet: StepKind = {
  title: 'kubelet',
  label: { en: 'the kubelet is healthy', zh: 'kubelet 正常工作' },
  typicalMs: 300,
};

/** The final cleanup of an apply. */
export const handover: StepKind = {
  title: 'hand-over',
  label: { en: 'clean up', zh: '清理' },
  typicalMs: 300,
};

export const emptyBlobStores: StepKind = {
  title: 'empty-stores',
  label: { en: 'delete the installation files', zh: '删除安装文件' },
  typicalMs: 100,
};
