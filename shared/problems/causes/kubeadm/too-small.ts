import type { KnownCause } from '../known-cause.ts';

/**
 * The host has fewer processors or less memory than kubeadm requires for a master (NumCPU and Mem in
 * cmd/kubeadm/app/preflight/checks.go).
 */
export const tooSmall: KnownCause = {
  id: 'too-small',
  of: 'kubeadm',
  line: /\[ERROR (?:NumCPU|Mem)\]: the (?:number of available CPUs|system RAM) .{1,60} is less than the (?:required|minimum) (\d{1,6}(?: MB)?)/,
  words: {
    en: (least = '') => ({
      what: `The host is too small for a master: at least ${least} needed`,
      todo: ['Give the host more processors or memory, or make another one a master'],
    }),
    zh: (least = '') => ({
      what: `主机配置过低，不能作为 master：至少需要 ${least}`,
      todo: ['增加主机的 CPU 或内存，或改用其他主机作为 master'],
    }),
  },
};
