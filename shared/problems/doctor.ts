import { kind } from './define.ts';
import { describeReason } from './failure-reasons.ts';

const hostPropertyLabels = {
  kernel: { en: 'kernel', zh: '内核' },
  cgroup: { en: 'cgroup version', zh: 'cgroup 版本' },
};

/**
 * Problems that `barque doctor` finds in a bundle besides missing parts: it would install, but the deployment would then hang.
 * An inventory is the file that a survey (a read-only probe of the hosts) writes. `cli` and `ui` are the texts for the
 * command line and for the UI.
 */
export const doctorProblems = {
  'doctor.inventory-unusable': kind<{ path: string; reason: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host inventory file cannot be read',
      found: `${p.path}: ${describeReason(p.reason, 'en')}`,
      expected: { cli: 'a file written by a site survey or by `barque probe`', ui: 'a file written by a site survey' },
      remedies: [
        {
          cli: 'Recreate it on site: “Survey a site” in the wizard, or barque probe -f SPEC --to FILE',
          ui: 'Recreate it on site with “Survey a site”',
        },
      ],
    }),
    zh: (p) => ({
      what: '无法读取主机清单',
      found: `${p.path}：${describeReason(p.reason, 'zh')}`,
      expected: { cli: '由勘察或 barque probe 写出的文件', ui: '由现场勘察写出的文件' },
      remedies: [
        {
          cli: '在现场重新生成：在向导中“勘察现场”，或执行 barque probe -f 配置 --to 文件',
          ui: '在现场通过“勘察现场”重新生成',
        },
      ],
    }),
  }),
  'doctor.image-tag': kind<{ wanted: string; held: string; arch: string }>({
    retry: false,
    en: ({ held: bundled, arch, wanted }) => ({
      what: 'An image in the bundle has a different tag than Kubernetes requires',
      found: `${bundled} for ${arch}`,
      expected: wanted,
      remedies: [
        {
          cli: `Rebuild the bundle with --image ${wanted}`,
          ui: `Rebuild the bundle with the additional image ${wanted}`,
        },
      ],
    }),
    zh: ({ held: bundled, arch, wanted }) => ({
      what: '离线包中镜像的标签与 Kubernetes 所要求的不同',
      found: `${bundled}（${arch}）`,
      expected: wanted,
      remedies: [{ cli: `使用 --image ${wanted} 重新制作离线包`, ui: `重新制作离线包，并加入镜像 ${wanted}` }],
    }),
  }),
  'doctor.program-version': kind<{ program: string; held: string; wanted: string; arch: string }>({
    retry: false,
    en: ({ program, held: bundled, arch, wanted }) => ({
      what: `${program} does not match the Kubernetes version of the bundle`,
      found: `${program} ${bundled} for ${arch}`,
      expected: wanted,
      remedies: [
        {
          cli: `Rebuild the bundle with --kubernetes ${wanted}`,
          ui: `Rebuild the bundle for Kubernetes ${wanted}`,
        },
      ],
    }),
    zh: ({ program, held: bundled, arch, wanted }) => ({
      what: `${program} 与离线包的 Kubernetes 版本不一致`,
      found: `${program} ${bundled}（${arch}）`,
      expected: wanted,
      remedies: [{ cli: `使用 --kubernetes ${wanted} 重新制作离线包`, ui: `按 Kubernetes ${wanted} 重新制作离线包` }],
    }),
  }),
  'doctor.system-missing': kind<{ system: string; arch: string; held: readonly string[] }>({
    retry: false,
    en: ({ held: bundled, system, arch }) => ({
      what: 'The bundle has no packages for this operating system',
      found: `packages only for ${bundled.join(', ')}`,
      expected: `packages for ${system} on ${arch}`,
      remedies: [
        {
          cli: `Rebuild the bundle, adding ${system} to --os`,
          ui: `Rebuild the bundle with packages for ${system}`,
        },
      ],
    }),
    zh: ({ held: bundled, system, arch }) => ({
      what: '离线包含有其他系统的软件包，但没有该系统的',
      found: `${bundled.join('、')} 的软件包`,
      expected: `${system}（${arch}）的软件包`,
      remedies: [{ cli: `重新制作离线包，并在 --os 中加入 ${system}`, ui: `重新制作离线包，并加入系统 ${system}` }],
    }),
  }),
  'doctor.package-missing': kind<{ package: string; system: string; arch: string; held: readonly string[] }>({
    retry: false,
    en: ({ system, arch, held: bundled, package: packageName }) => ({
      what: 'The bundle lacks an OS package that the spec lists, or one of its dependencies',
      found: `for ${system} on ${arch}: ${bundled.join(', ') || 'no packages'}`,
      expected: `${packageName} for ${system} on ${arch}`,
      remedies: [
        {
          cli: `Rebuild the bundle with --os ${system} --package ${packageName}`,
          ui: `Rebuild the bundle with the OS package ${packageName} for ${system}`,
        },
        'Or remove the package from `packages` in the spec',
      ],
    }),
    zh: ({ system, arch, held: bundled, package: packageName }) => ({
      what: '离线包缺少配置要求的操作系统软件包，或其依赖的软件包',
      found: `${system}（${arch}）：${bundled.join('、') || '没有软件包'}`,
      expected: `${system}（${arch}）的 ${packageName}`,
      remedies: [
        {
          cli: `使用 --os ${system} --package ${packageName} 重新制作离线包`,
          ui: `重新制作离线包，并为 ${system} 加入软件包 ${packageName}`,
        },
        '或者从配置的 packages 中去掉它',
      ],
    }),
  }),
  'doctor.host-limit': kind<{ of: 'kernel' | 'cgroup'; found: string; needs: string; kubernetes: string; newest: string }>({
    retry: false,
    en: ({ kubernetes, of: property, found, needs: minimum, newest }) => ({
      what: `Kubernetes ${kubernetes} does not run on this host`,
      found: `${hostPropertyLabels[property].en} ${found}`,
      expected: `${hostPropertyLabels[property].en} ${minimum} or later`,
      remedies: [
        `Use the newest Kubernetes version that all hosts support: ${newest}`,
        property === 'cgroup'
          ? 'Or set merge.kubeadm.kubelet.failCgroupV1: false in the spec, or boot the host with cgroup v2'
          : 'Or install a newer kernel on the host',
      ],
    }),
    zh: ({ kubernetes, of: property, found, needs: minimum, newest }) => ({
      what: `该主机无法运行 Kubernetes ${kubernetes}`,
      found: `${hostPropertyLabels[property].zh} ${found}`,
      expected: `${hostPropertyLabels[property].zh} ${minimum} 或更高`,
      remedies: [
        `所有主机均可运行的最新 Kubernetes 版本：${newest}`,
        property === 'cgroup'
          ? '或在配置中设置 merge.kubeadm.kubelet.failCgroupV1: false，或以 cgroup v2 启动主机'
          : '或者在主机上安装更新的内核',
      ],
    }),
  }),
};
