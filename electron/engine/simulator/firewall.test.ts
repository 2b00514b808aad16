import { afterEach, describe, expect, it } from 'vitest';
import { type Practice, startPractice } from './practice.fixture.ts';
import { clusterSpec } from '../../../shared/spec/cluster-spec.ts';

let practice: Practice;
afterEach(() => practice.close());

const firewalls = ['ufw', 'firewalld', 'nftables', 'iptables'];

/** Starts hosts whose firewalls allow only SSH. Returns the content of their disks. */
async function startWithFirewalls(masters: number, workers: number) {
  practice = await startPractice(masters, workers, 1000, 'memory');
  const names = practice.hosts.all.map(({ name }) => name);
  names.forEach((name, i) => practice.onHost(name).enableFirewall(firewalls[i % firewalls.length] ?? ''));
  return new Map(names.map((name) => [name, practice.onHost(name).listDiskContents()]));
}

const findAddress = (host: string): string => practice.hosts.all.find(({ name }) => name === host)?.nodeAddress ?? '';
/** The source networks from which a host accepts connections to the kubelet. */
const listKubeletClients = (host: string) =>
  practice
    .onHost(host)
    .firewallRules()
    .flatMap((rule) => /^tcp 10250 (.*)$/.exec(rule)?.[1] ?? []);

describe('hosts with a firewall', () => {
  it('fail to deploy with `firewall: leave`, and deploy once Barque opens the ports', async () => {
    await startWithFirewalls(1, 1);
    const { result } = await practice.deploy({ spec: { ...practice.spec, firewall: 'leave' } });
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'command.failed', host: 'worker-1' }] });
    expect(result.problems[0]?.evidence?.join()).toContain('i/o timeout');
    expect((await practice.deploy()).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(await practice.deploy()).toMatchObject({ changes: 0 });
  });

  it('allow each node while it is in the cluster, and lose all rules on reset', async () => {
    const before = await startWithFirewalls(3, 2);
    const { spec } = practice;
    const first = { ...spec, nodes: spec.nodes.filter(({ name }) => name !== 'worker-2') };
    expect((await practice.deploy({ spec: first })).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(listKubeletClients('master-1')).not.toContain(`${findAddress('worker-2')}/32`);
    expect(listKubeletClients('worker-2')).toEqual([]);

    expect((await practice.deploy()).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(listKubeletClients('worker-2')).toEqual(['10.90.0.11/32', '10.90.0.12/31', '10.90.1.1/32', spec.network.podSubnet]);
    // 10.90.1.1 and 10.90.1.2 are in no smaller network together
    expect(listKubeletClients('master-1')).toEqual(['10.90.0.12/31', '10.90.1.1/32', '10.90.1.2/32', spec.network.podSubnet]);

    await practice.operate({ operation: 'leave', nodes: ['worker-2'] });
    expect(listKubeletClients('master-1')).not.toContain('10.90.1.2/32');
    expect(practice.onHost('worker-2').firewallRules()).toEqual([]);
    await practice.operate({ operation: 'reset', cluster: spec.name });
    for (const [host, disks] of before)
      expect([host, practice.onHost(host).firewallRules(), practice.onHost(host).listDiskContents()]).toEqual([host, [], disks]);
  });

  it('restore their rules after a reboot', async () => {
    await startWithFirewalls(1, 1);
    expect((await practice.deploy()).result.outcome).toBe('success');
    const opened = practice.onHost('worker-1').firewallRules();
    practice.onHost('worker-1').cutPower();
    await practice.onHost('worker-1').start();
    expect([practice.onHost('worker-1').firewallRules(), opened.length > 0]).toEqual([opened, true]);
  });
});

it.each(['flannel', 'calico'])('changes the VXLAN port of %s on hosts with a firewall', async (kind) => {
  practice = await startPractice(1, 1, 1000, 'memory');
  for (const { name } of practice.hosts.all) practice.onHost(name).enableFirewall('firewalld');
  const specWith = (plugin: object) => clusterSpec.parse({ ...practice.spec, network: { ...practice.spec.network, plugin } });
  const success = { outcome: 'success', problems: [] };

  expect((await practice.deploy({ spec: specWith({ kind }) })).result).toMatchObject(success);
  const spec = specWith({ kind, port: 4790 });
  const moved = await practice.deploy({ spec });
  expect(moved.result).toMatchObject(success);
  expect(moved.changes).toBeGreaterThan(0);
  expect(await practice.deploy({ spec })).toMatchObject({ changes: 0, result: success });
});
