import type { KnownCause } from '../known-cause.ts';

/**
 * A process was killed, mostly by the kernel because memory was short: 137 is 128 plus the number of SIGKILL (signal(7)).
 * kubernetes-sigs/kueue#10296.
 */
export const killed: KnownCause = {
  id: 'killed',
  of: 'Linux',
  // not a program that was stopped at a time limit
  line: /^(?!.*(?:context (?:deadline|canceled)|timed out)).*?(?:exit(?:ed with)? status 137\b|signal: killed|status=9\/KILL)/,
  words: {
    en: () => ({
      what: 'The program was killed, most likely for want of memory',
      todo: ['Look in the kernel log for “Out of memory”', 'Give the host more memory, or end what does not belong there'],
    }),
    zh: () => ({
      what: '程序被强制终止，很可能是内存不足',
      todo: ['在内核日志中查找“Out of memory”', '增加主机内存，或停止不属于此处的程序'],
    }),
  },
  commands: () => ['journalctl --dmesg --grep "out of memory"', 'free -h'],
};
