import { kind, list } from '../../problems/define.ts';

/** Kernel modules that a host lacks. */
export const modules = {
  'check.modules': kind<{ missing: readonly string[]; kernel: string; packages: readonly string[]; choice?: string }>({
    retry: true,
    en: (p) => ({
      what: 'The kernel lacks modules that the cluster needs',
      found: `Linux ${p.kernel} without ${list(p.missing)}`,
      expected: 'these modules, built in or as files below /lib/modules',
      remedies: [
        `Install the package with more modules for this kernel: ${p.packages.join(' or ')}`,
        ...(p.choice === undefined ? [] : [`Or add ${p.choice} to \`packages\`, and build the bundle with it`]),
        'If only vxlan is missing and all nodes are in one network: choose routes instead of VXLAN for the pod network',
      ],
    }),
    zh: (p) => ({
      what: '内核缺少集群所需的模块',
      found: `Linux ${p.kernel}，缺少 ${list(p.missing, '、')}`,
      expected: '内核内置这些模块，或 /lib/modules 中有相应文件',
      remedies: [
        `安装该内核的附加模块包：${p.packages.join(' 或 ')}`,
        ...(p.choice === undefined ? [] : [`或将 ${p.choice} 加入 \`packages\`，并制作包含它的离线包`]),
        '如果只缺 vxlan，且所有节点在同一网段：Pod 网络改用路由而不用 VXLAN',
      ],
    }),
  }),
};
