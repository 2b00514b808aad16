import { kind, list } from '../../problems/define.ts';

/** Whether the version that all hosts support is another minor version than the spec's. */
const hasOther = ({ kubernetes, newest }: { kubernetes: string; newest: string }): boolean =>
  newest !== '-' && newest.split('.')[1] !== kubernetes.split('.')[1];

/** A kernel that kubeadm refuses or warns about. */
export const kernel = {
  'check.kernel': kind<{ found: string; needs: string; kubernetes: string; newest: string; below: 'refused' | 'warned' }>({
    retry: false,
    en: (p) => ({
      what:
        p.below === 'refused'
          ? `The kernel is too old for Kubernetes ${p.kubernetes}: kubeadm refuses it`
          : `Kubernetes ${p.kubernetes} is not tested on a kernel this old`,
      found: `kernel ${p.found === '' ? 'unknown' : p.found}`,
      expected: `kernel ${p.needs} or later`,
      remedies: [
        'Install a newer kernel on the host',
        ...(hasOther(p) ? [`Or use the newest Kubernetes that all hosts support: ${p.newest}`] : []),
        ...(p.below === 'warned' ? ['Or go on: kubeadm only warns about it'] : []),
      ],
    }),
    zh: (p) => ({
      what:
        p.below === 'refused'
          ? `内核版本过低，kubeadm 不允许安装 Kubernetes ${p.kubernetes}`
          : `Kubernetes ${p.kubernetes} 未在如此旧的内核上测试过`,
      found: `内核 ${p.found === '' ? '版本未知' : p.found}`,
      expected: `内核 ${p.needs} 或更高`,
      remedies: [
        '在主机上安装更新的内核',
        ...(hasOther(p) ? [`或使用所有主机均可运行的最新 Kubernetes 版本：${p.newest}`] : []),
        ...(p.below === 'warned' ? ['或继续部署：kubeadm 对此只给出警告'] : []),
      ],
    }),
  }),
  'check.kernel-options': kind<{ kernel: string; missing: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The kernel was built without features that kubeadm requires',
      found: `Linux ${p.kernel} without ${list(p.missing)}`,
      expected: 'these options, built in or as modules',
      remedies: ["Install the distribution's standard kernel and reboot"],
    }),
    zh: (p) => ({
      what: '内核编译时未包含 kubeadm 要求的功能',
      found: `Linux ${p.kernel}，缺少 ${list(p.missing, '、')}`,
      expected: '这些选项已内置或编译为模块',
      remedies: ['安装发行版的标准内核并重启'],
    }),
  }),
};
