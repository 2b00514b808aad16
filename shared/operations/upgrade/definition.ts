import { localCommandLine } from '../../model/text/shell-quoting.ts';
import type { Dialog, OperationSwitch } from '../dialog.ts';
import { losePodsField, skipDrainField } from '../drain-fields.ts';
import { servicesField } from '../monitor-fields.ts';
import { clusterOperation } from '../operation.ts';
import { stageRequest, unstageRequest, type UpgradeRequest, upgradeRequest } from './request.ts';
import * as steps from './steps.ts';
import { upgradeImpact } from './impact.ts';
import { everythingKept } from '../impact.ts';
import { whileDataIsWhole } from '../unfinished/declaration.ts';

const fields: NonNullable<Dialog<UpgradeRequest>['fields']> = [
  {
    name: 'batch',
    kind: 'count',
    label: { en: 'Workers at a time', zh: '每批 worker 数' },
    hint: { en: 'One canary node is upgraded first. Default: 10%', zh: '先升级一台；默认 10%' },
  },
  servicesField,
  skipDrainField,
  losePodsField,
  {
    name: 'discardEdits',
    label: { en: 'Discard these edits', zh: '放弃这些修改' },
    overrides: ['upgrade.edited-manifests', 'drift.edit-overwritten'],
  },
  {
    name: 'allowUnmanaged',
    label: { en: 'Upgrade without these nodes', zh: '不含这些节点，继续升级' },
    overrides: ['upgrade.unmanaged-nodes'],
  },
];

const stageSwitch: OperationSwitch = {
  label: { en: 'Stage only: send the images and binaries now, upgrade later', zh: '仅预分发：现在发送镜像和程序，稍后再升级' },
  unchecked: 'upgrade',
  checked: 'stage-upgrade',
};

/** Defines `barque upgrade`: a rolling update to a bundle's versions. An unfinished run stays resumable, whatever ran since. */
export const upgradeOperation = clusterOperation(upgradeRequest, {
  planner: async () => (await import('./upgrade.ts')).upgrade,
  // an interrupted upgrade may leave the only API server unresponsive
  allowedIn: ['running', 'degraded', 'unresponsive'],
  steps: Object.values(steps),
  resumable: 'until-done',
  supersedesEarlierRuns: true,
  stopsAtWindowEnd: true,
  restarts: 'kubelets',
  leaves: { change: 'versions' },
  // some settings can only be corrected by an upgrade; its preflight refuses the others
  runsDuring: ['settings'],
  installsBundle: true,
  usesDraftMerge: true,
  // a refused upgrade has changed nothing
  resultingCondition: ({ bundle, services = [] }, { hasChangedHosts }) =>
    hasChangedHosts ? { kind: 'upgrade-paused', bundle, services } : undefined,
  impact: upgradeImpact,
  titles: {
    en: { name: 'Upgrade', running: 'Upgrading the cluster', success: 'Cluster upgraded', failed: 'The upgrade stopped' },
    zh: { name: '升级', running: '正在升级集群', success: '集群已升级', failed: '升级已停止' },
  },
  dialog: {
    fields,
    operationSwitch: stageSwitch,
    offersChangeRequest: true,
    en: {
      buttonLabel: 'Plan the upgrade…',
      confirm: () => 'Upgrade',
      title: () => 'Upgrade the cluster',
      description: () => 'A rolling update to the versions in the bundle: the control plane, etcd, the nodes, then the add-ons.',
    },
    zh: {
      buttonLabel: '预览升级…',
      confirm: () => '升级',
      title: () => '升级集群',
      description: () => '滚动升级到离线包中的版本：依次为控制平面、etcd、各节点和附加组件。',
    },
  },
  successMessage: () => ({
    en: 'Done. Use this bundle from now on. If you keep your own copy of the spec, set kubernetes.version in it.',
    zh: '已完成。此后请使用这个离线包。如果另存有配置文件，请修改其中的 kubernetes.version。',
  }),
});

/** Sends an upgrade's images and binaries to the nodes in advance. Resumable until another run has succeeded (`until-used`). */
export const stageUpgradeOperation = clusterOperation(stageRequest, {
  planner: async () => (await import('./staging.ts')).stageUpgrade,
  allowedIn: ['running', 'degraded'],
  readOnly: true,
  resumable: 'until-used',
  runsDuring: whileDataIsWhole,
  // for the upgrade's preflight; staging itself restarts nothing
  restarts: 'kubelets',
  usesDraftMerge: true,
  impact: (_, { typicalSeconds }) => ({ kept: everythingKept, seconds: typicalSeconds }),
  titles: {
    en: { name: 'Upgrade staging', running: 'Staging the upgrade', success: 'Upgrade staged', failed: 'Staging stopped' },
    zh: { name: '升级预分发', running: '正在预分发升级文件', success: '升级文件已预分发', failed: '预分发已停止' },
  },
  display: {
    result: {
      note: {
        en: 'The cluster still runs its current version. In the maintenance window, upgrade with the same bundle on the Upgrade page.',
        zh: '集群仍在运行当前版本。请在维护窗口内，到“升级”页面用同一个离线包执行升级。',
      },
    },
  },
  dialog: {
    fields,
    operationSwitch: stageSwitch,
    en: {
      buttonLabel: 'Stage…',
      title: () => 'Stage the upgrade',
      description: () => 'Runs the preflight checks, and sends the images and binaries to the nodes. The cluster keeps running.',
    },
    zh: {
      buttonLabel: '预分发…',
      title: () => '预分发升级文件',
      description: () => '执行升级预检，并将镜像和程序发送到各节点。期间集群照常运行。',
    },
  },
  successMessage: ({ bundle }, { workspace }) => {
    const command = localCommandLine(['barque', 'upgrade', '-w', workspace, '-b', bundle]);
    return {
      en: `Staged. In the maintenance window, run this command with the same options: ${command}`,
      zh: `预分发完成。请在维护窗口内加上相同的选项执行：${command}`,
    };
  },
});

export const unstageUpgradeOperation = clusterOperation(unstageRequest, {
  planner: async () => (await import('./staging.ts')).unstageUpgrade,
  runsDuring: whileDataIsWhole,
  allowedIn: ['running', 'degraded'],
  readOnly: true,
  resumable: 'until-used',
  impact: (_, { typicalSeconds }) => ({ kept: everythingKept, seconds: typicalSeconds }),
  titles: {
    en: { name: 'Unstaging', running: 'Removing the staged files', success: 'Staged files removed', failed: 'Unstaging stopped' },
    zh: { name: '撤销预分发', running: '正在移除预分发的文件', success: '预分发的文件已移除', failed: '撤销预分发已停止' },
  },
  dialog: {
    en: {
      buttonLabel: 'Remove staged files…',
      title: () => 'Remove the staged upgrade',
      description: () =>
        'Deletes the staged binaries and unpins the staged images, so that the kubelet can garbage-collect them when disk space is low.',
    },
    zh: {
      buttonLabel: '移除预分发的文件…',
      title: () => '撤销预分发',
      description: () => '删除预分发的程序，并解除预分发镜像的固定；kubelet 在需要空间时会删除这些镜像。',
    },
  },
});
