import { expect, test } from 'vitest';
import { keepalivedCheck } from './health-check.ts';
import { keepalivedConfig, keepalivedPod, keepalivedRevision } from './keepalived.ts';
import { sampleCluster } from '../../../templates/sample.fixture.ts';

const golden = (name: string) => `golden/${name}.golden`;
const image = 'docker.io/barque/keepalived:2.3.4';
const cluster = sampleCluster();
const settings = { address: '10.0.0.5', port: 6443, virtualRouterId: 51 };
const renderConfig = (node: typeof cluster.first) => keepalivedConfig(settings, cluster.masters, node);

test("renders Keepalived's configuration, health check and pod", async () => {
  await expect(renderConfig(cluster.first)).toMatchFileSnapshot(golden('keepalived.conf'));
  await expect(keepalivedCheck(settings, cluster.first)).toMatchFileSnapshot(golden('keepalived-check'));
  await expect(keepalivedPod(image)).toMatchFileSnapshot(golden('keepalived-pod.yaml'));
});

test('Keepalived lists the other masters as peers, one per line', () => {
  const peers = /unicast_peer \{\n([^}]*)\}/.exec(renderConfig(cluster.second))?.[1];
  expect(peers?.trim().split(/\n\s*/)).toEqual(['10.0.0.11', '10.0.0.13']);
});

test('all masters start with the same VRRP priority, so none preempts a healthy VIP holder', () => {
  const priorityLines = (master: typeof cluster.first) => renderConfig(master).match(/^ +(state|priority|weight|nopreempt).*$/gm);
  expect(priorityLines(cluster.second)).toEqual(priorityLines(cluster.first));
  expect(renderConfig(cluster.first)).not.toContain('nopreempt');
});

test('a failed health check only lowers the priority, so that the VIP stays while all API servers are slow', () => {
  const config = keepalivedConfig({ ...settings, peersOnly: true }, cluster.masters, cluster.first);
  expect(/vrrp_script api \{[^}]*\}/.exec(config)?.[0]).toContain('weight 50\n');
});

test('only a master that ignores unknown peers leaves the election when its API server is lost', () => {
  const leaves = (peersOnly: boolean, masters = cluster.masters) =>
    /track_file \{[^}]*lost/.test(keepalivedConfig({ ...settings, peersOnly }, masters, cluster.first));
  expect([leaves(true), leaves(false), leaves(true, [cluster.first])]).toEqual([true, false, false]);
});

test('a single master has no peers', () => {
  expect(keepalivedConfig(settings, [cluster.first], cluster.first)).not.toContain('unicast');
});

test('Keepalived takes the VIP, router id and port from the spec, and the NIC and its prefix from the host', () => {
  const other = { ...settings, port: 8443, virtualRouterId: 77 };
  const config = keepalivedConfig(other, cluster.masters, { ...cluster.first, nic: { name: 'bond0.20' }, prefix: 20 });
  expect(config).toContain('virtual_router_id 77\n');
  expect(config).toContain('interface bond0.20\n');
  expect(config).toContain('10.0.0.5/20 dev bond0.20\n');
  expect(keepalivedCheck(other, cluster.first)).toContain('https://10.0.0.11:8443/readyz ');
});

test('a new peer changes the configuration revision passed to the check script, but not the Keepalived pod', () => {
  const more = [...cluster.masters, { ...cluster.first, name: 'm4', hostname: 'm4', nodeAddress: '10.0.0.14' }];
  const [before, after] = [
    keepalivedRevision(settings, cluster.masters, cluster.first),
    keepalivedRevision(settings, more, cluster.first),
  ];
  expect(after).not.toBe(before);
  expect(renderConfig(cluster.first)).toContain(`script "/etc/keepalived/check-api ${before}"\n`);
  expect(keepalivedConfig(settings, more, cluster.first)).toContain(`script "/etc/keepalived/check-api ${after}"\n`);
  expect(keepalivedPod(image)).not.toContain('10.0.0.');
});

test('a master without a known NIC gets no configuration', () => {
  expect(() => renderConfig({ ...cluster.first, nic: undefined })).toThrow('m1');
});
