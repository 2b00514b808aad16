import type { KnownCause } from '../known-cause.ts';

/** The kernel killed a process because there was no memory left. kubernetes-sigs/kubespray#1936. */
export const outOfMemory: KnownCause = {
  id: 'out-of-memory',
  of: 'Linux',
  line: /Out of memory: Kill(?:ed)? process \d{1,10} \(([\w.:\/-]{1,64})\)/,
  words: {
    en: (name = '') => ({
      what: `The host ran out of memory (${name})`,
      todo: ['See what uses the memory, and end what does not belong here', 'Or give the host more memory'],
    }),
    zh: (name = '') => ({
      what: `主机内存耗尽（${name}）`,
      todo: ['查看内存被什么占用，停止不属于此处的程序', '或者增加主机内存'],
    }),
  },
  commands: () => ['free -h', 'ps -eo rss,pid,args --sort -rss | head'],
};
