import { expect, test } from 'vitest';
import { siteWith } from '../../test/fixtures/findings.ts';
import { acceptedFor, unacceptedBlockers } from './accept.ts';
import { runChecks } from './run.ts';

const full = [{ path: '/', type: 'ext4', sizeBytes: 1e11, freeBytes: 1e9 }];
const findings = runChecks(siteWith({ facts: { m1: { mounts: full }, m2: { mounts: full, systemd: false } } }));
const accept = (code: string, host?: string) => ({
  check: code === 'check.space' ? 'disks' : 'system',
  code,
  host,
  by: 'Li Wei',
  reason: 'a disk comes tomorrow',
});
const hosts = (accepted: Parameters<typeof unacceptedBlockers>[1]) =>
  unacceptedBlockers(findings, accepted).map(({ problem }) => `${problem.host ?? '-'} ${problem.code}`);

test('a blocker stops the run until it is accepted for its host', () => {
  expect(hosts([])).toEqual(['m2 check.no-systemd', 'm1 check.space', 'm2 check.space']);
  expect(hosts([accept('check.space', 'm1')])).toEqual(['m2 check.no-systemd', 'm2 check.space']);
  expect(hosts([accept('check.space')])).toHaveLength(3);
});

test('an acceptance is valid only for the bundle that it was given for', () => {
  const [ours, other] = ['a', 'b'].map((digit) => `sha256:${digit.repeat(64)}`);
  const given = [{ ...accept('check.space', 'm1'), manifest: ours }, accept('check.space', 'm2')];
  expect(acceptedFor(ours ?? '', given)).toEqual(given.slice(0, 1));
  expect(acceptedFor(other ?? '', given)).toEqual([]);
});

test('a blocker that would certainly make the run fail cannot be accepted', () => {
  expect(hosts([accept('check.no-systemd', 'm2'), accept('check.space', 'm1'), accept('check.space', 'm2')])).toEqual([
    'm2 check.no-systemd',
  ]);
});

test('taking over another cluster cannot be accepted', () => {
  const taken = runChecks(siteWith({ facts: { m1: { cluster: 'f'.repeat(32) } } }));
  expect(taken.map(({ acceptable }) => acceptable)).toEqual([false]);
});
