import type { KnownCause } from '../known-cause.ts';

/** Files of an earlier cluster. kubernetes/kubeadm#3013. */
export const clusterLeftovers: KnownCause = {
  id: 'cluster-leftovers',
  of: 'kubeadm',
  line: /\[ERROR (?:File|Dir)Available-[^\]]{1,200}\]: (\/[\w.\/-]{1,200}) (?:already exists|is not empty)/,
  words: {
    en: (path = '') => ({
      what: `The host was part of a cluster before: ${path} is still there`,
      todo: [
        'Make sure that nobody needs that cluster; its data is on this host',
        'Then reset the host as its installer says (`kubeadm reset`), and resume the run',
      ],
    }),
    zh: (path = '') => ({
      what: `主机曾属于其他集群：${path} 仍然存在`,
      todo: ['确认已无人使用该集群；其数据仍在此主机上', '然后按其安装工具的方法重置主机（`kubeadm reset`），再继续运行'],
    }),
  },
};
