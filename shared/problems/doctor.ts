import { kind } from './define.ts';
import { describeReason } from './failure-reasons.ts';

const properties = {
  kernel: { en: 'kernel', zh: '内核' },
  cgroup: { en: 'cgroup version', zh: 'cgroup 版本' },
};

/** Problems that `barque doctor` finds besides missing parts: the bundle would install, but the deployment would then hang. */
export const doctorProblems = {
  'doctor.inventory-unusable': kind<{ path: string; reason: string }>({
    retry: false,
    en: (p) => ({
      what: 'The inventory cannot be read',
      found: `${p.path}: ${describeReason(p.reason, 'en')}`,
      expected: { cli: 'a file that a survey or `barque probe` has written', window: 'a file that a survey has written' },
      remedies: [
        {
          cli: 'Write it again at the site: “Survey a site” in the wizard, or barque probe -f SPEC --to FILE',
          window: 'Write it again at the site, with “Survey a site”',
        },
      ],
    }),
    zh: (p) => ({
      what: '无法读取主机清单',
      found: `${p.path}：${describeReason(p.reason, 'zh')}`,
      expected: { cli: '由勘察或 barque probe 写出的文件', window: '由现场勘察写出的文件' },
      remedies: [
        {
          cli: '在现场重新生成：在向导中“勘察现场”，或执行 barque probe -f 配置 --to 文件',
          window: '在现场通过“勘察现场”重新生成',
        },
      ],
    }),
  }),
  // in these problems, `held` is what the bundle contains
  'doctor.image-tag': kind<{ wanted: string; held: string; arch: string }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle has an image with a different tag than Kubernetes needs',
      found: `${p.held} for ${p.arch}`,
      expected: p.wanted,
      remedies: [
        {
          cli: `Rebuild the bundle with --image ${p.wanted}`,
          window: `Rebuild the bundle with the additional image ${p.wanted}`,
        },
      ],
    }),
    zh: (p) => ({
      what: '离线包中镜像的标签与 Kubernetes 所要求的不同',
      found: `${p.held}（${p.arch}）`,
      expected: p.wanted,
      remedies: [{ cli: `使用 --image ${p.wanted} 重新制作离线包`, window: `重新制作离线包，并加入镜像 ${p.wanted}` }],
    }),
  }),
  'doctor.program-version': kind<{ program: string; held: string; wanted: string; arch: string }>({
    retry: false,
    en: (p) => ({
      what: `${p.program} does not match the Kubernetes version of the bundle`,
      found: `${p.program} ${p.held} for ${p.arch}`,
      expected: p.wanted,
      remedies: [
        {
          cli: `Rebuild the bundle with --kubernetes ${p.wanted}`,
          window: `Rebuild the bundle for Kubernetes ${p.wanted}`,
        },
      ],
    }),
    zh: (p) => ({
      what: `${p.program} 与离线包的 Kubernetes 版本不一致`,
      found: `${p.program} ${p.held}（${p.arch}）`,
      expected: p.wanted,
      remedies: [{ cli: `使用 --kubernetes ${p.wanted} 重新制作离线包`, window: `按 Kubernetes ${p.wanted} 重新制作离线包` }],
    }),
  }),
  'doctor.system-missing': kind<{ system: string; arch: string; held: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle has packages for other systems, and none for this one',
      found: `packages for ${p.held.join(', ')}`,
      expected: `packages for ${p.system} on ${p.arch}`,
      remedies: [
        {
          cli: `Rebuild the bundle with ${p.system} among --os`,
          window: `Rebuild the bundle with the system ${p.system}`,
        },
      ],
    }),
    zh: (p) => ({
      what: '离线包含有其他系统的软件包，但没有该系统的',
      found: `${p.held.join('、')} 的软件包`,
      expected: `${p.system}（${p.arch}）的软件包`,
      remedies: [{ cli: `重新制作离线包，并在 --os 中加入 ${p.system}`, window: `重新制作离线包，并加入系统 ${p.system}` }],
    }),
  }),
  'doctor.package-missing': kind<{ package: string; system: string; arch: string; held: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The bundle lacks an OS package that the spec asks for, or one that such a package needs',
      found: `for ${p.system} on ${p.arch}: ${p.held.join(', ') || 'no packages'}`,
      expected: `${p.package} for ${p.system} on ${p.arch}`,
      remedies: [
        {
          cli: `Rebuild the bundle with --os ${p.system} --package ${p.package}`,
          window: `Rebuild the bundle with the OS package ${p.package} for ${p.system}`,
        },
        'Or remove it from `packages` in the spec',
      ],
    }),
    zh: (p) => ({
      what: '离线包缺少配置要求的操作系统软件包，或其依赖的软件包',
      found: `${p.system}（${p.arch}）：${p.held.join('、') || '没有软件包'}`,
      expected: `${p.system}（${p.arch}）的 ${p.package}`,
      remedies: [
        {
          cli: `使用 --os ${p.system} --package ${p.package} 重新制作离线包`,
          window: `重新制作离线包，并为 ${p.system} 加入软件包 ${p.package}`,
        },
        '或者从配置的 packages 中去掉它',
      ],
    }),
  }),
  // `of` is the host property that is too old
  'doctor.host-limit': kind<{ of: 'kernel' | 'cgroup'; found: string; needs: string; kubernetes: string; newest: string }>({
    retry: false,
    en: (p) => ({
      what: `Kubernetes ${p.kubernetes} does not run on this host`,
      found: `${properties[p.of].en} ${p.found}`,
      expected: `${properties[p.of].en} ${p.needs} or later`,
      remedies: [
        `The newest Kubernetes that all hosts support: ${p.newest}`,
        p.of === 'cgroup'
          ? 'Or set merge.kubeadm.kubelet.failCgroupV1: false in the spec, or boot the host with cgroup v2'
          : 'Or install a newer kernel on the host',
      ],
    }),
    zh: (p) => ({
      what: `该主机无法运行 Kubernetes ${p.kubernetes}`,
      found: `${properties[p.of].zh} ${p.found}`,
      expected: `${properties[p.of].zh} ${p.needs} 或更高`,
      remedies: [
        `所有主机均可运行的最新 Kubernetes 版本：${p.newest}`,
        p.of === 'cgroup'
          ? '或在配置中设置 merge.kubeadm.kubelet.failCgroupV1: false，或以 cgroup v2 启动主机'
          : '或者在主机上安装更新的内核',
      ],
    }),
  }),
};
