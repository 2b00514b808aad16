import { expect, test } from 'vitest';
import type { HostFacts } from '../../../../shared/model/facts.ts';
import { card } from '../../../../test/fixtures/findings.ts';
import { factsOfAll, specOf } from '../../../../test/fixtures/site.ts';
import { tryNeighbours } from './neighbours.ts';

const spec = specOf({ masters: 2, workers: 1 });
const inCluster = { cluster: 'ours' };

/** What each host was to try, and what is noted of it if hosts print this and end with that status. */
async function tried(facts: Map<string, HostFacts>, said: Record<string, readonly [string, number?]> = {}) {
  const sent: Record<string, readonly string[]> = {};
  await tryNeighbours(spec, facts, (host, attempts) => {
    sent[host] = attempts;
    const [output = '', status = 0] = said[host] ?? [];
    return Promise.resolve({ status, output: status === 0 ? `${output}\ndone ${attempts.length}\n` : output });
  });
  const missed = (host: string) => facts.get(host)?.neighbours?.missed.map((one) => Object.values(one).join(' '));
  return { sent, missed };
}

test('a host tries what it will send: only masters ask etcd and speak VRRP', async () => {
  const { sent, missed } = await tried(factsOfAll(spec));
  const toM2 = (host: string) => sent[host]?.flatMap((one) => /(.*):10.0.0.12$/.exec(one)?.[1] ?? []).join(' ');
  expect(toM2('m1')).toBe('tcp:10250 udp:8472 tcp:6443 tcp:2379 tcp:2380 vrrp: mtu:1500 name:m2');
  expect(toM2('w1')).toBe('tcp:10250 udp:8472 tcp:6443 mtu:1500 name:m2');
  expect([toM2('m2'), missed('m1')]).toEqual(['', []]);
});

test('a host that is unreachable is not tried: that would say nothing about the network', async () => {
  const facts = factsOfAll(spec);
  facts.delete('m2');
  expect(String((await tried(facts)).sent['w1'])).toMatch(/^([^,]+:10.0.0.11,?)+$/);
});

test('nodes of the cluster try the new one and not each other; without a new one no host is asked', async () => {
  expect(String((await tried(factsOfAll(spec, { m1: inCluster, m2: inCluster }))).sent['m1'])).toMatch(/^([^,]+:10.1.0.2,?)+$/);
  expect((await tried(factsOfAll(spec, { m1: inCluster, m2: inCluster, w1: inCluster }))).sent).toEqual({});
});

test('nothing is sent to the Keepalived and the tunnel of a node in the cluster', async () => {
  const listeners = [{ protocol: 'udp' as const, address: '0.0.0.0', port: 8472 }];
  const { sent, missed } = await tried(factsOfAll(spec, { m1: { ...inCluster, listeners } }));
  expect(String(sent['m2'])).not.toMatch(/vrrp|8472:10.0.0.11/);
  expect(missed('m2')).toEqual(['UDP 8472 m1 listens', 'VRRP m1 listens']);
});

test("the silence of somebody else's Keepalived is no failure", async () => {
  const { missed } = await tried(factsOfAll(spec), {
    m1: ['vrrp::10.0.0.12 failed'],
    m2: ['listens vrrp\nvrrp::10.0.0.11 failed'],
  });
  expect([missed('m1'), missed('m2')]).toEqual([['VRRP m2 listens'], ['VRRP m1 failed']]);
});

test('what a host did not get to has not passed', async () => {
  const { sent, missed } = await tried(factsOfAll(spec), {
    w1: ['done 4\ndone 8\nmtu:1500:10.0.0.12 failed\n', 124],
    m1: ['', 127],
  });
  expect(missed('w1')).toEqual(['MTU 1500 m2 failed', 'name m2 time']);
  expect(missed('m1')?.filter((one) => one.endsWith(' program')).length).toBe(sent['m1']?.length);
});

test('a name may lead to another NIC of its host, but nowhere else', async () => {
  const facts = factsOfAll(spec, { m1: { cards: [card('eth0', '10.0.0.11'), card('eth1', '10.5.0.11')] } });
  const { missed } = await tried(facts, { w1: ['name:m1:10.0.0.11 failed 10.5.0.11\nname:m2:10.0.0.12 failed 10.5.0.11'] });
  expect(missed('w1')).toEqual(['name m2 failed 10.5.0.11']);
});
