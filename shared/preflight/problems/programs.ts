import { kind, list } from '../../problems/define.ts';

/** Programs without which kubeadm's preflight, or an add-on, fails. */
export const programs = {
  'check.application-program': kind<{ program: string; packages: readonly string[]; application: string }>({
    retry: false,
    en: (p) => ({
      what: `The host lacks a program that the add-on ${p.application} requires: ${p.program}`,
      found: `no ${p.program} in the PATH`,
      expected: `${p.program} is installed; without it, pods that use the add-on do not start on this host`,
      remedies: [
        `Install it from the distribution; the package is called ${list(p.packages)}`,
        'Or let Barque install it: list the package in `packages`, and use a bundle that has it',
      ],
    }),
    zh: (p) => ({
      what: `主机缺少附加组件 ${p.application} 必需的程序：${p.program}`,
      found: `PATH 中没有 ${p.program}`,
      expected: `已安装 ${p.program}；否则使用该组件的 Pod 无法在此主机上启动`,
      remedies: [
        `从发行版安装（软件包名因系统而异）：${list(p.packages, '、')}`,
        '或由 Barque 安装：在 `packages` 中写明该软件包，并使用包含它的离线包',
      ],
    }),
  }),
  'check.program': kind<{ program: string; packages: readonly string[]; kubernetes: string }>({
    retry: false,
    en: (p) => ({
      what: `The host lacks a program that kubeadm requires: ${p.program}`,
      found: `no ${p.program} in the PATH`,
      expected: `${p.program} is installed; kubeadm ${p.kubernetes} refuses the host without it`,
      remedies: [
        `Install it from the distribution; the package is called ${list(p.packages)}`,
        'Or let Barque install it: list the package in `packages`, and use a bundle that has it',
      ],
    }),
    zh: (p) => ({
      what: `主机缺少 kubeadm 必需的程序：${p.program}`,
      found: `PATH 中没有 ${p.program}`,
      expected: `已安装 ${p.program}；没有它，kubeadm ${p.kubernetes} 会拒绝该主机`,
      remedies: [
        `从发行版安装（软件包名因系统而异）：${list(p.packages, '、')}`,
        '或由 Barque 安装：在 `packages` 中写明该软件包，并使用包含它的离线包',
      ],
    }),
  }),
};
