import { kind } from '../../problems/define.ts';

/** An unsuitable number of masters. */
export const quorum = {
  'check.quorum': kind<{ members: number; survives: number }>({
    retry: false,
    en: (p) => ({
      what: 'This number of masters is not good for etcd',
      found: `${p.members}, of which ${p.survives === 0 ? 'none' : p.survives} may be lost`,
      expected: '3 (survives the loss of 1) or 5 (survives the loss of 2)',
      remedies: ['Use three masters'],
    }),
    zh: (p) => ({
      what: 'master 的数量不适合 etcd',
      found: `${p.members} 台：可容忍 ${p.survives} 台故障`,
      expected: '3 台（容忍 1 台故障）或 5 台（容忍 2 台故障）',
      remedies: ['使用三台 master'],
    }),
  }),
};
