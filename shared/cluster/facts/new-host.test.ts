import { expect, test } from 'vitest';
import { parseNewHostFacts } from './new-host.ts';

const query = { programs: [], paths: [], addresses: [], accounts: ['ops'] };
const chage = (password: string, account = 'never') => ({
  'account:ops': `Last password change\t\t: Jan 01, 2026\nPassword expires\t\t: ${password}\nAccount expires\t\t: ${account}\n`,
});
const dd = (writes: number, end: string) => ({ 'synced-writes': `${writes}+0 records in\n${writes}+0 records out\n${end}\n` });

test.each<[Record<string, string>, object]>([
  [{}, {}],
  [{ 'kernel-options': '' }, {}],
  [
    {
      'kernel-options':
        'NAMESPACES NET_NS PID_NS IPC_NS UTS_NS CPUSETS FAIR_GROUP_SCHED INET EXT4_FS PROC_FS IP_NF_TARGET_REDIRECT'.replace(
          /(\w+) ?/g,
          'CONFIG_$1=y\n',
        ),
    },
    { missingKernelOptions: ['CONFIG_MEMCG', 'CONFIG_NETFILTER_XT_MATCH_COMMENT'] },
  ],
  [{ 'page-size': '65536\n' }, { pageBytes: 65_536 }],
  [
    { services: 'mdatp.service loaded active running x\nmy-aegis.service loaded active running x\n' },
    { securityAgents: ['Microsoft Defender'] },
  ],
  [{ iptables: 'iptables v1.4.21\n' }, { iptables: { version: '1.4.21', backEnd: 'legacy', hiddenDrops: 0 } }],
  [
    { iptables: 'iptables v1.8.9 (nf_tables)\n', 'other-iptables': '2\n' },
    { iptables: { version: '1.8.9', backEnd: 'nft', hiddenDrops: 2 } },
  ],
  [chage('never'), {}],
  [chage('Xyz 99, 2026'), {}],
  [chage('Mar 11, 2026'), { expiring: [{ user: 'ops', days: 10 }] }],
  [chage('Mar 11, 2026', 'Mar 02, 2026'), { expiring: [{ user: 'ops', days: 1 }] }],
  [chage('Feb 01, 2026'), { expiring: [{ user: 'ops', days: 0 }] }],
  [chage('password must be changed'), { expiring: [{ user: 'ops', days: 0 }] }],
  [dd(50, '115000 bytes (115 kB, 112 KiB) copied, 0.0601 s, 1.9 MB/s'), { syncMs: 1.2 }],
  [dd(20, '46000 bytes (46 kB) copied, 1.0002 s, 46 kB/s'), { syncMs: 50 }],
  [dd(0, '0 bytes copied, 0.0002 s, 0.0 kB/s\nstatus 1'), { syncOutcome: 'failed' }],
  [{ 'synced-writes': '\nstatus 127\n' }, { syncOutcome: 'failed' }],
  [dd(20, '46000 bytes (46 kB) copied, 1.0002 s, 46 kB/s\nstatus 124'), { syncMs: 50 }],
  [dd(0, '0 bytes copied, 1.2 s, 0.0 kB/s\nstatus 124'), { syncMs: 20, syncOutcome: 'unfinished' }],
  // uutils' dd prints nothing when it is interrupted
  [{ 'synced-writes': '\nstatus 124\n' }, { syncMs: 20, syncOutcome: 'unfinished' }],
])('parses the probe output %j', (sections, facts) => {
  expect(parseNewHostFacts(new Map(Object.entries(sections)), query, Date.UTC(2026, 2, 1, 12))).toEqual(facts);
});
