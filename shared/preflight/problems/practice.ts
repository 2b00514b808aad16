import { kind } from '../../problems/define.ts';

/** Practice and real hosts mixed. */
export const practice = {
  'check.practice': kind<{ bundle: 'practice' | 'real' }>({
    retry: false,
    en: (p) => ({
      what: 'Practice bundles and practice hosts cannot be mixed with real ones',
      found: p.bundle === 'practice' ? 'a practice bundle on a real host' : 'a bundle with real programs on a practice host',
      expected: 'a practice bundle only on practice hosts, and no other bundle there',
      remedies:
        p.bundle === 'practice'
          ? ['Choose a bundle with real programs: a practice bundle has none']
          : ['Choose the bundle made by practice mode'],
    }),
    zh: (p) => ({
      what: '演练离线包与真实主机不能混用',
      found: p.bundle === 'practice' ? '在真实主机上使用了演练离线包' : '在演练主机上使用了真实离线包',
      expected: '演练主机只使用演练离线包，真实主机只使用真实离线包',
      remedies: p.bundle === 'practice' ? ['选择真实离线包：演练离线包中没有可用的程序'] : ['选择演练模式生成的离线包'],
    }),
  }),
};
