import { losePodsField } from '../drain-fields.ts';
import { clusterOperation } from '../operation.ts';
import { upgradeRequest } from './request.ts';
import * as steps from './steps.ts';

export const upgradeOperation = clusterOperation(upgradeRequest, {
  planner: async () => (await import('./upgrade.ts')).upgrade,
  // an interrupted upgrade may leave the only API server unresponsive (`silent`)
  // `standing`: running
  allowedIn: ['standing', 'degraded', 'silent'],
  steps: Object.values(steps),
  resumable: 'until-done',
  supersedesEarlierRuns: true,
  stopsAtWindowEnd: true,
  restarts: 'kubelets',
  installsBundle: true,
  usesDraftMerge: true,
  // a refused upgrade has changed nothing
  resultingCondition: ({ bundle, services = [] }, { hasChangedHosts }) =>
    hasChangedHosts ? { kind: 'upgrade-paused', bundle, services } : undefined,
  titles: {
    en: { name: 'Upgrade', running: 'Upgrading the cluster', success: 'Cluster upgraded', failed: 'The upgrade stopped' },
    zh: { name: '升级', running: '正在升级集群', success: '集群已升级', failed: '升级已停止' },
  },
  dialog: {
    fields: [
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
    ],
    offersChangeRequest: true,
    en: {
      buttonLabel: 'Plan the upgrade…',
      confirm: () => 'Upgrade',
      title: () => 'Upgrade the cluster',
      description: () =>
        'A rolling update to the versions of the bundle: the control plane, etcd, the nodes, then the add-ons. Nothing has been changed yet.',
    },
    zh: {
      buttonLabel: '预览升级…',
      confirm: () => '升级',
      title: () => '升级集群',
      description: () => '滚动升级到离线包中的版本：依次为控制平面、etcd、各节点和附加组件。目前尚未做任何更改。',
    },
  },
  successMessage: () => ({
    en: 'Done. From now on use this bundle. If you keep your own copy of the spec, set kubernetes.version in it.',
    zh: '已完成。此后请使用这个离线包。如果另存有配置文件，请修改其中的 kubernetes.version。',
  }),
});
