import assert from 'node:assert/strict';
import type { Problem } from '../../../shared/problems/problem.ts';
import { succeeds } from '../command.ts';
import { inLab, type Lab, onNode } from '../lab.ts';
import { describeExit } from './barque.ts';
import { prepareLab } from './deploy.ts';
import type { Scenario } from './stage.ts';

interface NetworkFault {
  readonly inject: (lab: Lab) => Promise<unknown>;
  readonly revert: (lab: Lab) => Promise<unknown>;
}
type Case = readonly [what: string, planted: NetworkFault, ...found: string[]];

const [m1, m2, m3, w1] = ['10.77.0.11', '10.77.0.12', '10.77.0.13', '10.77.0.21'];

/** A rule in the switch between the nodes, which none of them can see. */
const bridgeRule = (rule: string): NetworkFault => ({
  inject: (lab) => inLab(lab, ['nft', `table ip planted { chain between { type filter hook forward priority 0; ${rule}; }; }`]),
  revert: (lab) => inLab(lab, ['nft', 'delete table ip planted']),
});
const oneWay = (from: string, to: string, rule: string) => bridgeRule(`ip saddr ${from} ip daddr ${to} ${rule}`);
const on = (host: string, inject: string, revert: string): NetworkFault => ({
  inject: (lab) => onNode(lab, host, inject),
  revert: (lab) => onNode(lab, host, revert),
});
/** Shadows a program in root's PATH with a script. */
const shadowProgram = (host: string, name: string, script: string) =>
  on(
    host,
    `cd /usr/local/sbin && printf '#!/bin/sh\\n%s\\n' '${script}' >${name} && chmod +x ${name}`,
    `rm /usr/local/sbin/${name}`,
  );

const faults: readonly Case[] = [
  ["etcd's peer port dropped one way", oneWay(m1, m2, 'tcp dport 2380 drop'), 'TCP 2380: m1 → m2'],
  ["the answers of an API server's port dropped", oneWay(m3, w1, 'tcp sport 6443 drop'), 'TCP 6443: w1 → m3'],
  ["a worker's kubelet closed to all", bridgeRule(`ip daddr ${w1} tcp dport 10250 drop`), 'TCP 10250: m1 → w1, m2 → w1, m3 → w1'],
  [
    "a host's routing rule that prohibits etcd",
    on('m3', `ip rule add to ${m1} ipproto 6 dport 2379 prohibit pref 9`, 'ip rule delete pref 9'),
    'TCP 2379: m3 → m1',
  ],
  ['VRRP dropped one way', oneWay(m2, m3, 'ip protocol 112 drop'), 'VRRP: m2 → m3'],
  ['VRRP dropped everywhere', bridgeRule('ip protocol 112 drop'), 'VRRP: m1 → m2, m1 → m3, m2 → m1, m2 → m3, m3 → m1, m3 → m2'],
  ['UDP 8472 dropped', oneWay(w1, m1, 'udp dport 8472 drop'), 'UDP 8472: w1 → m1'],
  [
    'MTU 1400 in the middle',
    oneWay(`{ ${m2}, ${w1} }`, `{ ${m2}, ${w1} }`, 'ip length > 1400 drop'),
    '1500 bytes: m2 → w1, w1 → m2',
  ],
  [
    'a name that resolves to another host',
    on('w1', `echo ${m3} m1 >>/etc/hosts`, "sed -i '$d' /etc/hosts"),
    `name: w1 → m1 (${m3})`,
  ],
  [
    'a clock half a minute behind (by a substituted date: the nodes share one clock)',
    shadowProgram('m2', 'date', 'exec /bin/date -d "-30 seconds" "$@"'),
    'clock: m2',
  ],
];

/** Cases in which a connection cannot be tested, which preflight must report. */
const untestableCases: readonly Case[] = [
  ['a master without Perl and Python', shadowProgram('m1', 'perl', 'exit 127'), 'not tried (program) VRRP: m1 → m2, m1 → m3'],
  ['ping dropped', oneWay(w1, m1, 'icmp type echo-request drop'), 'not tried (ping) MTU 1500: w1 → m1'],
];

/** A finding about the network in one line; nothing for others. */
function formatFinding({ code, params, host = '' }: Problem): string[] {
  const param = (name: string) => [params[name]].flat().join(', ');
  if (code === 'check.clock') return [`clock: ${host}`];
  if (code === 'check.connections') return [`${param('flow')}: ${param('between')}`];
  if (code === 'check.large-packets') return [`${param('bytes')} bytes: ${param('between')}`];
  if (code === 'check.name-elsewhere') return [`name: ${param('between')}`];
  if (code !== 'check.connections-not-tried') return [];
  return [`not tried (${param('why')}) ${param('flows')}: ${param('between')}`];
}

/** Faults of the network, on bare nodes. Nothing is deployed. */
export const preflightNetwork: Scenario = {
  name: 'preflight-network',
  shows: 'preflight finds each of ten network faults, with exactly the pairs of nodes that fail, and none in a healthy network',
  minutes: 20,
  lacks: async () =>
    (await succeeds('sh', ['-c', 'command -v nft && test -d /proc/sys/net/bridge'])) ? undefined : 'nft with br_netfilter',
  run: async (stage) => {
    const { lab, check, say } = stage;
    const { operator } = await prepareLab(stage, { bare: true });
    const assertFindings = async (what: string, expected: readonly string[]) => {
      const ended = await operator.run('plan');
      const found = [...ended.problems, ...ended.warnings.map(({ problem }) => problem)].flatMap(formatFinding);
      say(`        ${what}: ${found.join('; ') || 'nothing found'}`);
      assert.deepEqual(found, expected);
      assert.equal(
        ended.status !== 0,
        expected.some((one) => one.startsWith('TCP')),
        describeExit(ended),
      );
    };
    await check('a healthy network', () => assertFindings('a healthy network', []));
    for (const [what, { inject, revert }, ...expected] of [...faults, ...untestableCases])
      await check(what, async () => {
        await inject(lab);
        await assertFindings(what, expected).finally(() => revert(lab));
      });
    await check('all faults are removed', () => assertFindings('all faults are removed', []));
  },
};
