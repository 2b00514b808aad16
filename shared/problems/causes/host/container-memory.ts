import type { KnownCause } from '../known-cause.ts';

/** A container reached its own limit; the host itself has memory left. */
export const containerMemory: KnownCause = {
  id: 'container-memory',
  of: 'Linux',
  line: /Memory cgroup out of memory: Kill(?:ed)? process \d{1,10} \(([\w.:\/-]{1,64})\)/,
  words: {
    en: (name = '') => ({
      what: `A container has reached its memory limit: ${name} was killed`,
      todo: ['Raise the memory limit of its pod', 'Or find out what fills it; the host itself has memory left'],
    }),
    zh: (name = '') => ({
      what: `容器达到内存上限：${name} 被终止`,
      todo: ['调高该 Pod 的内存上限', '或查明内存被什么占用；主机本身仍有内存'],
    }),
  },
};
