import { expect, test } from 'vitest';
import { dependenciesOf } from '../../../test/fixtures/plan.ts';
import { buildAllFacts, buildTestBundle, buildTestSpec, clusterUid } from '../../../test/fixtures/site.ts';
import { assembleSite } from '../../cluster/site.ts';
import { manifestProblems } from '../../needs/manifests.ts';
import type { Plan } from '../../plan/plan.ts';
import { clusterSpec } from '../../spec/cluster-spec.ts';
import { hookNames } from '../../spec/hooks.ts';
import { planSite } from './plan.ts';

const hooks = Object.fromEntries(hookNames.map((name) => [name, 'site.sh']));

function plan(text: string, settings: object = {}): Plan {
  const spec = clusterSpec.parse({ ...buildTestSpec(), hooks, ...settings });
  const script = { kind: 'file', name: 'site.sh', arch: 'any', digest: `sha256:${'0'.repeat(64)}`, size: 1, text } as const;
  return planSite(assembleSite(spec, clusterUid, buildAllFacts(spec), buildTestBundle(spec, [script])));
}

test.each([{}, { etcd: { topology: 'stacked' }, mutualTrust: true }])('each hook runs at its place: %j', (settings) => {
  const planned = plan('true', settings);
  for (const [node, join] of [
    ['m1', 'init'],
    ['m3', 'join'],
    ['w1', 'join'],
  ] as const) {
    const titles = [
      'hook-before-prepare',
      'prepare',
      'hook-after-prepare',
      'runtime',
      'hook-before-join',
      join,
      'hook-after-join',
    ];
    const order = [...titles.map((title) => `${title}/${node}`), 'hand-over/m1'];
    expect(order.slice(1).filter((id, at) => !dependenciesOf(planned, id).has(order[at] ?? ''))).toEqual([]);
  }
});

test.each([
  ['echo', ['/bin/sh']],
  ['#!/bin/bash\necho', ['/bin/bash']],
  ['#! /usr/bin/env  python3 \nprint()', ['/usr/bin/env', 'python3']],
])('the plan has the script %j, and passes it to its interpreter', (text, interpreter) => {
  const path = '/var/lib/barque/hooks/afterJoin';
  const { resources = [] } = plan(text).steps.find(({ id }) => id === 'hook-after-join/w1') ?? {};
  expect(resources).toContainEqual(expect.objectContaining({ kind: 'file', path, content: text }));
  const argv = resources.flatMap((one) => (one.kind === 'command' ? one.argv : []));
  expect(argv.slice(-interpreter.length - 2)).toEqual(['BARQUE_ROLE=worker', ...interpreter, path]);
});

test('a script that the bundle lacks is reported once', () => {
  const spec = clusterSpec.parse({ ...buildTestSpec(), hooks });
  expect(manifestProblems(buildTestBundle(spec), spec)).toMatchObject([{ code: 'bundle.script-missing' }]);
});
