import { formatSize } from '../../model/text/size.ts';
import { kind, list, type SamplesOf } from '../../problems/define.ts';
import { describeReason } from '../../problems/failure-reasons.ts';

/** Errors and warnings about etcd backups. A remedy may have one text for the CLI and one for the UI. */
export const backupProblems = {
  'backup.other-data': kind<{ members: readonly string[]; recorded: string }>({
    retry: true,
    en: (p) => ({
      what: 'Cannot take a backup: no running etcd member is known to have the cluster’s data',
      found: list(p.members, '; '),
      expected: `members that agree, and have at least the revision that Barque last saw (${p.recorded})`,
      remedies: [
        'Power on the masters and etcd hosts that are off',
        { cli: 'Run barque status, and follow its advice', ui: 'Follow the advice on the “Overview” page' },
      ],
    }),
    zh: (p) => ({
      what: '无法备份：不能确定任何运行中的 etcd 成员持有本集群的数据',
      found: list(p.members, '；'),
      expected: `各成员的数据一致，且 revision 不低于 Barque 上次看到的值（${p.recorded}）`,
      remedies: ['启动已关机的 master 和 etcd 主机', { cli: '执行 barque status，并按其建议处理', ui: '按“概览”页面的建议处理' }],
    }),
  }),
  'backup.no-member': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'Cannot take a backup: no etcd member is responding',
      found: 'no host has a running etcd member',
      expected: 'at least one etcd member that responds locally on its host; quorum is not needed',
      remedies: [
        'Power on the hosts that are off, and start barque-etcd on them',
        {
          cli: 'Restore an earlier backup only if etcd’s data is lost: barque restore BACKUP',
          ui: 'Restore an earlier backup only if etcd’s data is lost',
        },
      ],
    }),
    zh: () => ({
      what: '没有 etcd 成员应答，无法备份',
      found: '已询问所有主机，均没有正在运行的成员',
      expected: '至少一个成员在其主机上应答；不需要多数',
      remedies: [
        '启动已关机的主机及其上的 barque-etcd',
        {
          cli: '仅当 etcd 数据已丢失时，才从更早的备份恢复：barque restore 备份',
          ui: '仅当 etcd 数据已丢失时，才从更早的备份恢复',
        },
      ],
    }),
  }),
  'backup.none-scheduled': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'There is no scheduled backup yet',
      found: 'no snapshot in /var/lib/barque/backups on any reachable host',
      expected: 'at least one snapshot',
      remedies: [
        { cli: 'Take a backup now: barque backup', ui: 'Take a backup now' },
        'Enable scheduled backups: set `backup.interval` and apply the spec',
      ],
    }),
    zh: () => ({
      what: '尚未自动生成过备份',
      found: '已连接的主机上，/var/lib/barque/backups 中没有快照',
      expected: '至少一个快照',
      remedies: [{ cli: '立即备份：barque backup', ui: '立即备份' }, '启用自动备份：设置 `backup.interval` 并重新应用'],
    }),
  }),
  'backup.no-such-snapshot': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: `No host has the scheduled snapshot ${p.name}`,
      found: 'no snapshot of that name in /var/lib/barque/backups',
      expected: 'a snapshot that the timer has saved, and not yet deleted',
      remedies: [{ cli: 'List the snapshots: `barque backup list --scheduled`', ui: 'Choose another snapshot' }],
    }),
    zh: (p) => ({
      what: `主机上没有定时快照 ${p.name}`,
      found: '/var/lib/barque/backups 中没有此名称的快照',
      expected: '由定时器保存且尚未删除的快照',
      remedies: [{ cli: '列出快照：`barque backup list --scheduled`', ui: '请选择其他快照' }],
    }),
  }),
  'backup.scheduled-old': kind<{ name: string; hours: number; interval: number }>({
    retry: false,
    en: (p) => ({
      what: 'The latest scheduled backup is overdue',
      found: `${p.name}, taken ${p.hours < 48 ? `${p.hours} hours` : `${Math.floor(p.hours / 24)} days`} ago`,
      expected: `one backup every ${p.interval} h`,
      remedies: [
        { cli: 'Take a backup now: barque backup', ui: 'Take a backup now' },
        'Check `backup.interval`, and `journalctl -u barque-backup` on etcd’s hosts',
      ],
    }),
    zh: (p) => ({
      what: '最新的定时备份已过旧',
      found: `${p.name}，生成于 ${p.hours < 48 ? `${p.hours} 小时` : `${Math.floor(p.hours / 24)} 天`}前`,
      expected: `每 ${p.interval} 小时一次`,
      remedies: [
        { cli: '立即备份：barque backup', ui: '立即备份' },
        '检查 `backup.interval`，并在运行 etcd 的主机上查看 `journalctl -u barque-backup`',
      ],
    }),
  }),
  'backup.scheduled-unknown': kind<{ hosts: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Cannot list the scheduled backups on some hosts, so the latest backup may be missed',
      found: `no response from ${list(p.hosts)}`,
      expected: 'a response from every host of a member, because they take scheduled backups in rotation',
      remedies: ['Bring these hosts back online, and try again'],
    }),
    zh: (p) => ({
      what: '未能查询部分主机上的定时备份，最新的备份可能在其中',
      found: `${list(p.hosts, '、')} 无应答`,
      expected: '每个成员的主机均有应答：备份由它们轮流生成',
      remedies: ['恢复这些主机后重试'],
    }),
  }),
  // too little disk space on the master
  'backup.no-room': kind<{ path: string; free: number; needed: number }>({
    retry: true,
    en: (p) => ({
      what: 'Not enough disk space on the host',
      found: `${formatSize(p.free)} free for ${p.path}`,
      expected: `${formatSize(p.needed)} free before the operation can start`,
      remedies: ['Free up space on that file system'],
    }),
    zh: (p) => ({
      what: '主机磁盘空间不足',
      found: `${p.path} 可用 ${formatSize(p.free)}`,
      expected: `${formatSize(p.needed)}；尚未开始任何操作`,
      remedies: ['清理该文件系统的空间'],
    }),
  }),
  // too little disk space on the operator's machine
  'backup.no-room-here': kind<{ path: string; free: number; needed: number }>({
    retry: true,
    en: (p) => ({
      what: 'Not enough disk space on this machine for the backup',
      found: `${formatSize(p.free)} free for ${p.path}`,
      expected: formatSize(p.needed),
      remedies: ['Free up space on this machine', 'Move old backups out of the workspace’s `backups` folder'],
    }),
    zh: (p) => ({
      what: '本机磁盘空间不足，无法保存备份',
      found: `${p.path} 可用 ${formatSize(p.free)}`,
      expected: formatSize(p.needed),
      remedies: ['清理本机空间', '将工作区 `backups` 中不再需要的备份移走'],
    }),
  }),
  'backup.damaged': kind<{ path: string }>({
    retry: true,
    en: (p) => ({
      what: 'The snapshot is corrupt',
      found: `${p.path} does not match its embedded hash, or changed during the transfer`,
      expected: 'a snapshot whose hash is valid on both the host and this machine',
      remedies: ["Take another backup; if that snapshot is also corrupt, check the host's disk and memory"],
    }),
    zh: (p) => ({
      what: '快照已损坏',
      found: `${p.path} 与其自带的哈希不符，或传输后内容改变`,
      expected: '快照在主机和本机上的哈希都正确',
      remedies: ['重新备份；如果再次出现，请检查该主机的磁盘和内存'],
    }),
  }),
  'backup.required': kind<{ latest: string }>({
    retry: true,
    en: (p) => ({
      what: 'Cannot take a backup before this irreversible operation',
      found:
        p.latest === ''
          ? 'no earlier backup in the workspace to fall back on'
          : `the latest backup in the workspace to fall back on is ${p.latest}`,
      expected: 'a current etcd backup before any change is made',
      remedies: [
        'Fix the backup failure, and try again',
        'If another copy of the workspace began this operation, any backup that it took is in that copy: continue there',
        {
          cli: 'Or accept the risk: add --skip-backup to the command',
          ui: 'Or accept the risk, and continue without a backup',
        },
      ],
    }),
    zh: (p) => ({
      what: '此操作不可撤销，但目前无法先做备份',
      found: p.latest === '' ? '工作区中没有任何备份' : `工作区中最新的备份是 ${p.latest}`,
      expected: 'etcd 当前状态的备份；未做任何更改',
      remedies: [
        '排除无法备份的原因后重试',
        '如果此操作由工作区的另一份副本发起，它所做的备份在那份副本中：请在那里继续',
        { cli: '或接受风险：在命令后加上 --skip-backup', ui: '或接受风险，不备份直接继续' },
      ],
    }),
  }),
  'backup.skipped': kind<{ latest: string }>({
    retry: false,
    en: (p) => ({
      what: 'The backup before this operation is skipped, as requested',
      found:
        p.latest === ''
          ? 'no earlier backup in the workspace to fall back on'
          : `the latest backup in the workspace to fall back on is ${p.latest}`,
      expected: 'a current backup',
      remedies: ['Continue only if you can afford to lose changes made since the last backup'],
    }),
    zh: (p) => ({
      what: '按要求不先做备份',
      found: p.latest === '' ? '工作区中没有任何备份' : `工作区中最新的备份是 ${p.latest}`,
      expected: '可以恢复到当前数据',
      remedies: ['仅在不需要此后写入的数据时继续'],
    }),
  }),
  'backup.untested': kind<{ name: string }>({
    retry: true,
    en: (p) => ({
      what: 'The backup was saved, but its test restore has not succeeded',
      found: `${p.name} has valid checksums, but has not been restored into a test etcd`,
      expected: 'a backup that has passed a test restore',
      remedies: [
        'Free up disk space and memory on the host, and back up again',
        {
          cli: 'To continue an operation without a tested backup: barque resume --skip-backup',
          ui: 'To continue an operation without a tested backup, skip the test restore step',
        },
      ],
    }),
    zh: (p) => ({
      what: '备份已保留，但试恢复未成功',
      found: `${p.name} 的哈希正确，但尚未用它启动过 etcd`,
      expected: '经验证可以恢复的备份',
      remedies: [
        '释放主机的磁盘空间和内存后重新备份',
        {
          cli: '如需在没有已验证备份的情况下继续操作：barque resume --skip-backup',
          ui: '如需在没有已验证备份的情况下继续操作，请跳过该验证',
        },
      ],
    }),
  }),
  'backup.corrupt': kind<{ name: string; path: string; reason: string }>({
    retry: false,
    en: (p) => ({
      what: 'A backup in the workspace is damaged, and cannot be restored',
      found: `${p.path}: ${describeReason(p.reason, 'en')}`,
      expected: 'the file as Barque wrote it',
      remedies: [
        { cli: 'Use another backup; `barque backup verify` reads them all', ui: 'Use another backup' },
        'If you have a copy of this backup’s folder, put it back and verify it',
        {
          cli: `Otherwise take a new backup, and delete this one: barque backup delete ${p.name}`,
          ui: 'Otherwise take a new backup, and delete this one',
        },
      ],
    }),
    zh: (p) => ({
      what: '工作区中的一个备份已损坏，无法用于恢复',
      found: `${p.path}：${describeReason(p.reason, 'zh')}`,
      expected: '由 Barque 写入的原始文件',
      remedies: [
        { cli: '使用其他备份；`barque backup verify` 可校验全部备份', ui: '使用其他备份' },
        '如果有该备份文件夹的副本，请将其放回并重新校验',
        { cli: `否则请重新备份，并删除此备份：barque backup delete ${p.name}`, ui: '否则请重新备份，并删除此备份' },
      ],
    }),
  }),
  'backup.unreadable': kind<{ path: string }>({
    retry: true,
    en: (p) => ({
      what: 'The backup could not be read back from this machine’s disk',
      found: `${p.path} differed from the written data, and was deleted`,
      expected: 'a file that can be decrypted and has a valid checksum',
      remedies: ['Check the disk that holds the workspace, and back up again'],
    }),
    zh: (p) => ({
      what: '无法从本机磁盘读回备份',
      found: `${p.path} 与写入的内容不一致，已删除`,
      expected: '可以解密且哈希正确的文件',
      remedies: ['检查工作区所在的磁盘后重新备份'],
    }),
  }),
  'backup.being-restored': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: `The backup ${p.name} cannot be deleted`,
      found: 'an unfinished restore that uses this backup',
      expected: 'no unfinished run that uses this backup',
      remedies: ['Finish the restore, or restore another backup'],
    }),
    zh: (p) => ({
      what: `不能删除备份 ${p.name}`,
      found: '从该备份的恢复尚未完成',
      expected: '没有运行需要该备份',
      remedies: ['先完成这次恢复，或从其他备份恢复'],
    }),
  }),
  // see `inferBackupVersion`
  'backup.needed-by-later': kind<{ name: string; later: string }>({
    retry: false,
    en: (p) => ({
      what: `The backup ${p.name} cannot be deleted yet`,
      found: `Barque needs this backup to determine the Kubernetes version of ${p.later}, a backup from the same upgrade`,
      expected: 'no other backup that depends on this one',
      remedies: [`Delete ${p.later} first`],
    }),
    zh: (p) => ({
      what: `暂时不能删除备份 ${p.name}`,
      found: `同一次升级产生的备份 ${p.later} 依靠它确定 Kubernetes 版本`,
      expected: '没有其他备份依赖它',
      remedies: [`先删除 ${p.later}`],
    }),
  }),
};

