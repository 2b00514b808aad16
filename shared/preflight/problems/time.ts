import { kind } from '../../problems/define.ts';

/** Programs that the spec's time setting needs. */
export const time = {
  'check.time-program': kind<{ program: string; source: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host lacks the program that `time.source` needs',
      found: `no ${p.program}`,
      expected: `it is installed, for time.source: ${p.source}`,
      remedies: [
        'Install it from the distribution (chrony or systemd-timesyncd; the first master needs chrony to serve the time)',
        'Or do not let Barque set the clocks (`time.source`)',
      ],
    }),
    zh: (p) => ({
      what: '主机缺少配置中 time 所需的程序',
      found: `没有 ${p.program}`,
      expected: `time.source: ${p.source} 需要它`,
      remedies: [
        '从发行版安装（chrony 或 systemd-timesyncd；第一台 master 提供时间服务时需要 chrony）',
        '或由主机沿用自己的时钟（`time.source`）',
      ],
    }),
  }),
};
