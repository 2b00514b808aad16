import { expect, test } from 'vitest';
import { buildTestSite } from '../../test/fixtures/findings.ts';
import { acceptedFor, unacceptedBlockers } from './accept.ts';
import { runChecks } from './run.ts';

const fullDisk = [{ path: '/', type: 'ext4', sizeBytes: 1e11, freeBytes: 1e9 }];
const findings = runChecks(buildTestSite({ facts: { m1: { mounts: fullDisk }, m2: { mounts: fullDisk, systemd: false } } }));
const accept = (code: string, host?: string) => ({
  check: code === 'check.space' ? 'disks' : 'system',
  code,
  host,
  by: 'Li Wei',
  reason: 'a disk comes tomorrow',
});
const remainingBlockers = (accepted: Parameters<typeof unacceptedBlockers>[1]) =>
  unacceptedBlockers(findings, accepted).map(({ problem }) => `${problem.host ?? '-'} ${problem.code}`);

test('a preflight blocker stops the run until the operator accepts it for its host', () => {
  expect(remainingBlockers([])).toEqual(['m2 check.no-systemd', 'm1 check.space', 'm2 check.space']);
  expect(remainingBlockers([accept('check.space', 'm1')])).toEqual(['m2 check.no-systemd', 'm2 check.space']);
  expect(remainingBlockers([accept('check.space')])).toHaveLength(3);
});

test('accepting a finding is valid only for the bundle that it was accepted for', () => {
  const [ours, other] = ['a', 'b'].map((digit) => `sha256:${digit.repeat(64)}`);
  const acceptances = [{ ...accept('check.space', 'm1'), manifest: ours }, accept('check.space', 'm2')];
  expect(acceptedFor(ours ?? '', acceptances)).toEqual(acceptances.slice(0, 1));
  expect(acceptedFor(other ?? '', acceptances)).toEqual([]);
});

test('a blocker that would certainly make the run fail cannot be accepted', () => {
  expect(remainingBlockers([accept('check.no-systemd', 'm2'), accept('check.space', 'm1'), accept('check.space', 'm2')])).toEqual(
    ['m2 check.no-systemd'],
  );
});

test('the preflight blocker against taking over another cluster cannot be accepted', () => {
  const taken = runChecks(buildTestSite({ facts: { m1: { cluster: 'f'.repeat(32) } } }));
  expect(taken.map(({ acceptable }) => acceptable)).toEqual([false]);
});
