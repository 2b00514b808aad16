import { expect, test } from 'vitest';
import { memberOf, observedOf, recordFor } from '../../test/fixtures/cluster.ts';
import { clusterUid, specOf } from '../../test/fixtures/site.ts';
import type { HostView } from '../model/observed.ts';
import { changesBetween } from './changes.ts';
import { stateOf } from './state.ts';

const spec = specOf();

test('the quota of an existing cluster can be changed, but not to less than its database', () => {
  const record = recordFor(spec);
  const observed = observedOf(spec, { m2: { etcd: { ...memberOf('m2', ['m1', 'm2', 'm3']), dbSize: 2 ** 30 } } });
  const state = stateOf(clusterUid, record, observed);
  const changeTo = (quota: string) =>
    changesBetween({ spec: { ...spec, etcd: { ...spec.etcd, quota } }, record, state, observed });
  expect(changeTo('8Gi')).toMatchObject({ refused: [], scope: { settings: new Set(['etcd.quota']) } });
  expect(changeTo('1Gi').refused).toMatchObject([{ code: 'etcd.quota-too-small' }]);
});

test('an apply that meets API servers silenced by a full etcd names that cause', () => {
  const record = recordFor(spec);
  const full = (host: string): Partial<HostView> => ({
    api: { kind: 'silent', said: '' },
    etcd: { ...memberOf(host, ['m1', 'm2', 'm3']), alarms: ['NOSPACE'] },
  });
  const observed = observedOf(spec, { m1: full('m1'), m2: full('m2'), m3: full('m3') });
  const { refused } = changesBetween({ spec, record, state: stateOf(clusterUid, record, observed), observed });
  expect(refused).toMatchObject([{ code: 'etcd.nospace' }]);
});
