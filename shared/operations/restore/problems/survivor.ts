import type { FrontEndMessage } from '../../../model/front-end-message.ts';
import { kind, list, type SamplesOf } from '../../../problems/define.ts';

/** How to restore a backup, or to get one if the name is empty. */
const restoreBackup = {
  en: (name: string): FrontEndMessage => ({
    cli: name
      ? `To go back to a backup, name it: \`barque restore ${name}\``
      : 'To go back to a scheduled backup, run `barque backup --fetch`, then `barque restore BACKUP`',
    ui: 'To go back to a backup, choose it on the “Backups” page',
  }),
  zh: (name: string): FrontEndMessage => ({
    cli: name
      ? `如需回到某个备份，请指定其名称：\`barque restore ${name}\``
      : '如需回到定时备份，请先执行 `barque backup --fetch`，再执行 `barque restore 备份`',
    ui: '如需回到某个备份，请在“备份”页面选择',
  }),
};

const adoptedRemedy = {
  en: 'To keep a surviving member’s data, run `etcdctl snapshot save` against it, which needs no quorum. Then restore that snapshot as etcd’s documentation describes under “Disaster recovery”',
  zh: '如需保留幸存成员的数据，请对该成员执行 `etcdctl snapshot save`（无需多数成员），再按 etcd 官方文档的“Disaster recovery”一节恢复该快照',
};

