import { kind, list, type SamplesOf } from '../../../problems/define.ts';
import { truncatedList } from './truncated-list.ts';

type Setting = 'flag' | 'gate' | 'locked-gate' | 'admission-plugin';
const settings: Readonly<Record<Setting, readonly [en: string, zh: string]>> = {
  flag: ['no longer has the flag', '已移除参数'],
  gate: ['no longer has the feature gate', '已移除特性门控'],
  'locked-gate': ['has locked the feature gate', '已锁定特性门控'],
  'admission-plugin': ['no longer has the admission plugin', '已移除准入插件'],
};

/** Settings that an upgrade rejects, drops or applies. */
export const upgradeSettingsProblems = {
  'upgrade.removed-setting': kind<{ kind: Setting; name: string; path: string; version: string }>({
    retry: false,
    en: (p) => ({
      what: `Kubernetes ${p.version} ${settings[p.kind][0]} ${p.name}`,
      found: `the setting is in ${p.path}`,
      expected: 'settings that the new version accepts',
      remedies: [
        'Remove the setting from the spec, apply the spec with the current bundle, then upgrade',
        'If an upgrade is incomplete, you cannot apply the spec. Instead, rerun the upgrade with the corrected spec',
      ],
    }),
    zh: (p) => ({
      what: `Kubernetes ${p.version} ${settings[p.kind][1]} ${p.name}`,
      found: `${p.path} 中设置了它`,
      expected: '新版本能够启动的设置',
      remedies: [
        '请从配置中删除它，用当前的离线包执行 apply，然后再升级',
        '升级未完成时无法执行 apply：请改用修改后的配置重新开始升级',
      ],
    }),
  }),
  'upgrade.dropped-setting': kind<{ name: string; path: string; version: string }>({
    retry: false,
    en: (p) => ({
      what: `The upgrade drops the setting ${p.name}, which Kubernetes ${p.version} rejects`,
      found: `the setting is in ${p.path}`,
      expected: 'settings that the new version accepts',
      remedies: ['Also delete the setting from your own copy of the spec: applying the spec cannot restore the setting'],
    }),
    zh: (p) => ({
      what: `升级将删除设置 ${p.name}，Kubernetes ${p.version} 的程序不再接受它`,
      found: `${p.path} 中设置了它`,
      expected: '新版本能够启动的设置',
      remedies: ['请同时从您自己保存的配置中删除它：apply 无法再加回该设置'],
    }),
  }),
  'upgrade.changed-settings': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Settings in the spec have changed since it was last applied, and the upgrade will apply these changes',
      found: truncatedList(p.paths),
      expected: 'only changes that the new version requires',
      remedies: ['If the changes are unintended, revert them in the spec'],
    }),
    zh: (p) => ({
      what: '配置中的设置与上次应用的不同，升级将采用新的设置',
      found: truncatedList(p.paths, '、'),
      expected: '仅包含新版本所需的修正',
      remedies: ['如非有意修改，请在配置中改回'],
    }),
  }),
  'upgrade.unapplied-settings': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The spec has pending changes that the upgrade will not apply',
      found: truncatedList(p.paths),
      expected: 'the settings that were last applied',
      remedies: ['Apply the changes before or after the upgrade, or revert them in the spec'],
    }),
    zh: (p) => ({
      what: '配置中有已修改的设置，升级不会采用',
      found: truncatedList(p.paths, '、'),
      expected: '上次应用的设置',
      remedies: ['请在升级之前或之后执行 apply，或在配置中改回'],
    }),
  }),
  'upgrade.apply-afterwards': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'This upgrade does not apply the changed settings to all nodes',
      found: 'Some masters are already upgraded',
      expected: 'Upgraded components keep their settings until you next apply the spec',
      remedies: ['After the upgrade, apply the spec with the new bundle'],
    }),
    zh: () => ({
      what: '修改后的设置在本次升级中不会到达所有节点',
      found: '已有 master 运行新版本',
      expected: '已是新版本的组件在下次 apply 之前仍使用原设置',
      remedies: ['升级完成后，请用新的离线包执行 apply'],
    }),
  }),
  'upgrade.apply-unfinished': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The spec was only partially applied, and the upgrade would revert those changes',
      found: `possibly applied on some nodes: ${truncatedList(p.paths)}`,
      expected: 'the same settings on all nodes',
      remedies: [
        'Apply the spec with the current bundle, then upgrade. The spec can have either the new or the previous settings',
        'If any master is already upgraded, finish the upgrade first, then apply',
      ],
    }),
    zh: (p) => ({
      what: '有一次 apply 尚未完成，而升级会写入此前的设置',
      found: `可能已在部分节点生效：${truncatedList(p.paths, '、')}`,
      expected: '所有节点的设置一致',
      remedies: [
        '请用当前的离线包执行 apply（新设置或原设置均可），然后再升级',
        '如果已有 master 运行新版本，请先完成升级，再执行 apply',
      ],
    }),
  }),
  'upgrade.kubelet-extra-args': kind<{ kind: Setting; name: string; path: string; version: string }>({
    retry: true,
    en: (p) => ({
      what: `Kubelet ${p.version} ${settings[p.kind][0]} ${p.name}, and would fail to start`,
      found: `the setting is in KUBELET_EXTRA_ARGS in ${p.path}`,
      expected: 'flags that the new version accepts',
      remedies: [`Remove the setting from ${p.path} on this host, then upgrade`],
    }),
    zh: (p) => ({
      what: `${p.version} 的 kubelet ${settings[p.kind][1]} ${p.name}，将无法启动`,
      found: `${p.path} 的 KUBELET_EXTRA_ARGS 中设置了它`,
      expected: '新版本能够启动的参数',
      remedies: [`请从该主机的 ${p.path} 中删除它，然后再升级`],
    }),
  }),
  'upgrade.edited-manifests': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Control plane manifests were edited manually, and the upgrade regenerates them from the spec',
      found: list(p.paths),
      expected: 'manifests as kubeadm wrote them',
      remedies: [
        'Move the changes into merge.kubeadm.cluster in the spec, and apply the spec with the current bundle',
        { cli: 'Or discard the edits with --discard-edits', ui: 'Or discard the edits' },
      ],
    }),
    zh: (p) => ({
      what: '控制平面的清单被手动修改过，而升级会按配置重新生成它们',
      found: list(p.paths, '、'),
      expected: 'kubeadm 生成的原始清单',
      remedies: [
        '请将修改写入配置的 merge.kubeadm.cluster，并用当前的离线包执行 apply',
        { cli: '或加 --discard-edits 放弃这些修改', ui: '或放弃这些修改' },
      ],
    }),
  }),
};

export const upgradeSettingsSamples: SamplesOf<typeof upgradeSettingsProblems> = {
  'upgrade.removed-setting': [
    { kind: 'gate', name: 'BtreeWatchCache', path: 'merge.kubeadm.cluster.apiServer.extraArgs', version: '1.37' },
  ],
  'upgrade.dropped-setting': [{ name: 'EtcdLearnerMode', path: 'merge.kubeadm.cluster.featureGates', version: '1.33' }],
  'upgrade.changed-settings': [{ paths: ['merge.kubeadm.cluster.apiServer.extraArgs.runtime-config'] }],
  'upgrade.unapplied-settings': [{ paths: ['merge.kubeadm.kubeProxy.mode'] }],
  'upgrade.apply-afterwards': [{}],
  'upgrade.apply-unfinished': [{ paths: ['hardening'] }],
  'upgrade.kubelet-extra-args': [
    { kind: 'flag', name: 'pod-infra-container-image', path: '/etc/default/kubelet', version: '1.35' },
  ],
  'upgrade.edited-manifests': [{ paths: ['/etc/kubernetes/manifests/kube-apiserver.yaml'] }],
};
