import { expect, test } from 'vitest';
import { recordFor } from '../../test/fixtures/cluster.ts';
import { type Change, found } from '../../test/fixtures/findings.ts';
import { followOf } from '../../test/fixtures/scope.ts';
import { type FixtureOptions, specOf } from '../../test/fixtures/site.ts';
import type { Followed } from '../cluster/changeable.ts';
import { settings } from './settings.ts';

const changed = (of: FixtureOptions, ...those: Followed[]): Change => ({
  ...of,
  known: { record: recordFor(specOf(of)), scope: followOf({ settings: new Set(those) }) },
});

test('a single master is unreachable while it starts again; of three, one is always there', () => {
  expect(found(settings, changed({ masters: 1 }, 'network.nodePorts'))).toEqual(['warning - check.only-master-restarts']);
  expect(found(settings, changed({ masters: 1 }, 'labels', 'merge.kubeadm.cluster.scheduler'))).toEqual([]);
  expect(found(settings, changed({ masters: 3 }, 'network.nodePorts'))).toEqual([]);
});

test('what a change costs the pods, and what it does not do by itself', () => {
  expect(found(settings, changed({}, 'network.plugin.backend', 'certificates.validity.leaves'))).toEqual([
    'warning - check.pods-apart',
    'warning - check.validity-later',
  ]);
});
