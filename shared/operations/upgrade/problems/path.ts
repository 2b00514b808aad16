import { kind, type SamplesOf } from '../../../problems/define.ts';
import { truncatedList } from './truncated-list.ts';

/** The versions that an upgrade can and cannot reach. */
export const upgradePathProblems = {
  'upgrade.downgrade': kind<{ part: string; runs: string; bundle: string }>({
    retry: false,
    en: ({ part: component, runs: runningVersion, bundle: bundleVersion }) => ({
      what: `${component} cannot be downgraded`,
      found: `${bundleVersion} in the bundle`,
      expected: `${runningVersion} (the running version) or newer`,
      remedies: [
        'Choose a newer bundle',
        {
          cli: 'To roll back to a pre-upgrade backup: barque restore BACKUP -b EARLIER',
          ui: 'To roll back, reset the cluster, deploy the earlier bundle and restore a pre-upgrade backup',
        },
      ],
    }),
    zh: (p) => ({
      what: `${p.part} 不能降级`,
      found: `离线包中是 ${p.bundle}`,
      expected: `集群正在运行的 ${p.runs} 或更新的版本`,
      remedies: [
        '请选择更新的离线包',
        {
          cli: '如需回退到升级前的备份：barque restore 备份 -b 旧离线包',
          ui: '如需回退，请重置集群，用原来的离线包重新部署，再恢复升级前的备份',
        },
      ],
    }),
  }),
  'upgrade.too-far': kind<{ from: string; to: string; most: string }>({
    retry: false,
    en: ({ most: maxVersion, ...p }) => ({
      what: 'An upgrade can span at most three minor versions, the kubelet’s maximum version skew',
      found: `${p.from} in the cluster, ${p.to} in the bundle`,
      expected: `a bundle for ${maxVersion} or earlier`,
      remedies: [`Upgrade to ${maxVersion} first`],
    }),
    zh: (p) => ({
      what: '一次升级最多跨三个次版本，这是 kubelet 支持的最大版本偏差',
      found: `集群是 ${p.from}，离线包是 ${p.to}`,
      expected: `不高于 ${p.most} 的离线包`,
      remedies: [`请先升级到 ${p.most}`],
    }),
  }),
  'upgrade.etcd-too-far': kind<{ from: string; to: string }>({
    retry: false,
    en: (p) => ({
      what: 'etcd cannot skip a minor version',
      found: `${p.from} in the cluster, ${p.to} in the bundle`,
      expected: 'the same or the next minor version',
      remedies: ['First upgrade with a bundle of the intermediate version'],
    }),
    zh: (p) => ({
      what: 'etcd 不能跳过次版本',
      found: `集群是 ${p.from}，离线包是 ${p.to}`,
      expected: '相同或相邻的次版本',
      remedies: ['请先用包含中间版本的离线包升级'],
    }),
  }),
  // intermediate versions are missing from the bundle
  'upgrade.bundle-lacks': kind<{ parts: readonly string[]; from: string; to: string }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle is missing intermediate versions for the upgrade',
      found: `missing: ${truncatedList(p.parts)}`,
      expected: `a bundle for an upgrade from ${p.from}`,
      remedies: [
        {
          cli: `Build one: barque bundle build --from ${p.from} --kubernetes ${p.to}`,
          ui: `Build a bundle for Kubernetes ${p.to}, with “Upgrade from” set to ${p.from}`,
        },
      ],
    }),
    zh: (p) => ({
      what: '离线包缺少升级必须经过的中间版本',
      found: `缺少：${truncatedList(p.parts, '、')}`,
      expected: `用于从 ${p.from} 升级的离线包`,
      remedies: [
        {
          cli: `请制作：barque bundle build --from ${p.from} --kubernetes ${p.to}`,
          ui: `请制作 ${p.to} 的离线包，并将“升级起点”设为 ${p.from}`,
        },
      ],
    }),
  }),
  'build.no-upgrade-path': kind<{ from: string; to: string }>({
    retry: false,
    en: (p) => ({
      what: 'No upgrade path between these versions',
      found: `from ${p.from} to ${p.to}`,
      expected: 'a version from Barque’s catalogue, such as 1.35, at most three minor versions older than the target',
      remedies: ['For a longer upgrade path, build one bundle for every three minor versions'],
    }),
    zh: (p) => ({
      what: '这两个版本之间无法升级',
      found: `从 ${p.from} 到 ${p.to}`,
      expected: '版本目录中的版本（如 1.35），且比目标版本最多低三个次版本',
      remedies: ['跨度更大时，请每三个次版本制作一个离线包'],
    }),
  }),
  'upgrade.unfinished': kind<{ runs: string; recorded: string }>({
    retry: false,
    en: ({ runs: runningVersion, recorded: recordedVersion }) => ({
      what: 'The control plane version differs from the version recorded in the workspace',
      found: runningVersion,
      expected: `${recordedVersion}; applying the spec would revert the control plane to that version`,
      remedies: [`Finish the upgrade, with a bundle for ${runningVersion} or newer`],
    }),
    zh: (p) => ({
      what: '控制平面运行的版本与工作区记录的不同',
      found: p.runs,
      expected: `${p.recorded}；执行 apply 会退回该版本`,
      remedies: [`请用 ${p.runs} 或更新的离线包完成升级`],
    }),
  }),
};

export const upgradePathSamples: SamplesOf<typeof upgradePathProblems> = {
  'upgrade.downgrade': [{ part: 'Kubernetes', runs: '1.36.8', bundle: '1.35.12' }],
  'upgrade.too-far': [{ from: '1.32.13', to: '1.37.3', most: '1.35' }],
  'upgrade.etcd-too-far': [{ from: '3.5.24', to: '3.7.0' }],
  'upgrade.bundle-lacks': [{ parts: ['Kubernetes 1.36'], from: '1.35', to: '1.37.3' }],
  'build.no-upgrade-path': [{ from: '1.32', to: '1.37.3' }],
  'upgrade.unfinished': [{ runs: '1.36.8', recorded: '1.35.12' }],
};
