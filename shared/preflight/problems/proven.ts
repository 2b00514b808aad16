import { kind } from '../../problems/define.ts';

/** An operating system that was never tried. */
export const proven = {
  'check.unproven': kind<{ os: string }>({
    retry: false,
    en: (p) => ({
      what: 'Support for this operating system is experimental',
      found: p.os,
      expected: 'Debian 12 or 13, on which Barque is tested',
      remedies: ['Deploy to a few spare hosts with the same system first'],
    }),
    zh: (p) => ({
      what: '对该操作系统的支持是实验性的',
      found: p.os,
      expected: 'Debian 12 或 13：Barque 在这些系统上经过测试',
      remedies: ['先在几台使用相同系统的备用主机上部署'],
    }),
  }),
};
