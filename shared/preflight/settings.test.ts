import { expect, test } from 'vitest';
import { recordFor } from '../../test/fixtures/cluster.ts';
import { type Change, found } from '../../test/fixtures/findings.ts';
import { followOf } from '../../test/fixtures/scope.ts';
import { type FixtureOptions, specOf } from '../../test/fixtures/site.ts';
import type { Followed } from '../cluster/changeable.ts';
import { settings } from './settings.ts';

const changed = (options: FixtureOptions, ...names: Followed[]): Change => ({
  ...options,
  known: { record: recordFor(specOf(options)), scope: followOf({ settings: new Set(names) }) },
});

test("warns of API downtime when the only master's API server restarts", () => {
  expect(found(settings, changed({ masters: 1 }, 'network.nodePorts'))).toEqual(['warning - check.only-master-restarts']);
  expect(found(settings, changed({ masters: 1 }, 'labels', 'merge.kubeadm.cluster.scheduler'))).toEqual([]);
  expect(found(settings, changed({ masters: 3 }, 'network.nodePorts'))).toEqual([]);
});

test('warns that a new CNI backend interrupts pod traffic, and that a new validity needs a renewal', () => {
  expect(found(settings, changed({}, 'network.plugin.backend', 'certificates.validity.leaves'))).toEqual([
    'warning - check.pods-apart',
    'warning - check.validity-later',
  ]);
});