/** The problems and notices of a restore after etcd has lost its quorum. */
export const survivorProblems = {
  'restore.has-quorum': kind<{ hosts: readonly string[]; latest: string }>({
    retry: false,
    en: (p) => ({
      what: 'etcd has a quorum, so there is nothing to restore without a backup',
      found: `etcd has a leader on ${list(p.hosts)}`,
      expected: 'the name of a backup, or an etcd that has lost its quorum',
      remedies: [
        { cli: 'To see what the cluster needs, run `barque status`', ui: 'See what the cluster needs on the “Overview” page' },
        restoreBackup.en(p.latest),
      ],
    }),
    zh: (p) => ({
      what: 'etcd 仍有多数成员，未指定备份时无需恢复',
      found: `${list(p.hosts, '、')} 上的 etcd 有 leader`,
      expected: '指定备份名称，或 etcd 已失去多数',
      remedies: [
        { cli: '执行 `barque status` 查看集群需要什么', ui: '在“概览”页面查看集群需要什么' },
        restoreBackup.zh(p.latest),
      ],
    }),
  }),
  'restore.no-survivor': kind<{ masters: readonly string[]; latest: string }>({
    retry: true,
    en: (p) => ({
      what: 'No reachable host has the cluster’s current etcd data',
      found: `the data on ${list(p.masters)} is missing, unreadable, another cluster’s, or from before an earlier restore`,
      expected: 'one host with the data that the cluster had last',
      remedies: ['If another host or its disk can be brought back, do that first', restoreBackup.en(p.latest)],
    }),
    zh: (p) => ({
      what: '可连接的主机上都没有集群当前的 etcd 数据',
      found: `${list(p.masters, '、')} 上的数据已丢失、无法读取、属于其他集群，或早于之前的一次恢复`,
      expected: '至少一台主机保有集群最后的数据',
      remedies: ['如果还能找回其他主机或其磁盘，请先找回', restoreBackup.zh(p.latest)],
    }),
  }),
  'restore.backup-newer': kind<{ name: string; backup: string; survivor: string }>({
    retry: false,
    en: (p) => ({
      what: 'A backup is newer than the data of the surviving members',
      found: `revision ${p.survivor} on the hosts, and ${p.backup} in the backup ${p.name}`,
      expected: 'a survivor that followed the other etcd members until they were lost',
      remedies: [{ cli: `Run \`barque restore ${p.name}\``, ui: `Restore ${p.name} on the “Backups” page` }],
    }),
    zh: (p) => ({
      what: '有一个备份比幸存成员的数据更新',
      found: `主机上的 revision 为 ${p.survivor}，备份 ${p.name} 为 ${p.backup}`,
      expected: '幸存的成员在其他成员丢失之前一直与其同步',
      remedies: [{ cli: `执行 \`barque restore ${p.name}\``, ui: `在“备份”页面恢复 ${p.name}` }],
    }),
  }),
  'restore.backup-begun': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The restore of a backup is unfinished',
      found: 'it has already set a host’s etcd data aside',
      expected: 'hosts that still run on their own data',
      remedies: [
        { cli: 'To finish it, run `barque resume`', ui: 'Finish it on the “Overview” page' },
        'If it began with a backup, that has the newer data: restore that one instead',
      ],
    }),
    zh: () => ({
      what: '有一次备份恢复尚未完成',
      found: '它已将某台主机原有的 etcd 数据移开',
      expected: '各主机仍使用自己原有的数据',
      remedies: [
        { cli: '执行 `barque resume` 完成它', ui: '在“概览”页面完成它' },
        '如果它开始时生成了备份，较新的数据就在其中：可改为恢复该备份',
      ],
    }),
  }),
  'restore.no-namespace': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The host cannot create a network namespace, in which Barque reads its etcd member’s log',
      found: '`unshare --net --mount true` fails',
      expected: 'the unshare command of util-linux, and a kernel that allows these namespaces',
      remedies: ['Make that command work as root, and try again', 'Or take a backup from this host, and restore it'],
    }),
    zh: () => ({
      what: '该主机无法创建网络命名空间，而 Barque 需要在其中读取 etcd 成员的日志',
      found: '`unshare --net --mount true` 执行失败',
      expected: '有 util-linux 的 unshare 命令，且内核允许创建这些命名空间',
      remedies: ['使该命令能以 root 身份执行，然后重试', '或从该主机生成备份，再恢复该备份'],
    }),
  }),
  // `behind`: by how many revisions the survivors are known to lag
  'restore.from-survivor': kind<{ hosts: readonly string[]; lost: readonly string[]; behind: string; kept: readonly string[] }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: `etcd starts anew with the ${p.hosts.length > 1 ? 'newest data among' : 'data of'} ${list(p.hosts)}, which may lack the last writes`,
      found: `etcd has no quorum${p.lost.length > 0 ? ` without ${list(p.lost)}` : ''}${p.behind === '0' ? '' : `; Barque has seen at least ${p.behind} later revisions than this data has`}`,
      expected:
        'A write needs only a majority of the members. A minority may lack those of the last moments, or all since it was cut off. It may also have writes that were reported as failed',
      remedies: [
        'Afterwards, check the changes that were made just before the failure',
        `The current etcd data is kept on each host until you delete it: ${list(p.kept)}`,
      ],
    }),
    zh: (p) => ({
      what: `etcd 将以 ${list(p.hosts, '、')} 上最新的数据重新启动，其中可能缺少最后的写入`,
      found: `${p.lost.length > 0 ? `缺少 ${list(p.lost, '、')}，` : ''}etcd 已失去多数${p.behind === '0' ? '' : `；这份数据比 Barque 上次看到的至少落后 ${p.behind} 个 revision`}`,
      expected: '写入只需多数成员确认。少数成员可能缺少最后片刻的写入，或缺少其断连之后的全部写入；也可能包含已报告为失败的写入',
      remedies: ['恢复之后，请核对故障前不久所做的更改', `当前数据保留在每台主机上，确认后请自行删除：${list(p.kept, '、')}`],
    }),
  }),
  // `survivor`: their revision; empty if a member does not answer
  'restore.survivor-newer': kind<{ hosts: readonly string[]; survivor: string; backup: string }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: `The etcd data on ${list(p.hosts)} ${p.survivor ? 'is' : 'may be'} newer than this backup`,
      found: `revision ${p.backup} in the backup; ${p.survivor ? `${p.survivor} on the hosts` : 'a host has a database, but its member does not answer'}`,
      expected: 'This restore discards every write since the backup',
      remedies: [
        {
          cli: 'To keep these writes, do not continue, and run `barque restore` without a backup',
          ui: 'To keep these writes, cancel, and click “Restore from the survivor…” on the “Overview” page',
        },
      ],
    }),
    zh: (p) => ({
      what: `${list(p.hosts, '、')} 上的 etcd 数据${p.survivor ? '' : '可能'}比此备份更新`,
      found: `备份的 revision 为 ${p.backup}；${p.survivor ? `主机上为 ${p.survivor}` : '有主机保有数据库，但其成员无应答'}`,
      expected: '此次恢复会丢弃备份之后的全部写入',
      remedies: [
        {
          cli: '如需保留这些写入，请不要继续，改为执行不带备份名称的 `barque restore`',
          ui: '如需保留这些写入，请取消，并在“概览”页面选择“从幸存成员恢复…”',
        },
      ],
    }),
  }),
  'restore.adopted-needs-backup': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'Barque restores an adopted cluster only from a backup, and only with all of its masters',
      found: 'no backup was named',
      expected: 'the name of one of the workspace’s backups',
      remedies: [adoptedRemedy.en, 'If no member has the data, name a backup'],
    }),
    zh: () => ({
      what: '对于纳管的集群，Barque 只能从备份恢复，且需要全部 master 在线',
      found: '未指定备份',
      expected: '工作区中某份备份的名称',
      remedies: [adoptedRemedy.zh, '如果所有成员的数据都已丢失，请指定一个备份'],
    }),
  }),
  'restore.adopted-survivor-newer': kind<{ hosts: readonly string[] }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: `The etcd data on ${list(p.hosts)} may be newer than this backup`,
      found: 'etcd has no quorum, but still answers there',
      expected: 'A restore discards every write since the backup',
      remedies: [adoptedRemedy.en],
    }),
    zh: (p) => ({
      what: `${list(p.hosts, '、')} 上的 etcd 数据可能比此备份更新`,
      found: 'etcd 已失去多数，但这些成员仍有应答',
      expected: '恢复会丢弃备份之后的全部写入',
      remedies: [adoptedRemedy.zh],
    }),
  }),
  // `flags`: the workspace and the bundle, quoted for the operator's shell
  'restore.replace-masters': kind<{ nodes: readonly string[]; flags: string }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: `Next, replace the hosts that the restore left out: ${list(p.nodes)}`,
      found: 'They are no longer etcd members',
      expected: 'Until they are replaced, the cluster tolerates fewer failures',
      remedies: [
        'Keep the lost hosts off the network until they are reinstalled: they have the old data, and could take the VIP',
        {
          cli: `When the new hosts are up, run \`barque node replace ${p.nodes.join(',')} ${p.flags}\`. If they have other addresses, write these into your spec, and add it with -f`,
          ui: 'When the new hosts are up, click “Replace…” on the “Overview” page',
        },
      ],
    }),
    zh: (p) => ({
      what: `下一步：替换未参与恢复的主机 ${list(p.nodes, '、')}`,
      found: '它们已不再是 etcd 成员',
      expected: '替换之前，集群能容忍的故障更少',
      remedies: [
        '重装系统之前，请勿将丢失的主机接入网络：其上是旧数据，并可能抢占虚拟 IP',
        {
          cli: `新主机就绪后，执行 \`barque node replace ${p.nodes.join(',')} ${p.flags}\`。如果其地址不同，请先写入您的配置，并用 -f 指定该文件`,
          ui: '新主机就绪后，在“概览”页面选择“替换…”',
        },
      ],
    }),
  }),
};

const name = '20260131-093005';

export const survivorSamples: SamplesOf<typeof survivorProblems> = {
  'restore.has-quorum': [name, ''].map((latest) => ({ hosts: ['m1', 'm2'], latest })),
  'restore.no-survivor': [{ masters: ['m2'], latest: name }],
  'restore.backup-newer': [{ name, backup: '5200', survivor: '4100' }],
  'restore.backup-begun': [{}],
  'restore.no-namespace': [{}],
  'restore.from-survivor': ['0', '120'].map((behind) => ({
    hosts: ['m2'],
    lost: ['m1', 'm3'],
    behind,
    kept: ['/var/lib/etcd/barque-before-20260201-101500'],
  })),
  'restore.survivor-newer': ['5200', ''].map((survivor) => ({ hosts: ['m2'], survivor, backup: '4100' })),
  'restore.adopted-needs-backup': [{}],
  'restore.adopted-survivor-newer': [{ hosts: ['m2'] }],
  'restore.replace-masters': [{ nodes: ['m1', 'm3'], flags: '-w prod.barque -b site.barque' }],
};
