import type { FrontEndMessage } from '../../model/front-end-message.ts';
import type { Language } from '../../model/language.ts';
import { kind, type SamplesOf } from '../../problems/define.ts';

type Ways = Readonly<Record<string, readonly FrontEndMessage[]>>;

const resume = {
  en: { cli: 'To finish it, run `barque resume`', ui: 'To finish it, resume its run, or start the same operation again' },
  zh: { cli: '如需完成该操作，执行 `barque resume`', ui: '如需完成该操作，继续该运行，或重新发起同一操作' },
} as const;

const lostHost = {
  en: {
    cli: 'If it needs a host that is permanently lost, first run `barque node remove NODE --gone`',
    ui: 'If it needs a host that is permanently lost, first remove that node on the “Nodes” page',
  },
  zh: {
    cli: '如果它需要的主机已永久失效，先执行 `barque node remove 节点 --gone`',
    ui: '如果它需要的主机已永久失效，先在“节点”页面移除该节点',
  },
} as const;

/** The way on and the way back, by what is half changed. */
const ways: Readonly<Record<Language, Ways>> = {
  en: {
    settings: [resume.en, 'To go back, apply the previous spec', lostHost.en],
    'etcd-members': [resume.en, 'There is no way back: a removed member cannot return', lostHost.en],
    certificates: [resume.en, 'No way back is needed: the old and the new certificates have the same CAs', lostHost.en],
    'ca-expiry': [resume.en, 'No way back is needed: the CAs keep their keys', lostHost.en],
    'ca-keys': [{ cli: 'See the next phases: `barque certs list`', ui: 'Continue or undo it on the “Certificates” page' }],
    addresses: [
      { cli: 'To finish it, run `barque move`', ui: 'To finish it, click “Change addresses…” on the “Overview” page' },
      'To go back, move to the previous addresses',
    ],
    versions: [
      resume.en,
      'To go back while no master runs the new version, apply the spec with the previous bundle. Later, restore the backup from before the upgrade with that bundle',
      lostHost.en,
    ],
    removal: [resume.en, 'To have the node back, finish its removal and add it again'],
    data: [resume.en, 'To go back, restore the backup that was taken just before this restore'],
    deletion: [resume.en, 'To keep the cluster, repair it or apply its spec. If etcd’s data is deleted, restore a backup'],
    nothing: [resume.en, 'Other operations may run instead'],
    other: [resume.en, 'If a later version of Barque began it, finish it with that version'],
  },
  zh: {
    settings: [resume.zh, '如需回退，应用之前的配置', lostHost.zh],
    'etcd-members': [resume.zh, '无法回退：已移除的成员无法恢复', lostHost.zh],
    certificates: [resume.zh, '无需回退：新旧证书由相同的 CA 签发', lostHost.zh],
    'ca-expiry': [resume.zh, '无需回退：CA 的密钥不变', lostHost.zh],
    'ca-keys': [{ cli: '查看后续阶段：`barque certs list`', ui: '在“证书”页面继续或撤销' }],
    addresses: [
      { cli: '如需完成该操作，执行 `barque move`', ui: '如需完成该操作，在“概览”页面选择“更换 IP…”' },
      '如需回退，更换回原来的 IP',
    ],
    versions: [
      resume.zh,
      '如需回退：尚无 master 运行新版本时，用之前的离线包应用配置；此后，用该离线包恢复升级前的备份',
      lostHost.zh,
    ],
    removal: [resume.zh, '如需保留该节点，先完成移除，再重新添加'],
    data: [resume.zh, '如需回退，恢复此次恢复之前自动创建的备份'],
    deletion: [resume.zh, '如需保留集群，执行修复或应用配置；如果 etcd 数据已删除，请恢复备份'],
    nothing: [resume.zh, '也可以改为执行其他操作'],
    other: [resume.zh, '如果它由更新版本的 Barque 发起，请用该版本完成'],
  },
};

