import type { KnownCause } from '../known-cause.ts';

/** Another program uses the port. kubernetes/kubeadm#2974. */
export const portInUse: KnownCause = {
  id: 'port-in-use',
  of: 'TCP',
  line: /\[ERROR Port-(\d{1,5})\]|:(\d{1,5}): bind: address already in use/,
  words: {
    en: (port = '') => ({
      what: `Port ${port} is taken by another program`,
      todo: ['See who has it, and end that program or have it use another port'],
    }),
    zh: (port = '') => ({ what: `端口 ${port} 已被其他程序占用`, todo: ['查看占用者，停止该程序或让其使用其他端口'] }),
  },
  commands: (port = '') => [`ss --listening --tcp --processes --numeric 'sport = :${port}'`],
};
