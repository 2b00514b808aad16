import { expect, test } from 'vitest';
import { keepalivedCheck } from './health-check.ts';
import { keepalivedConfig, keepalivedPod, keepalivedRevision } from './keepalived.ts';
import { sample } from '../../../templates/sample.fixture.ts';

const golden = (name: string) => `golden/${name}.golden`;
const image = 'docker.io/barque/keepalived:2.3.4';
const s = sample();
const settings = { address: '10.0.0.5', port: 6443, virtualRouterId: 51 };
const configOf = (node: typeof s.first) => keepalivedConfig(settings, s.masters, node);

test('configuration, health check and pod', async () => {
  await expect(configOf(s.first)).toMatchFileSnapshot(golden('keepalived.conf'));
  await expect(keepalivedCheck(settings, s.first)).toMatchFileSnapshot(golden('keepalived-check'));
  await expect(keepalivedPod(image)).toMatchFileSnapshot(golden('keepalived-pod.yaml'));
});

test('the other masters are the peers, one on each line', () => {
  const peers = /unicast_peer \{\n([^}]*)\}/.exec(configOf(s.second))?.[1];
  expect(peers?.trim().split(/\n\s*/)).toEqual(['10.0.0.11', '10.0.0.13']);
});

test('all masters start with the same priority, so none takes the address from a healthy one', () => {
  const alike = (master: typeof s.first) => configOf(master).match(/^ +(state|priority|weight|nopreempt).*$/gm);
  expect(alike(s.second)).toEqual(alike(s.first));
  expect(configOf(s.first)).not.toContain('nopreempt');
});

test('a single master keeps the address while its health check fails, because the check only has a weight', () => {
  expect(keepalivedConfig({ ...settings, peersOnly: true }, [s.first], s.first)).toContain('weight 50\n');
});

test('a single master has no peers', () => {
  expect(keepalivedConfig(settings, [s.first], s.first)).not.toContain('unicast');
});

test('the address, router id and port are those of the spec, the NIC and its prefix those of the host', () => {
  const other = { ...settings, port: 8443, virtualRouterId: 77 };
  const config = keepalivedConfig(other, s.masters, { ...s.first, card: { name: 'bond0.20' }, prefix: 20 });
  expect(config).toContain('virtual_router_id 77\n');
  expect(config).toContain('interface bond0.20\n');
  expect(config).toContain('10.0.0.5/20 dev bond0.20\n');
  expect(keepalivedCheck(other, s.first)).toContain('https://10.0.0.11:8443/readyz ');
});

test('another peer changes the revision, which the check gets as its argument; the pod stays the same', () => {
  const more = [...s.masters, { ...s.first, name: 'm4', hostname: 'm4', nodeAddress: '10.0.0.14' }];
  const [before, after] = [keepalivedRevision(settings, s.masters, s.first), keepalivedRevision(settings, more, s.first)];
  expect(after).not.toBe(before);
  expect(configOf(s.first)).toContain(`script "/etc/keepalived/check-api ${before}"\n`);
  expect(keepalivedConfig(settings, more, s.first)).toContain(`script "/etc/keepalived/check-api ${after}"\n`);
  expect(keepalivedPod(image)).not.toContain('10.0.0.');
});

test('a master without a known NIC gets no configuration', () => {
  expect(() => configOf({ ...s.first, card: undefined })).toThrow('m1');
});
