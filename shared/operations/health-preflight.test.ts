import { expect, test } from 'vitest';
import { critical, warning } from '../health/diagnosis.ts';
import { layout } from '../model/layout.ts';
import { manifestPath } from '../model/host-layout.ts';
import type { Resource } from '../plan/resources/resource.ts';
import { problem } from '../problems/problem.ts';
import { healthPreflight } from './health-preflight.ts';

const scheduler = [manifestPath(layout, 'kube-scheduler'), 'kube-scheduler'] as const;
const kubelet = [layout.kubeletConfig, layout.kubeletUnit] as const;
const restart: Resource = { kind: 'service', unit: layout.kubeletUnit, started: true, watch: [] };
const pods = (component: string): Resource => ({
  ...{ kind: 'static-pods', node: 'm1', pods: [{ component, watch: [] }] },
  ...{ graceSeconds: 1, timeoutSeconds: 1 },
});
const written: Resource = { kind: 'file', path: layout.kubeletConfig, mode: 0o644, content: '' };

test.each<[string, readonly [string, string], Resource[], 'refused' | 'warnings']>([
  ['waits for its static pod', scheduler, [pods('kube-scheduler')], 'refused'],
  ['restarts its unit', kubelet, [restart], 'refused'],
  ['writes it before the restart', kubelet, [written, restart], 'warnings'],
  ['restarts something else', scheduler, [pods('kube-apiserver'), restart], 'warnings'],
])('a lost file, and an operation that %s', (_, [path, user], changes, expected) => {
  const found = problem('drift.file-lost', { path, how: 'missing', user }, { host: 'm1' });
  const lost = warning('reboot', found, {
    fix: { kind: 'file', why: 'lost', file: { path, user, kind: 'config', required: true } },
  });
  const result = healthPreflight([lost], {
    layoutOn: () => layout,
    changesOn: () => changes,
    isResumed: false,
    protectsEdits: false,
  });
  expect(result).toEqual({ refused: [], warnings: [], [expected]: [found] });
});

test('a stopped kubelet refuses the restart of a static pod, unless it is started first', () => {
  const stopped = critical(
    'works',
    problem('drift.unit-stopped', { unit: layout.kubeletUnit, state: 'inactive' }, { host: 'm1' }),
  );
  const refusals = (...changes: Resource[]) =>
    healthPreflight([stopped], { layoutOn: () => layout, changesOn: () => changes, isResumed: false, protectsEdits: false })
      .refused.length;
  expect([refusals(pods('etcd'), restart), refusals(restart, pods('etcd')), refusals(written)]).toEqual([1, 0, 0]);
});
