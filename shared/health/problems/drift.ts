import { kind, list } from '../../problems/define.ts';
import { discardEditsRemedy, finding, repairRemedy } from './define.ts';

const lossLabels = {
  en: {
    missing: 'missing',
    empty: 'empty',
    invalid: 'not a certificate',
    corrupt: 'corrupt',
    mismatched: 'not the key of its certificate',
  },
  zh: { missing: '缺失', empty: '为空', invalid: '不是有效的证书', corrupt: '已损坏', mismatched: '与其证书不匹配' },
} as const;

/** Differences between a node and what Barque and kubeadm put there, and why a repair stops. */
export const driftProblems = {
  // A `finding` lists its title, what was observed, the consequence, and the remedies.
  'drift.file-lost': finding<{ path: string; how: keyof typeof lossLabels.en; user: string }>(
    ({ path, how: fileState, user: component }) => [
      `A file is ${lossLabels.en[fileState]}`,
      path,
      component === ''
        ? 'No running component is affected, but later operations or the next boot may need the file.'
        : `${component} cannot start without this file.`,
      repairRemedy.en,
    ],
    ({ path, how: fileState, user: component }) => [
      `文件${lossLabels.zh[fileState]}`,
      path,
      component === '' ? '目前没有组件因此停止，但后续操作或下次开机可能需要该文件。' : `缺少该文件，${component} 无法启动。`,
      repairRemedy.zh,
    ],
  ),
  'drift.file-edited': finding<{ path: string; unloadedBy?: string }>(
    (p) => [
      'A file was edited manually',
      p.path,
      `${p.unloadedBy === undefined ? '' : `${p.unloadedBy} has not been restarted since, so it is unknown whether it starts with the edit. `}Barque keeps the edit. Any operation that would overwrite it stops before making any change.`,
      'To preserve the edit across upgrades, move the setting into the spec',
      discardEditsRemedy.en,
    ],
    (p) => [
      '文件被手工修改',
      p.path,
      `${p.unloadedBy === undefined ? '' : `${p.unloadedBy} 此后尚未重启，无法确定它能否以修改后的文件启动。`}修改会保留。将覆盖该文件的操作会在首次更改前停止。`,
      '如需在升级后保留，请将该设置写入集群配置',
      discardEditsRemedy.zh,
    ],
  ),
  'drift.manifest-copy': finding<{ path: string; pod: string }>(
    (p) => [
      `A second manifest defines the static pod ${p.pod}`,
      p.path,
      'The kubelet reads every file in the static pod directory whose name does not begin with a dot. It may run the copy instead of the original, even after an upgrade.',
      'Move the file out of /etc/kubernetes/manifests',
      discardEditsRemedy.en,
    ],
    (p) => [
      `静态 Pod ${p.pod} 有另一份清单`,
      p.path,
      'kubelet 会读取该目录中所有不以点开头的文件，可能运行这份副本，升级之后也是如此。',
      '将该文件移出 /etc/kubernetes/manifests',
      discardEditsRemedy.zh,
    ],
  ),
  'drift.manifest-foreign': finding<{ path: string }>(
    (p) => [
      'The static pod directory has a file that Barque did not write',
      p.path,
      'Barque neither checks nor repairs this file.',
      'If the file is not needed, move it out of /etc/kubernetes/manifests',
    ],
    (p) => [
      '静态 Pod 目录中有非 Barque 写入的文件',
      p.path,
      'Barque 不会检查或修复该文件。',
      '如不需要，请将其移出 /etc/kubernetes/manifests',
    ],
  ),
  'drift.unit-stopped': finding<{ unit: string; state: string }>(
    (p) => [
      `${p.unit} is not running`,
      `The unit’s state is ${p.state}.`,
      unitConsequence(p.unit, 'en'),
      p.adopted ? `Run \`systemctl start ${p.unit}\`` : repairRemedy.en,
    ],
    (p) => [
      `${p.unit} 未运行`,
      `状态为 ${p.state}。`,
      unitConsequence(p.unit, 'zh'),
      p.adopted ? `执行 \`systemctl start ${p.unit}\`` : repairRemedy.zh,
    ],
  ),
  'drift.unit-disabled': finding<{ unit: string; state: string }>(
    (p) => [
      `${p.unit} is not enabled`,
      `Its unit file state is ${p.state}.`,
      'The unit will not start after a reboot.',
      p.adopted ? `Run \`systemctl enable ${p.unit}\`` : repairRemedy.en,
    ],
    (p) => [
      `${p.unit} 未设为开机启动`,
      `单元文件状态为 ${p.state}。`,
      '主机重启后该服务不会启动。',
      p.adopted ? `执行 \`systemctl enable ${p.unit}\`` : repairRemedy.zh,
    ],
  ),
  'drift.no-baseline': finding<{ hosts: readonly string[] }>(
    (p) => [
      'No file baseline has been recorded for some nodes',
      list(p.hosts),
      'On these nodes, Barque detects missing and empty files, but not manual edits.',
      {
        cli: 'Run `barque repair` once: it records the current files as the baseline',
        ui: 'Click “Repair” once: it records the current files as the baseline',
      },
    ],
    (p) => [
      '节点上没有文件基线',
      list(p.hosts, '、'),
      '可以发现缺失或为空的文件，但无法发现手工修改。',
      { cli: '执行一次 `barque repair`，以记录当前文件', ui: '选择一次“修复”，以记录当前文件' },
    ],
  ),
  'drift.edit-overwritten': kind<{ path: string; copy?: string }>({
    retry: false,
    en: (p) => ({
      what: p.copy ? 'A manual edit will be overwritten' : 'A manual edit would be lost',
      found: `${p.path} was edited manually, and this operation ${p.copy ? `first copies it to ${p.copy}` : 'would overwrite it'}`,
      expected: 'the file unchanged since Barque wrote it',
      remedies: p.copy
        ? ['If the setting is still needed, take it from the copy afterwards']
        : [
            'Move the setting into the spec (`merge`), so that the new file includes it',
            {
              cli: 'Then discard the edit: add `--discard-edits`, or run `barque repair --discard-edits` first',
              ui: 'Then click “Repair” on the “Overview” page, and discard the manual edits',
            },
          ],
    }),
    zh: (p) => ({
      what: p.copy ? '手工修改将被覆盖' : '手工修改将会丢失',
      found: `${p.path} 被手工修改过，${p.copy ? `此操作会先将其复制到 ${p.copy}` : '而此操作会重写该文件'}`,
      expected: '文件与 Barque 写入时一致',
      remedies: p.copy
        ? ['如仍需要该设置，请在操作完成后从副本中取回']
        : [
            '将该设置写入集群配置（`merge`），使新文件包含它',
            {
              cli: '然后放弃该修改：加上 `--discard-edits`，或先执行 `barque repair --discard-edits`',
              ui: '然后放弃该修改：在“概览”页面选择“修复”，并放弃手工修改',
            },
          ],
    }),
  }),
  // An apply is refused until the cluster is repaired.
  'repair.first': finding(
    () => [
      'The cluster needs a repair first',
      'Files are missing, or services are stopped.',
      'The changes in the spec cannot be applied until the cluster is healthy.',
      repairRemedy.en,
    ],
    () => ['需要先修复集群', '有文件缺失，或有服务已停止。', '集群恢复正常之前，无法应用配置中的更改。', repairRemedy.zh],
  ),
  'repair.manifest-missing': finding<{ path: string }>(
    (p) => [
      'An apply does not start a master whose manifest is gone',
      `${p.path} is missing.`,
      'If it was moved away on purpose, as in a manual restore, the master would start on its old etcd data.',
      'Finish that work, and move the manifest back',
      {
        cli: 'If the manifest was lost, run `barque repair`',
        ui: 'If the manifest was lost, click “Repair” on the “Overview” page',
      },
    ],
    (p) => [
      '应用配置不会启动清单已不存在的 master',
      `缺少 ${p.path}。`,
      '如果它是被有意移走的（例如手工恢复期间），master 会以旧的 etcd 数据启动。',
      '请完成该工作，并将清单移回',
      { cli: '如果清单已丢失，执行 `barque repair`', ui: '如果清单已丢失，在“概览”页面选择“修复”' },
    ],
  ),
  'repair.skips-host': finding<{ reasons: readonly string[] }>(
    (p) => [
      'The repair skips this host for now',
      `These problems were reported for the host: ${list(p.reasons)}.`,
      'The kubelet would fail to restart until the host’s problems are fixed.',
      'Fix these problems, then run the repair again',
    ],
    (p) => [
      '暂不修复此主机',
      `该主机存在以下问题：${list(p.reasons, '、')}。`,
      '在此状态下重启的 kubelet 无法恢复运行。',
      '先解决这些问题，再重新修复',
    ],
  ),
  'repair.risks-quorum': finding<{ what: readonly string[] }>(
    ({ what: skippedItems }) => [
      'Part of the repair is postponed, because another master is unavailable',
      list(skippedItems),
      'The postponed steps would interrupt an etcd member or an API server that the cluster currently depends on.',
      'Bring the other masters back, then run the repair again',
    ],
    ({ what: skippedItems }) => [
      '其他 master 不可用，部分修复已推迟',
      list(skippedItems, '、'),
      '该修复会中断集群当前不可缺少的 etcd 成员或 API server。',
      '先恢复其他 master，再重新修复',
    ],
  ),
  'repair.needs-bundle': finding<{ what: readonly string[]; version: string; during?: 'upgrade' }>(
    ({ what: skippedItems, version, during }) => [
      'Part of the repair requires the bundle',
      list(skippedItems),
      during
        ? 'These items are skipped, because no one bundle fits a partly upgraded cluster.'
        : 'Without the bundle, these items are skipped.',
      during
        ? {
            cli: 'Finish the upgrade with `barque resume`, then run the repair again',
            ui: 'Resume the upgrade, then run the repair again',
          }
        : {
            cli: `Run the repair again with the bundle for Kubernetes ${version}: \`barque repair -b BUNDLE\``,
            ui: `Select the bundle for Kubernetes ${version} in the settings, then run the repair again`,
          },
    ],
    ({ what: skippedItems, version, during }) => [
      '部分修复需要离线包',
      list(skippedItems, '、'),
      during ? '集群只升级了一部分，没有哪个离线包与之完全匹配，这些内容保持现状。' : '没有离线包，这些内容保持现状。',
      during
        ? { cli: '先执行 `barque resume` 完成升级，再重新修复', ui: '先继续完成升级，再重新修复' }
        : {
            cli: `使用 Kubernetes ${version} 的离线包重新修复：\`barque repair -b 离线包\``,
            ui: `在设置中选择 Kubernetes ${version} 的离线包，再重新修复`,
          },
    ],
  ),
  'repair.restore-unfinished': finding(
    () => [
      'A restore is incomplete',
      'The restore has stopped the control plane on this master.',
      'A repair would start etcd members with inconsistent data.',
      { cli: 'Continue the restore: `barque resume`', ui: 'Resume the restore' },
    ],
    () => [
      '恢复尚未完成',
      '该恢复已停止此 master 的控制平面。',
      '修复会启动数据不一致的成员。',
      { cli: '继续恢复：`barque resume`', ui: '请继续该恢复' },
    ],
  ),
  'repair.keeps-etcd-data': finding<{ path: string }>(
    (p) => [
      'This etcd member will be rebuilt from the other members',
      `The member’s remaining data will be moved to ${p.path}.`,
      'The member is removed, then rejoins as a learner. The other members maintain quorum.',
      'Delete the old data when the cluster is healthy',
    ],
    (p) => [
      '此 etcd 成员将从其他成员重建',
      `其残留数据会移动到 ${p.path}。`,
      '该成员先退出集群，再以 learner 身份加入；其他成员保持多数。',
      '集群恢复健康后可删除旧数据',
    ],
  ),
  'health.not-healthy': kind<{ count: number }>({
    retry: true,
    en: (p) => ({
      what: 'The cluster is not healthy',
      found: p.count === 1 ? '1 finding' : `${p.count} findings`,
      expected: 'a working cluster that tolerates the loss of a master, and whose hosts recover after a reboot',
      remedies: ['See the suggested fix under each finding'],
    }),
    zh: (p) => ({
      what: '集群不健康',
      found: `${p.count} 个问题`,
      expected: '集群工作正常、可承受一台 master 故障、各主机重启后可恢复',
      remedies: ['请按各问题给出的方法处理'],
    }),
  }),
};

function unitConsequence(unit: string, language: 'en' | 'zh'): string {
  if (unit.endsWith('.timer')) return { en: 'The timer’s scheduled job does not run.', zh: '其定时任务不会执行。' }[language];
  if (/kubelet|containerd/.test(unit))
    return {
      en: 'The node is NotReady: no pod starts or restarts there, and its pods are evicted after five minutes.',
      zh: '节点处于 NotReady：Pod 无法在其上启动或重启，五分钟后会被驱逐。',
    }[language];
  return { en: 'This service is unavailable on this host.', zh: '集群在此主机上缺少该服务。' }[language];
}
