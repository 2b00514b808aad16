import { kind, list, type SamplesOf } from '../../../problems/define.ts';
import { survivorProblems, survivorSamples } from './survivor.ts';

/** The errors that prevent an etcd restore, and notices of its consequences. Codes and parameters are released names. */
export const restoreProblems = {
  ...survivorProblems,
  'restore.unknown-backup': kind<{ name: string; known: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Backup not found in the workspace',
      found: p.known.length === 0 ? 'no backups' : `available backups: ${list(p.known)}`,
      expected: `a completed backup named ${p.name}`,
      remedies: [
        'Choose an existing backup',
        'Move the backup’s folder back into the workspace’s `backups` folder',
        { cli: `If it is a scheduled snapshot, fetch it first: barque backup --snapshot ${p.name}` },
      ],
    }),
    zh: (p) => ({
      what: '工作区中没有这个备份',
      found: p.known.length === 0 ? '没有任何备份' : `现有备份：${list(p.known, '、')}`,
      expected: `名为 ${p.name} 的完整备份`,
      remedies: [
        '指定一个已有的备份',
        '将该备份的文件夹放回工作区的 `backups` 中',
        { cli: `如果它是定时快照，请先取回：barque backup --snapshot ${p.name}` },
      ],
    }),
  }),
  // the confirmation did not match the cluster's name
  'restore.not-named': kind<{ typed: string; name: string }>({
    retry: false,
    en: (p) => ({
      what: 'A restore replaces etcd’s data. Confirm the cluster’s name to continue',
      found: p.typed === '' ? 'no name entered' : p.typed,
      expected: p.name,
      remedies: [
        {
          cli: 'Type the cluster’s name exactly, or add --confirm NAME to the command',
          ui: 'Type the cluster’s name exactly',
        },
      ],
    }),
    zh: (p) => ({
      what: '恢复会替换 etcd 的数据，但未确认集群名称',
      found: p.typed === '' ? '未输入名称' : p.typed,
      expected: p.name,
      remedies: [{ cli: '请准确输入集群名称，或在命令后加上 --confirm 名称', ui: '请准确输入集群名称' }],
    }),
  }),
  'restore.other-cluster': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'The backup is from another cluster',
      found: p.found,
      expected: p.expected,
      remedies: ['Choose a backup of this cluster', 'Or open the workspace that the backup belongs to'],
    }),
    zh: (p) => ({
      what: '该备份属于另一个集群',
      found: p.found,
      expected: p.expected,
      remedies: ['使用本集群的备份', '或打开该备份所属的工作区'],
    }),
  }),
  'restore.other-settings': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'This backup is incompatible with the cluster, which was recreated with different settings',
      found: `changed since the backup: ${list(p.paths)}`,
      expected: 'the settings that the cluster had at the time of the backup',
      remedies: ['Reset the hosts, deploy the cluster with the previous settings, then restore', 'Choose a later backup'],
    }),
    zh: (p) => ({
      what: '集群重建时更改了设置，与该备份的数据不匹配',
      found: `备份之后有变化的设置：${list(p.paths, '、')}`,
      expected: '与备份时相同的设置',
      remedies: ['重置主机，按原设置重新部署集群，然后再恢复', '选择更新的备份'],
    }),
  }),
  'restore.newer-version': kind<{ part: string; backup: string; runs: string }>({
    retry: false,
    en: ({ part: component, backup: backupVersion, runs: runningVersion }) => ({
      what: `The backup is from a newer minor version of ${component} than the cluster runs`,
      found: `${backupVersion} in the backup`,
      expected: `the same minor version as ${runningVersion}`,
      remedies: ['Choose an earlier backup', 'Or upgrade the cluster first, then restore'],
    }),
    zh: ({ part: component, backup: backupVersion, runs: runningVersion }) => ({
      what: `备份中的数据来自比集群更新的 ${component} 次版本`,
      found: `备份是 ${backupVersion}`,
      expected: `与 ${runningVersion} 相同的次版本`,
      remedies: ['请选择更早的备份', '或先升级集群，再恢复'],
    }),
  }),
  'restore.older-version': kind<{ name: string; backup: string; runs: string }>({
    retry: false,
    en: ({ name, backup: backupVersion, runs: runningVersion }) => ({
      what: 'The backup predates a minor version upgrade, and a restore does not downgrade the cluster',
      found: `Kubernetes ${backupVersion} in the backup`,
      expected: `the same minor version as ${runningVersion}`,
      remedies: [
        'Choose a backup from after the upgrade',
        {
          cli: `To roll back, also pass the bundle for ${backupVersion}: barque restore ${name} -b BUNDLE`,
          ui: `To roll back to ${backupVersion}: delete the cluster, deploy it with the bundle of that version, then restore this backup`,
        },
      ],
    }),
    zh: ({ name, backup: backupVersion, runs: runningVersion }) => ({
      what: '该备份生成于次版本升级之前，而恢复不会降级集群',
      found: `备份是 Kubernetes ${backupVersion}`,
      expected: `与 ${runningVersion} 相同的次版本`,
      remedies: [
        '请选择升级之后的备份',
        {
          cli: `如需回退，请同时指定 ${backupVersion} 的离线包：barque restore ${name} -b 离线包`,
          ui: `如需回退到 ${backupVersion}：卸载集群，用该版本的离线包重新部署，再恢复此备份`,
        },
      ],
    }),
  }),
  'restore.other-bundle': kind<{ backup: string; bundle: string }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle and the backup have different Kubernetes minor versions',
      found: `${p.bundle} in the bundle`,
      expected: `the same minor version as ${p.backup}`,
      remedies: [
        'Use the bundle that the cluster had at the time of the backup',
        'Or choose the backup taken at the start of the upgrade',
      ],
    }),
    zh: (p) => ({
      what: '离线包与备份的次版本不同',
      found: `离线包是 ${p.bundle}`,
      expected: `与 ${p.backup} 相同的次版本；未做任何更改`,
      remedies: ['请指定备份时集群所用的离线包', '或选择该次升级的第一份备份'],
    }),
  }),
  // how a downgrade works: reset, deploy, restore
  'restore.way-back': kind<{ name: string; version: string }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: `Rolling back to ${p.version} has three stages: reset all hosts, redeploy, and restore ${p.name}`,
      found: 'A restore alone does not change the installed Kubernetes version',
      expected: 'Barque has verified that the hosts are reachable, and that the bundle and the backup are intact',
      remedies: [
        'If the rollback is interrupted, run the same command again',
        'Afterwards, update kubernetes.version in your own copy of the spec',
      ],
    }),
    zh: (p) => ({
      what: `回退到 ${p.version} 分三次运行：重置全部主机、重新部署、恢复备份 ${p.name}`,
      found: '仅恢复备份不会改变已安装的 Kubernetes 版本',
      expected: '各主机均可连接，离线包和备份均完好',
      remedies: ['中断后再次执行同一命令即可继续', '完成后请修改您自己保存的配置中的 kubernetes.version'],
    }),
  }),
  'restore.pending': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: 'The rollback is unfinished: the cluster does not have its data yet',
      found: `it was deployed anew, and the backup ${p.name} was not restored`,
      expected: 'the restore, before anything is written to the empty cluster',
      remedies: [
        { cli: `Run \`barque restore ${p.name}\``, ui: `Restore ${p.name} on the “Backups” page` },
        'To go on without the data, delete the cluster and deploy it again',
      ],
    }),
    zh: (p) => ({
      what: '回退尚未完成：集群还没有恢复数据',
      found: `集群已重新部署，但尚未恢复备份 ${p.name}`,
      expected: '先恢复备份，再向这个空集群写入数据',
      remedies: [
        { cli: `执行 \`barque restore ${p.name}\``, ui: `在“备份”页面恢复 ${p.name}` },
        '如果不再需要这些数据，请卸载集群后重新部署',
      ],
    }),
  }),
  'restore.keeps-version': kind<{ backup: string; runs: string }>({
    retry: false,
    isNotice: true,
    en: ({ backup: backupVersion, runs: runningVersion }) => ({
      what: 'A restore reverts the cluster’s data, but does not undo the upgrade',
      found: `The backup is from Kubernetes ${backupVersion}, and the control plane stays at ${runningVersion}`,
      expected: 'kube-proxy, CoreDNS and the add-ons revert to the versions in the backup',
      remedies: [
        'Afterwards, rerun the upgrade with the same bundle: completed steps are skipped',
        {
          cli: 'To roll back to an earlier minor version instead, pass that version’s bundle with -b',
          ui: 'To roll back to an earlier minor version instead, see “Upgrade” in the handbook',
        },
      ],
    }),
    zh: ({ backup: backupVersion, runs: runningVersion }) => ({
      what: '恢复只还原数据，不会撤销升级',
      found: `备份来自 Kubernetes ${backupVersion}，控制平面仍为 ${runningVersion}`,
      expected: 'kube-proxy、CoreDNS 和附加组件将回到备份中的版本',
      remedies: [
        '恢复之后，请用升级所用的离线包再次升级，补齐缺少的部分',
        { cli: '如需回退到之前的次版本，请加 -b 指定该版本的离线包', ui: '如需回退到之前的次版本，请参阅手册“升级”一节' },
      ],
    }),
  }),
  'restore.encrypted': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The cluster would be unable to decrypt the Secrets in this backup',
      found: 'the Secrets are encrypted, and Barque cannot confirm that every API server currently uses their encryption key',
      expected: 'encryption of Secrets enabled, as it was when the backup was taken',
      remedies: [
        'Set `encryptSecrets` to true, or restore your own encryption configuration, and apply the spec first, then restore',
        'If the cluster no longer works: reset the hosts, deploy it with that setting, then restore',
      ],
    }),
    zh: () => ({
      what: '集群将无法读取该备份中的 Secret',
      found: '这些 Secret 已加密，而当前无法确认每个 API server 都在使用该密钥',
      expected: '与备份时相同的 Secret 加密',
      remedies: [
        '先将 `encryptSecrets` 设为 true（或恢复您自己的加密配置）并应用，然后再恢复',
        '如果集群已无法工作：重置主机，以该设置重新部署，然后再恢复',
      ],
    }),
  }),
  // the cluster was re-created after the backup
  'restore.cluster-anew': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'The backup was taken before the cluster was recreated',
      found: 'The current cluster’s data is unrelated to this backup',
      expected: 'The previous cluster will be restored onto the current hosts, and all current cluster data will be lost',
      remedies: [
        'Continue only if the previous cluster is lost',
        'If the CAs were rotated or extended after the backup, restart your pods that use the Kubernetes API after the restore',
      ],
    }),
    zh: () => ({
      what: '该备份早于集群重建',
      found: '当前集群中是另一份数据',
      expected: '原集群将在当前主机上恢复，当前集群中的全部内容会丢失',
      remedies: ['如果原集群已丢失，请继续', '如果备份之后轮换或延期过 CA，请在恢复后重启访问 Kubernetes API 的业务 Pod'],
    }),
  }),
  'restore.member-missing': kind<{ addresses: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'A host that took part in the interrupted restore is unavailable',
      found: `unreachable, or missing its certificates: ${list(p.addresses)}`,
      expected: 'the same hosts as when the restore began, because the restored etcd members depend on each other',
      remedies: ['Bring the host back online, and resume the restore', 'Or start a new restore with the available hosts'],
    }),
    zh: (p) => ({
      what: '缺少开始恢复时参与的主机',
      found: `无法连接，或证书已不存在：${list(p.addresses, '、')}`,
      expected: '与开始恢复时相同的主机，因为已恢复的 etcd 成员需要彼此连接',
      remedies: ['恢复该主机后继续', '或用现有的主机重新开始恢复'],
    }),
  }),
  'restore.no-master': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'There is no etcd host to restore the data to',
      found: 'every host of a member is unreachable, or has none of the cluster’s files',
      expected: 'at least one of them that still has its certificates and kubelet; etcd data is not required',
      remedies: [
        'Start one of them again',
        'If a disk is not mounted, mount it',
        'If all of them are lost: reset the remaining hosts, deploy the cluster again from this workspace, then restore the backup',
      ],
    }),
    zh: () => ({
      what: '没有可供恢复数据的 etcd 主机',
      found: '运行 etcd 的主机均无法连接，或已没有集群的任何痕迹',
      expected: '其中至少一台保有证书和 kubelet，etcd 数据可以缺失',
      remedies: [
        '恢复其中一台主机',
        '如果是磁盘未挂载，请先挂载',
        '如果它们均已丢失：先重置剩余主机，再用此工作区重新部署集群，然后恢复备份',
      ],
    }),
  }),
  'restore.no-etcdutl': kind<{ path: string }>({
    retry: true,
    en: (p) => ({
      what: 'The host lacks etcdutl, which is needed to restore etcd',
      found: `${p.path} does not exist: an earlier version of Barque created the cluster, or the host was reset`,
      expected: 'an etcdutl binary that matches the running etcd version',
      remedies: ['Copy etcdutl to that path, from etcd’s release archive or the etcd image'],
    }),
    zh: (p) => ({
      what: '主机上缺少恢复 etcd 的程序',
      found: `没有 ${p.path}：集群由较早版本的 Barque 创建，或该主机已被重置`,
      expected: '与运行中的 etcd 版本一致的 etcdutl；尚未开始任何操作',
      remedies: ['将其复制到该位置：etcd 发布包中与 etcdctl 在一起，etcd 镜像中也有'],
    }),
  }),
  // also of a move, and of a repair that would rebuild the member
  'restore.data-elsewhere': kind<{
    path: string;
    setting: 'data-dir' | 'wal-dir';
    found: string;
    expected: string;
    topology: 'external' | 'stacked';
    /** Where the setting comes from. The part of `merge` that configures etcd cannot be changed. */
    source: 'host' | 'merge';
  }>({
    retry: true,
    en: (p) => ({
      what: 'Barque cannot replace this etcd member’s data, because it is not all in the recorded data directory',
      found: `${p.path} sets ${p.setting} to ${p.found}`,
      expected: p.expected,
      remedies: [
        [
          p.topology === 'stacked'
            ? 'On one host at a time, move etcd’s manifest out of the static pod directory, and wait until `crictl ps` no longer lists etcd.'
            : 'On one host at a time, run `systemctl stop barque-etcd`.',
          `Unless both paths already lead to the same directory, move any old ${p.expected} aside, and mount or move ${p.found} there.`,
          p.source === 'merge'
            ? `Leave a symbolic link to it at ${p.found}, because an upgrade writes the setting from \`merge\` again.`
            : [],
          p.setting === 'data-dir'
            ? `Set the data directory${p.topology === 'stacked' ? ' and its volume' : ''} to ${p.expected},`
            : 'Remove the setting,',
          p.topology === 'stacked' ? 'and move the manifest back' : 'and start the unit',
        ]
          .flat()
          .join(' '),
      ],
    }),
    zh: (p) => ({
      what: '该 etcd 成员的数据不全在记录的数据目录中，Barque 无法替换',
      found: `${p.path} 将 ${p.setting} 设为 ${p.found}`,
      expected: p.expected,
      remedies: [
        [
          p.topology === 'stacked'
            ? '逐台处理主机：将 etcd 的清单移出静态 Pod 目录，等到 `crictl ps` 不再列出 etcd。'
            : '逐台处理主机：运行 `systemctl stop barque-etcd`。',
          `如果两个路径尚未指向同一目录，先移走旧的 ${p.expected}（如有），再将 ${p.found} 挂载或移动到该位置。`,
          p.source === 'merge' ? `在 ${p.found} 留下指向它的符号链接，因为升级会按 \`merge\` 重新写入该设置。` : '',
          p.setting === 'data-dir' ? `将数据目录${p.topology === 'stacked' ? '及其卷' : ''}设为 ${p.expected}，` : '删除该设置，',
          p.topology === 'stacked' ? '再移回清单' : '再启动该服务',
        ].join(''),
      ],
    }),
  }),
  'restore.no-key': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: 'The vault has no key for this backup',
      found: `no key for ${p.name}`,
      expected: 'the vault of the workspace that took the backup',
      remedies: ['Choose another backup', 'Or restore from the copy of the workspace that took this backup'],
    }),
    zh: (p) => ({
      what: '凭据库中没有该备份的密钥',
      found: `没有 ${p.name} 的密钥`,
      expected: '制作该备份的工作区的凭据库',
      remedies: ['使用其他备份', '或在制作该备份的那份工作区中执行恢复'],
    }),
  }),
  // the data is rolled back
  'restore.goes-back': kind<{
    made: string;
    joined: readonly string[];
    gone: readonly string[];
    kept: readonly string[];
  }>({
    retry: false,
    isNotice: true,
    en: ({ made: backupTime, joined: joinedNodes, gone: removedNodes, kept: previousDataPaths }) => ({
      what: {
        cli: `All Kubernetes objects revert to their state at ${backupTime}`,
        ui: 'All Kubernetes objects revert to their state in the backup',
      },
      found:
        `nodes that joined after the backup and will re-register: ${list(joinedNodes) || 'none'}; ` +
        `nodes that were removed after the backup and stay removed: ${list(removedNodes) || 'none'}`,
      expected: 'the objects of the backup, on the current nodes',
      remedies: [`The current etcd data is kept on each host until you delete it: ${list(previousDataPaths)}`],
    }),
    zh: ({ made: backupTime, joined: joinedNodes, gone: removedNodes, kept: previousDataPaths }) => ({
      what: { cli: `Kubernetes 中的全部内容将回到 ${backupTime} 的状态`, ui: 'Kubernetes 中的全部内容将回到备份时的状态' },
      found:
        `备份之后加入并将重新注册的节点：${list(joinedNodes, '、') || '无'}；` +
        `备份之后移除、不会恢复的节点：${list(removedNodes, '、') || '无'}`,
      expected: '在当前节点上恢复备份中的对象',
      remedies: [`当前数据保留在每台主机上，确认后请自行删除：${list(previousDataPaths, '、')}`],
    }),
  }),
  // a master is excluded from the restore
  'restore.address-gone': kind<{ address: string }>({
    retry: true,
    en: (p) => ({
      what: 'The host no longer has its node address',
      found: `no NIC with ${p.address}`,
      expected: 'the recorded addresses, because a restore replaces only etcd’s data',
      remedies: [
        {
          cli: 'If the hosts have new addresses, run barque move first, with --skip-unreachable if a node is lost. It keeps etcd’s data; if that is unreadable, it stops, and you can restore',
          ui: 'If the hosts have new addresses, click “Change addresses…” on the “Overview” page first. That keeps etcd’s data; if the data is unreadable, it stops, and you can restore',
        },
        `Or configure ${p.address} on the host again`,
      ],
    }),
    zh: (p) => ({
      what: '主机已没有其节点 IP',
      found: `没有网卡配置 ${p.address}`,
      expected: '主机使用记录中的 IP：恢复只替换 etcd 的数据',
      remedies: [
        {
          cli: '如果主机已更换 IP，先执行 barque move；有节点失效时加上 --skip-unreachable。它会保留 etcd 的数据；如果数据无法读取，它会停止，此时即可恢复备份',
          ui: '如果主机已更换 IP，先在“概览”页面选择“更换 IP…”。它会保留 etcd 的数据；如果数据无法读取，它会停止，此时即可恢复备份',
        },
        `或者在主机上重新配置 ${p.address}`,
      ],
    }),
  }),
  'restore.left-out': kind<Record<string, never>>({
    retry: true,
    isNotice: true,
    en: () => ({
      what: 'This host is excluded from the restore',
      found: 'The host is unreachable, or has no cluster files',
      expected: 'The others start without this host, and its old etcd member cannot rejoin',
      remedies: [
        'If possible, bring the host back online first, and start the restore again',
        'Otherwise keep the host off the network until it is replaced or removed: it could form a quorum with other excluded hosts and keep the old cluster running',
        'After the restore, replace the excluded hosts',
      ],
    }),
    zh: () => ({
      what: '此主机不参与恢复',
      found: '无法连接，或主机上已没有集群的任何痕迹',
      expected: '其他主机将在没有它的情况下恢复；它原有的 etcd 成员无法再加入',
      remedies: [
        '如果可以恢复该主机，请先恢复再重新开始',
        '否则在替换或移除它之前请勿将其接入网络：它可能与其他未参与恢复的主机一起以原集群继续运行',
        '恢复完成后，替换未参与恢复的主机',
      ],
    }),
  }),
  'restore.still-running': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'A host excluded from the restore may still be running',
      found: 'the node is Ready, or its etcd member is responding, or the member’s state could not be queried',
      expected:
        'every host of the control plane either included in the restore or powered off: otherwise a second cluster runs with different data (split brain)',
      remedies: [
        'Restore SSH access to the host, and start a new restore',
        'Or power off the host, wait a minute, and try again',
      ],
    }),
    zh: () => ({
      what: '有一台无法参与恢复的主机可能仍在运行',
      found: '其状态为 Ready，或其 etcd 成员有应答，或无法查询',
      expected: '控制平面的主机要么参与恢复，要么已关机；否则它们会以另一份数据作为第二个集群继续运行',
      remedies: ['恢复其 SSH 连接后重新开始恢复', '或将其关机，等待一分钟后重试'],
    }),
  }),
  'restore.other-key': kind<{ needed: string; found: string }>({
    retry: false,
    en: (p) => ({
      what: 'The Secrets in this backup are encrypted with a different key than the masters use',
      found: `the key fingerprint ${p.found} on the masters`,
      expected: `the key fingerprint ${p.needed}`,
      remedies: [
        'Choose a later backup',
        'Or use a workspace that has the vault from the time of the backup: reset the hosts, deploy with `encryptSecrets: true`, then restore',
      ],
    }),
    zh: (p) => ({
      what: '该备份中的 Secret 所用的加密密钥与 master 上的不同',
      found: `master 上的密钥指纹为 ${p.found}`,
      expected: `指纹 ${p.needed}`,
      remedies: ['选择更新的备份', '或重置主机，用备份时的凭据库所在的工作区以 `encryptSecrets: true` 重新部署，然后再恢复'],
    }),
  }),
};

