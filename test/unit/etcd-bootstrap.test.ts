import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buildTestSpec } from '../fixtures/site.ts';
import { withClusterSettings } from '../../shared/templates/kubeadm.ts';
import { bootstrapsEtcd, memberHoldsCluster } from '../../shared/operations/planner/etcd-bootstrap.ts';

test.each([
  [{}, true],
  [{ extraArgs: { 'snapshot-count': '5000' } }, true],
  [{ extraArgs: { 'wal-dir': '/wal' } }, false],
  [{ extraEnvs: [{ name: 'ETCD_WAL_DIR', value: '/wal' }] }, false],
  [{ imageTag: '3.5.9-0' }, false],
])('with the etcd settings %j, Barque bootstraps the first member: %s', (local, expected) => {
  expect(bootstrapsEtcd(withClusterSettings(buildTestSpec({ topology: 'stacked' }), { etcd: { local } }))).toBe(expected);
});

test('the guard of kubeadm init passes only for a member without Kubernetes objects', () => {
  const data = mkdtempSync(join(tmpdir(), 'barque-member-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  const passes = () => {
    const [command = '', ...args] = memberHoldsCluster(data);
    const { status, stdout } = spawnSync(command, args);
    return status === 0 && stdout.length === 0;
  };
  expect(passes(), 'no member').toBe(false);
  mkdirSync(join(data, 'member/wal'), { recursive: true });
  writeFileSync(join(data, 'member/wal/0.wal'), '\0\0/0/version');
  expect(passes(), 'a new member').toBe(true);
  writeFileSync(join(data, 'member/wal/1.wal'), '\0\0/registry/secrets/a');
  expect(passes(), 'a write that is only in the log').toBe(false);
});
