import type { Language } from '../../model/language.ts';
import type { FrontEndMessage } from '../../model/front-end-message.ts';
import { formatBinarySize, formatSize } from '../../model/text/size.ts';
import { describeUnmetCondition } from '../../problems/unmet.ts';
import { kind, list } from '../../problems/define.ts';

/** The desired state of an etcd member; `listed` is any state but `absent`. */
type MemberState = 'unstarted' | 'listed' | 'voter' | 'absent';
const changeLabels: Readonly<Record<Language, Readonly<Record<MemberState, string>>>> = {
  en: { unstarted: 'added', listed: 'added', voter: 'promoted to a voting member', absent: 'removed' },
  zh: { unstarted: '加入', listed: '加入', voter: '转为投票成员', absent: '移除' },
};

const defragment: Readonly<Record<Language, FrontEndMessage>> = {
  en: { cli: 'Defragment etcd: barque etcd defrag', ui: 'Defragment etcd on the “Overview” page' },
  zh: { cli: '整理 etcd 碎片：barque etcd defrag', ui: '在“概览”页面整理 etcd 碎片' },
};
const freeSpace: Readonly<Record<Language, string>> = {
  en: 'If live data fills the quota, raise `etcd: { quota: … }` and apply the spec, or on an adopted cluster etcd’s `--quota-backend-bytes`. Or delete unneeded objects (often Events, or an operator’s custom resources)',
  zh: '如果实际使用的数据已接近配额，请调高 `etcd: { quota: … }` 并重新应用（纳管的集群请调高 etcd 的 `--quota-backend-bytes`），或删除占用空间的对象（常见的是事件或某个 operator 创建的对象）',
};

