import { kind } from '../../problems/define.ts';

/** Clocks that disagree. */
export const clock = {
  'check.operator-clock': kind<{ seconds: number; limit: number; hosts: number }>({
    retry: false,
    en: (p) => ({
      what: 'The clock of this computer disagrees with the hosts',
      found: `the hosts (${p.hosts}) are ${Math.abs(p.seconds)} s ${p.seconds > 0 ? 'ahead of' : 'behind'} this computer`,
      expected: `a difference below ${p.limit} s, since certificates made here must be valid there`,
      remedies: ["Set this computer's clock and time zone, then try again"],
    }),
    zh: (p) => ({
      what: '本机时钟与主机不一致',
      found: `${p.hosts} 台主机的时间比本机${p.seconds > 0 ? '快' : '慢'} ${Math.abs(p.seconds)} 秒`,
      expected: `相差小于 ${p.limit} 秒，否则在本机签发的证书在主机上可能无效`,
      remedies: ['校正本机的时钟和时区后重试'],
    }),
  }),
  'check.clock': kind<{ seconds: number; limit: number }>({
    retry: false,
    en: (p) => ({
      what: "The host's clock differs from the other hosts",
      found: `${Math.abs(p.seconds)} s ${p.seconds > 0 ? 'ahead' : 'behind'}`,
      expected: `below 1 s for etcd; from ${p.limit} s on, certificates fail`,
      remedies: ['Synchronise the clocks with NTP servers or with the first master (`time.source`)', "Or set the host's clock"],
    }),
    zh: (p) => ({
      what: '该主机的时钟与其他主机不一致',
      found: `${p.seconds > 0 ? '快' : '慢'} ${Math.abs(p.seconds)} 秒`,
      expected: `etcd 要求小于 1 秒；达到 ${p.limit} 秒证书会失效`,
      remedies: ['由 NTP 服务器校时，或以第一台 master 为准（`time.source`）', '或校正该主机的时钟'],
    }),
  }),
};