export const restoreSamples: SamplesOf<typeof restoreProblems> = {
  ...survivorSamples,
  'restore.unknown-backup': [[], ['20260131-093005']].map((known) => ({ name: '20260101-000000', known })),
  'restore.not-named': ['', 'dmeo'].map((typed) => ({ typed, name: 'demo' })),
  'restore.other-cluster': [{ found: 'c0ffee00c0ffee00c0ffee00c0ffee00', expected: 'decafe00decafe00decafe00decafe00' }],
  'restore.other-settings': [{ paths: ['network.podSubnet'] }],
  'restore.newer-version': [{ part: 'Kubernetes', backup: '1.37.3', runs: '1.36.8' }],
  'restore.older-version': [{ name: '20260131-093005', backup: '1.36.8', runs: '1.37.3' }],
  'restore.other-bundle': [{ backup: '1.35.12', bundle: '1.36.8' }],
  'restore.way-back': [{ name: '20260131-093005', version: '1.36.8' }],
  'restore.pending': [{ name: '20260131-093005' }],
  'restore.keeps-version': [{ backup: '1.36.4', runs: '1.36.8' }],
  'restore.encrypted': [{}],
  'restore.cluster-anew': [{}],
  'restore.member-missing': [{ addresses: ['10.0.0.13'] }],
  'restore.no-master': [{}],
  'restore.no-etcdutl': [{ path: '/opt/barque/bin/etcdutl' }],
  'restore.data-elsewhere': [
    {
      path: '/etc/etcd/etcd.env',
      topology: 'external',
      source: 'host',
      setting: 'data-dir',
      found: '/data/etcd',
      expected: '/var/lib/etcd',
    },
    {
      path: '/etc/kubernetes/manifests/etcd.yaml',
      topology: 'stacked',
      source: 'merge',
      setting: 'wal-dir',
      found: '/var/lib/etcd/wal',
      expected: '/var/lib/etcd/member/wal',
    },
  ],
  'restore.no-key': [{ name: '20260131-093005' }],
  'restore.goes-back': [[], ['w3']].map((nodes) => ({
    made: '2026-01-31T09:30:05.000Z',
    joined: nodes,
    gone: nodes,
    kept: ['/var/lib/etcd/barque-before-20260201-101500'],
  })),
  'restore.address-gone': [{ address: '10.0.0.11' }],
  'restore.left-out': [{}],
  'restore.still-running': [{}],
  'restore.other-key': [{ needed: '9f86d081884c7d65', found: '2c26b46b68ffc68f' }],
};