/** Problems of etcd's members and of its database. Codes and params are stored names. Sizes are in bytes. */
export const etcdProblems = {
  'etcd.nospace': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'etcd is full and rejects writes; its data is intact',
      found: 'a NOSPACE alarm: a database has reached its quota',
      expected: 'no alarm',
      remedies: [defragment.en, freeSpace.en],
    }),
    zh: () => ({
      what: 'etcd 已写满，拒绝写入；数据完好',
      found: 'NOSPACE 告警：数据库已达到配额',
      expected: '没有告警',
      remedies: [defragment.zh, freeSpace.zh],
    }),
  }),
  'etcd.corrupt': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'An etcd member’s data is inconsistent with the other members',
      found: 'a CORRUPT alarm: etcd rejects reads and writes',
      expected: 'no alarm',
      remedies: [
        'Find the member with `etcdctl alarm list`, and check the disk and memory of its host',
        'Replace the corrupt member, and only then run `etcdctl alarm disarm` (etcd.io: Data Corruption)',
      ],
    }),
    zh: () => ({
      what: '某个 etcd 成员的数据与其他成员不一致',
      found: 'CORRUPT 告警：etcd 拒绝读写',
      expected: '没有告警',
      remedies: [
        '用 `etcdctl alarm list` 找出该成员，并检查其主机的磁盘和内存',
        '先替换该成员，再执行 `etcdctl alarm disarm`（etcd.io：Data Corruption）',
      ],
    }),
  }),
  'etcd.nearly-full': kind<{ size: number; inUse: number; quota: number }>({
    retry: false,
    en: (p) => ({
      what: 'The etcd database is close to its quota; at the quota, etcd rejects writes',
      found: `${formatBinarySize(p.size)} of ${formatBinarySize(p.quota)}, with ${formatBinarySize(p.inUse)} in use`,
      expected: 'less than 80 % of the quota',
      remedies: [defragment.en, freeSpace.en],
    }),
    zh: (p) => ({
      what: 'etcd 数据库接近配额，达到配额后将拒绝写入',
      found: `${formatBinarySize(p.size)}，配额 ${formatBinarySize(p.quota)}，实际使用 ${formatBinarySize(p.inUse)}`,
      expected: '低于配额的 80%',
      remedies: [defragment.zh, freeSpace.zh],
    }),
  }),
  'etcd.still-full': kind<{ size: number; quota: number }>({
    retry: false,
    en: (p) => ({
      what: 'etcd’s data still fills its quota, so it cannot accept writes',
      found: formatBinarySize(p.size),
      expected: `less than the quota of ${formatBinarySize(p.quota)}, with room for new writes`,
      remedies: ['Raise `etcd: { quota: … }` and apply', 'Or delete objects (etcd still allows deletes), and defragment again'],
    }),
    zh: (p) => ({
      what: 'etcd 的数据仍占满配额，无法接受写入',
      found: formatBinarySize(p.size),
      expected: `小于配额 ${formatBinarySize(p.quota)}，并留有写入空间`,
      remedies: ['调高 `etcd: { quota: … }` 并重新应用', '或删除部分对象（etcd 仍允许删除），然后再次整理碎片'],
    }),
  }),
  'etcd.quota-too-small': kind<{ size: number; quota: number }>({
    retry: false,
    en: (p) => ({
      what: 'With this quota etcd would refuse all writes',
      found: `a database of ${formatBinarySize(p.size)}, and a quota of ${formatBinarySize(p.quota)}`,
      expected: 'a quota that is larger than the database',
      remedies: ['Set a larger `etcd: { quota: … }`', defragment.en],
    }),
    zh: (p) => ({
      what: '使用该配额后 etcd 将拒绝所有写入',
      found: `数据库 ${formatBinarySize(p.size)}，配额 ${formatBinarySize(p.quota)}`,
      expected: '配额大于数据库',
      remedies: ['设置更大的 `etcd: { quota: … }`', defragment.zh],
    }),
  }),
  // A member is unavailable during a defragmentation.
  'etcd.move-pending': kind<{ hosts: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Masters still run etcd members, although the spec gives etcd to other nodes',
      found: p.hosts.join(', '),
      expected: 'members only on the nodes with the role etcd',
      remedies: [
        { cli: 'Take them out: barque etcd move -b BUNDLE', ui: 'Take them out with “Move etcd…” on the “Overview” page' },
        'Or give these masters the role etcd too',
      ],
    }),
    zh: (p) => ({
      what: '配置已将 etcd 交给其他节点，但 master 上仍运行着 etcd 成员',
      found: p.hosts.join('、'),
      expected: '仅具有 etcd 角色的节点运行成员',
      remedies: [
        { cli: '将其迁出：barque etcd move -b 离线包', ui: '在“概览”页面使用“迁出 etcd…”将其迁出' },
        '或为这些 master 也加上 etcd 角色',
      ],
    }),
  }),
  'etcd.nothing-to-move': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'There is no etcd member to move',
      found: 'every member is on a node that the last applied spec gives one',
      expected: 'members on masters without the role etcd, and on other nodes that have it',
      remedies: ['Add the new hosts with the role etcd to the spec, and apply it first'],
    }),
    zh: () => ({
      what: '没有需要迁出的 etcd 成员',
      found: '所有成员都在最近一次应用的配置所指定的节点上',
      expected: '没有 etcd 角色的 master 上仍有成员，且已有其他节点具有该角色',
      remedies: ['请先在配置中添加具有 etcd 角色的新主机，并应用该配置'],
    }),
  }),
  'etcd.member-away': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'etcd cannot be defragmented while a member is unavailable',
      found: 'the etcd member on this host is unreachable, has no quorum, or is still joining',
      expected: 'all members healthy, because a member cannot serve requests during its defragmentation',
      remedies: [
        'Bring the host back online, or replace it',
        'If a defragmentation was interrupted, wait until the member has finished',
      ],
    }),
    zh: () => ({
      what: '有成员不可用，不能整理 etcd 碎片',
      found: '该主机的成员无法连接、没有多数成员，或仍在加入',
      expected: '所有成员均可用，因为每个成员在整理期间会阻塞',
      remedies: ['恢复或替换该主机', '如果上次碎片整理被中断，请等待该成员整理完毕'],
    }),
  }),
  // Not enough disk space.
  'etcd.no-room': kind<{ path: string; free: number; needed: number }>({
    retry: true,
    en: (p) => ({
      what: 'Not enough disk space to defragment etcd',
      found: `${formatSize(p.free)} free for ${p.path}`,
      expected: `${formatSize(p.needed)}, for a temporary copy of the database`,
      remedies: ['Free up space on that file system'],
    }),
    zh: (p) => ({
      what: 'etcd 所在磁盘空间不足，无法整理碎片',
      found: `${p.path} 可用 ${formatSize(p.free)}`,
      expected: `${formatSize(p.needed)}，用于存放实际使用数据的副本`,
      remedies: ['清理该文件系统的空间'],
    }),
  }),
  'etcd.defrag-blocks': kind<{ members: number }>({
    retry: false,
    en: (p) => ({
      what: 'The API may be unavailable while etcd is defragmented; pods keep running',
      found: p.members === 1 ? 'one member' : `${p.members} members`,
      expected: 'at least three members, so that the others keep serving',
      remedies: ['Choose a time when API downtime is acceptable'],
    }),
    zh: (p) => ({
      what: '整理 etcd 碎片期间 API 可能无应答；Pod 继续运行',
      found: `${p.members} 个成员`,
      expected: '至少三个成员，整理期间由其他成员提供服务',
      remedies: ['选择允许 API 暂停的时间执行'],
    }),
  }),
  // A membership change timed out. `amiss`: the conditions that were still unmet.
  'etcd.member-unchanged': kind<{ member: string; wanted: MemberState; amiss: readonly string[]; seconds: number }>({
    retry: true,
    en: ({ amiss: unmetConditions, ...p }) => ({
      what: `The etcd member ${p.member} could not be ${changeLabels.en[p.wanted]}`,
      found: `after ${p.seconds} s: ${list(unmetConditions.map((one) => describeUnmetCondition(one, 'en')))}`,
      expected: 'all voting members responding and no other member joining, so that quorum is not at risk',
      remedies: [
        'Repair the member named above (`journalctl -u barque-etcd`, or the etcd pod’s log, on its host)',
        'Then resume the run',
      ],
    }),
    zh: ({ amiss: unmetConditions, ...p }) => ({
      what: `etcd 成员 ${p.member} 未能${changeLabels.zh[p.wanted]}`,
      found: `${p.seconds} 秒后：${list(
        unmetConditions.map((one) => describeUnmetCondition(one, 'zh')),
        '、',
      )}`,
      expected: '所有投票成员均有应答，且没有其他成员正在加入：这样更改才不会使 etcd 失去多数成员',
      remedies: [
        '恢复所列成员（在其主机上查看 `journalctl -u barque-etcd` 或 etcd Pod 的日志）',
        '然后继续运行：会从该成员的当前状态接着进行',
      ],
    }),
  }),
};
