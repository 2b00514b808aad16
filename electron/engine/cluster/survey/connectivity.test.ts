import { expect, test } from 'vitest';
import type { HostFacts } from '../../../../shared/model/facts.ts';
import { buildNic } from '../../../../test/fixtures/findings.ts';
import { buildAllFacts, buildTestSpec } from '../../../../test/fixtures/site.ts';
import { testConnectivity } from './connectivity.ts';

const spec = buildTestSpec({ masters: 2, workers: 1 });
const inCluster = { cluster: 'ours' };

/** Runs the connectivity check with this output and exit status per host. Returns each host's attempts and recorded failures. */
async function runCheck(facts: Map<string, HostFacts>, outputs: Record<string, readonly [string, number?]> = {}) {
  const sent: Record<string, readonly string[]> = {};
  await testConnectivity(spec, facts, (host, attempts) => {
    sent[host] = attempts;
    const [output = '', status = 0] = outputs[host] ?? [];
    return Promise.resolve({ status, output: status === 0 ? `${output}\ndone ${attempts.length}\n` : output });
  });
  const missed = (host: string) => facts.get(host)?.neighbours?.missed.map((one) => Object.values(one).join(' '));
  return { sent, missed };
}

test('a host tests only the traffic that it will send: only masters test etcd and VRRP', async () => {
  const { sent, missed } = await runCheck(buildAllFacts(spec));
  const toM2 = (host: string) => sent[host]?.flatMap((one) => /(.*):10.0.0.12$/.exec(one)?.[1] ?? []).join(' ');
  expect(toM2('m1')).toBe('tcp:10250 udp:8472 tcp:6443 tcp:2379 tcp:2380 vrrp: mtu:1500 name:m2');
  expect(toM2('w1')).toBe('tcp:10250 udp:8472 tcp:6443 mtu:1500 name:m2');
  expect([toM2('m2'), missed('m1')]).toEqual(['', []]);
});

test('an unreachable host is not probed, because that failure would say nothing about the network', async () => {
  const facts = buildAllFacts(spec);
  facts.delete('m2');
  expect(String((await runCheck(facts)).sent['w1'])).toMatch(/^([^,]+:10.0.0.11,?)+$/);
});

test('existing nodes test only the new host; without a new host, nothing is tested', async () => {
  expect(String((await runCheck(buildAllFacts(spec, { m1: inCluster, m2: inCluster }))).sent['m1'])).toMatch(
    /^([^,]+:10.1.0.2,?)+$/,
  );
  expect((await runCheck(buildAllFacts(spec, { m1: inCluster, m2: inCluster, w1: inCluster }))).sent).toEqual({});
});

test("no test packet is sent to an existing node's Keepalived or tunnel port", async () => {
  const listeners = [{ protocol: 'udp' as const, address: '0.0.0.0', port: 8472 }];
  const { sent, missed } = await runCheck(buildAllFacts(spec, { m1: { ...inCluster, listeners } }));
  expect(String(sent['m2'])).not.toMatch(/vrrp|8472:10.0.0.11/);
  expect(missed('m2')).toEqual(['UDP 8472 m1 listens', 'VRRP m1 listens']);
});

test('a failed VRRP test is not reported as blocked if the target already runs another Keepalived', async () => {
  const { missed } = await runCheck(buildAllFacts(spec), {
    m1: ['vrrp::10.0.0.12 failed'],
    m2: ['listens vrrp\nvrrp::10.0.0.11 failed'],
  });
  expect([missed('m1'), missed('m2')]).toEqual([['VRRP m2 listens'], ['VRRP m1 failed']]);
});

test('connection tests that a host never ran do not count as passed', async () => {
  const { sent, missed } = await runCheck(buildAllFacts(spec), {
    w1: ['done 4\ndone 8\nmtu:1500:10.0.0.12 failed\n', 124],
    m1: ['', 127],
  });
  expect(missed('w1')).toEqual(['MTU 1500 m2 failed', 'name m2 time']);
  expect(missed('m1')?.filter((one) => one.endsWith(' program')).length).toBe(sent['m1']?.length);
});

test('a name may resolve to another NIC of its host, but to no other address', async () => {
  const facts = buildAllFacts(spec, { m1: { cards: [buildNic('eth0', '10.0.0.11'), buildNic('eth1', '10.5.0.11')] } });
  const { missed } = await runCheck(facts, { w1: ['name:m1:10.0.0.11 failed 10.5.0.11\nname:m2:10.0.0.12 failed 10.5.0.11'] });
  expect(missed('w1')).toEqual(['name m2 failed 10.5.0.11']);
});