/** An adopted cluster has no spec to go back to, and its restore keeps the previous data on the hosts. */
const adoptedWays = {
  en: {
    undo: {
      cli: 'To go back to the data from before the restore, or to start the control plane without a lost master, run `barque restore --undo`',
      ui: 'To go back to the data from before the restore, or to start the control plane without a lost master, undo the restore',
    },
    lostHost:
      'If it needs a master that is permanently lost, remove its Node and its etcd member with the tool that installed the cluster',
  },
  zh: {
    undo: {
      cli: '如需回到恢复之前的数据，或在缺少一台 master 时启动控制平面，执行 `barque restore --undo`',
      ui: '如需回到恢复之前的数据，或在缺少一台 master 时启动控制平面，请撤销恢复',
    },
    lostHost: '如果它需要的 master 已永久失效，请用安装集群的工具移除其 Node 和 etcd 成员',
  },
} as const;

function listWays({ change, adopted }: UnfinishedParams, language: Language): FrontEndMessage[] {
  if (adopted === undefined) return [...(ways[language][change] ?? [])];
  return [resume[language], ...(change === 'data' ? [adoptedWays[language].undo] : []), adoptedWays[language].lostHost];
}

interface UnfinishedParams {
  readonly operation: string;
  /** The operation's name in each language. */
  readonly en: string;
  readonly zh: string;
  readonly change: string;
  readonly state: 'paused' | 'unfinished';
  readonly nodes: readonly string[];
  /** Empty if it is not known. */
  readonly by: string;
  readonly begun: string;
  readonly [key: string]: string | readonly string[];
}

/** Problems with operations that have begun and not ended. */
export const unfinishedProblems = {
  'operation.unfinished': kind<UnfinishedParams>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: `An operation is ${p.state === 'paused' ? 'between two phases' : 'unfinished'}: ${p.en}`,
      found: `${p.by === '' ? 'It was begun' : `${p.by} began it`} on ${p.begun}.${p.state === 'paused' ? '' : ' It is still running, or was interrupted.'}`,
      expected: 'Operations that depend on it are refused until it has ended.',
      remedies: listWays(p, 'en'),
    }),
    zh: (p) => ({
      what: `有操作${p.state === 'paused' ? '处于两个阶段之间' : '尚未完成'}：${p.zh}`,
      found: `${p.by === '' ? '' : `${p.by} `}于 ${p.begun} 发起${p.state === 'paused' ? '' : '，可能仍在执行，也可能已中断'}。`,
      expected: '该操作结束之前，依赖它的操作都会被拒绝。',
      remedies: listWays(p, 'zh'),
    }),
  }),
  'operation.bundle-needed': kind<{ manifest: string }>({
    retry: false,
    en: (p) => ({
      what: 'The unfinished operation was begun on another computer, and needs its bundle',
      found: 'this workspace names no bundle, or another one',
      expected:
        p.manifest === '' ? 'the bundle that it was begun with' : `the bundle whose manifest has the digest ${p.manifest}`,
      remedies: [{ cli: 'Run `barque resume -b BUNDLE`', ui: 'Start the operation again, and choose that bundle' }],
    }),
    zh: (p) => ({
      what: '未完成的操作是在另一台电脑上发起的，需要它所用的离线包',
      found: '此工作区未指定离线包，或指定的是另一个',
      expected: p.manifest === '' ? '发起该操作时所用的离线包' : `清单摘要为 ${p.manifest} 的离线包`,
      remedies: [{ cli: '执行 `barque resume -b 离线包`', ui: '重新发起该操作，并选择该离线包' }],
    }),
  }),
};

const sample = { by: 'ops@laptop', begun: '2026-01-02T03:04:05.678Z', state: 'unfinished' } as const;

export const unfinishedSamples: SamplesOf<typeof unfinishedProblems> = {
  'operation.unfinished': [
    { ...sample, operation: 'upgrade', en: 'Upgrade', zh: '升级', change: 'versions', nodes: [] },
    { ...sample, operation: 'restore', en: 'Restore', zh: '恢复', change: 'data', nodes: [] },
    { ...sample, operation: 'leave', en: 'Remove nodes: m3', zh: '移除节点：m3', change: 'removal', nodes: ['m3'] },
    { ...sample, operation: 'restore', en: 'Restore', zh: '恢复', change: 'data', nodes: [], adopted: 'yes' },
  ],
  'operation.bundle-needed': [{ manifest: `sha256:${'0'.repeat(64)}` }, { manifest: '' }],
};
