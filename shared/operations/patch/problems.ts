import { kind, list, type SamplesOf } from '../../problems/define.ts';

const rebuild = {
  en: {
    cli: 'Run `barque probe --patches --to hosts.json`, and build a bundle for that file',
    ui: 'Choose a bundle of patches that was built for these hosts',
  },
  zh: { cli: '执行 `barque probe --patches --to hosts.json`，并按该文件制作离线包', ui: '请选择为这些主机制作的补丁离线包' },
};

export const patchProblems = {
  'patch.other-system': kind<{ system: string; bundled: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle has no packages for this host’s system',
      found: p.bundled.length > 0 ? `packages for ${list(p.bundled)}` : 'no OS packages',
      expected: `packages for ${p.system}`,
      remedies: [rebuild.en],
    }),
    zh: (p) => ({
      what: '离线包中没有适用于此主机系统的软件包',
      found: p.bundled.length > 0 ? `适用于 ${list(p.bundled, '、')} 的软件包` : '没有系统软件包',
      expected: `适用于 ${p.system} 的软件包`,
      remedies: [rebuild.zh],
    }),
  }),
  'patch.packages-unknown': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The host’s packages could not be listed',
      found: 'no usable answer from dpkg or rpm',
      expected: 'a list of at most 20,000 packages',
      remedies: ['Run `dpkg-query -W` or `rpm -qa` on the host, and fix what it reports'],
    }),
    zh: () => ({
      what: '无法列出主机上的软件包',
      found: 'dpkg 或 rpm 没有给出可用的结果',
      expected: '不超过 20000 个软件包的列表',
      remedies: ['在主机上执行 `dpkg-query -W` 或 `rpm -qa`，并排除其报告的问题'],
    }),
  }),
  'patch.held': kind<{ packages: readonly string[] }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'Packages that are on hold are not updated',
      found: list(p.packages),
      expected: 'no hold on packages that need a patch',
      remedies: ['To update them, run `apt-mark unhold` with their names on the host'],
    }),
    zh: (p) => ({
      what: '已锁定的软件包不会更新',
      found: list(p.packages, '、'),
      expected: '需要补丁的软件包未被锁定',
      remedies: ['如需更新，请在主机上对其执行 `apt-mark unhold`'],
    }),
  }),
  'patch.none-available': kind<{ systems: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'There is nothing to patch',
      found: `no newer package in the repositories of ${list(p.systems)}`,
      expected: 'at least one update',
      remedies: ['If you expected updates, check that the repositories include those for updates and security'],
    }),
    zh: (p) => ({
      what: '没有可安装的补丁',
      found: `${list(p.systems, '、')} 的软件仓库中没有更新的软件包`,
      expected: '至少一个更新',
      remedies: ['如果应当有更新，请检查软件仓库是否包含更新仓库和安全仓库'],
    }),
  }),
};

export const patchSamples: SamplesOf<typeof patchProblems> = {
  'patch.other-system': [
    { system: 'debian12 amd64', bundled: ['rocky9 amd64'] },
    { system: 'debian12 amd64', bundled: [] },
  ],
  'patch.packages-unknown': [{}],
  'patch.held': [{ packages: ['linux-image-amd64'] }],
  'patch.none-available': [{ systems: ['debian12'] }],
};