export const backupSamples: SamplesOf<typeof backupProblems> = {
  'backup.being-restored': [{ name: '20260131-093005-250' }],
  'backup.needed-by-later': [{ name: '20260131-093005-250', later: '20260131-093005-251' }],
  'backup.other-data': [{ members: ['m1: revision 1'], recorded: '8007' }],
  'backup.no-member': [{}],
  'backup.none-scheduled': [{}],
  'backup.no-such-snapshot': [{ name: '20260131-060005' }],
  'backup.scheduled-old': [{ name: '20260131-060005', hours: 2160, interval: 6 }],
  'backup.scheduled-unknown': [{ hosts: ['m2'] }],
  'backup.no-room': [{ path: '/var/lib/barque', free: 12e6, needed: 250e6 }],
  'backup.no-room-here': [{ path: '/home/ops/demo.barque', free: 12e6, needed: 250e6 }],
  'backup.damaged': [{ path: '/var/lib/barque/snapshots/20260131-093005.db' }],
  'backup.required': [{ latest: '20260131-093005' }, { latest: '' }],
  'backup.skipped': [{ latest: '20260131-093005' }, { latest: '' }],
  'backup.untested': [{ name: '20260131-093005' }],
  'backup.corrupt': [
    { name: '20260131-093005', path: 'prod.barque/backups/20260131-093005/snapshot.sealed', reason: 'the file is truncated' },
  ],
  'backup.unreadable': [{ path: 'prod.barque/backups/20260131-093005/snapshot.sealed' }],
};
