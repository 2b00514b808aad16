import { expect, test } from 'vitest';
import { found, params } from '../../test/fixtures/findings.ts';
import type { BundleManifest, BundlePart } from '../model/bundle.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { time } from './time.ts';

const timesyncd = '/usr/lib/systemd/systemd-timesyncd';
const chronyd = '/usr/sbin/chronyd';
const all = (present: string[]) => Object.fromEntries(['m1', 'm2', 'm3', 'w1'].map((name) => [name, { present }]));

test('hosts that keep their own time need no program', () => {
  expect(found(time)).toEqual([]);
});

test('with NTP servers every host needs a client', () => {
  const spec: Partial<ClusterSpec> = { time: { source: 'servers', servers: ['10.0.0.1'] } };
  expect(found(time, { spec, facts: { ...all([timesyncd]), w1: { present: [chronyd] } } })).toEqual([
    'blocker w1 check.time-program',
  ]);
});

test('an OS package that the spec requests and the bundle has can provide the program', () => {
  const spec: Partial<ClusterSpec> = { time: { source: 'first-master' }, packages: ['debian12/chrony'] };
  const chrony: BundlePart = {
    ...{ kind: 'os-package', name: 'chrony', version: '4', arch: 'amd64', os: 'debian12', file: 'chrony.deb' },
    ...{ digest: `sha256:${'1'.repeat(64)}`, size: 1 },
  };
  const holding = (bundle: BundleManifest) => ({ ...bundle, parts: [...bundle.parts, chrony] });
  const facts = { ...all([timesyncd]), m1: { present: [] } };
  expect(found(time, { spec, facts, bundle: holding })).toEqual([]);
  expect(found(time, { spec, facts })).toEqual(['blocker m1 check.time-program']);
  // dpkg would remove the one for the other
  expect(found(time, { spec, facts: all([timesyncd]), bundle: holding })).toEqual(['blocker m1 check.time-program']);
});

test('with the first master as time source it needs a server, the others a client', () => {
  const spec = { time: { source: 'first-master' } } as const;
  expect(found(time, { spec, facts: { ...all([timesyncd]), m1: { present: [chronyd] } } })).toEqual([]);
  expect(params(time, { spec, facts: all([timesyncd]) })).toEqual([{ program: chronyd, source: 'first-master' }]);
});

test("Ubuntu's chrony is a client, but not the configuration that a removed one left", () => {
  const config = '/etc/chrony/chrony.conf';
  const facts = { ...all([chronyd, config]), w1: { present: [config] } };
  expect(found(time, { spec: { time: { source: 'first-master' } }, facts })).toEqual(['blocker w1 check.time-program']);
});
