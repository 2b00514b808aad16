import type { StepKind } from '../../plan/step-kind.ts';

// The steps of an upgrade. A `title` is the step's stored id. Staging copies images and binaries to the nodes ahead of time.

const kind = (title: string, en: string, zh: string, typicalMs: number): StepKind => ({ title, label: { en, zh }, typicalMs });

export const stage = kind('stage-upgrade', 'import the new images', '导入新镜像', 30_000);
export const upgradeControlPlane: StepKind = {
  ...kind('upgrade-control-plane', 'upgrade the control plane', '升级控制平面', 23_000),
  heading: { en: 'Control plane', zh: '控制平面' },
  isRolling: true,
};
export const rollBack = kind('roll-back-control-plane', 'roll back the control plane', '回滚控制平面', 30_000);
export const upgradeEtcd: StepKind = {
  ...kind('upgrade-etcd', 'upgrade the etcd member', '升级 etcd 成员', 16_000),
  heading: { en: 'etcd', zh: 'etcd' },
  isRolling: true,
};
export const rollBackEtcd = kind('roll-back-etcd', 'roll back the etcd member', '回滚 etcd 成员', 16_000);
export const startApiServer = kind('start-api-server', 'start the API server', '启动 API server', 8_000);
export const restoreApiServer = kind('restore-api-server', 'start the API server again', '重新启动 API server', 300);
export const upgradeNode: StepKind = {
  ...kind('upgrade-node', 'upgrade the kubelet and the container runtime', '升级 kubelet 和容器运行时', 10_000),
  heading: { en: 'kubelet and runtime', zh: 'kubelet 和运行时' },
  isRolling: true,
};
export const setEarlyPing = kind('configure-kube-proxy', 'make kube-proxy follow the VIP', '让 kube-proxy 及时跟随 VIP', 3_000);
export const upgradeAddOns = kind('upgrade-system-pods', 'upgrade kube-proxy and CoreDNS', '升级 kube-proxy 和 CoreDNS', 3_000);
export const rollBackDns = kind('roll-back-coredns', 'roll back CoreDNS', '回滚 CoreDNS', 3_000);
export const finish = kind('finish-upgrade', 'delete temporary upgrade files', '清理升级文件', 300);
export const stageFiles = kind('stage-files', 'stage the new images and binaries', '预分发新的镜像和程序', 35_000);
export const unstageFiles = kind('unstage-files', 'remove the staged images and binaries', '移除预分发的镜像和程序', 500);
