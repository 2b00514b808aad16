import { describe, expect, test } from 'vitest';
import { buildTestSpec, buildTestPlan } from '../../test/fixtures/site.ts';
import { type Skip, resolveSkips } from './run/skipping.ts';
import { skipConsequence, stepKinds } from './step-kinds.ts';

const spec = { ...buildTestSpec(), registry: { kind: 'cluster' as const, port: 5000 } };
const { steps } = buildTestPlan(spec);
const skipDecision = (step: string): Skip => ({ step, by: 'ops@laptop', at: 7 });
const skippedIds = (...ids: string[]) => [...resolveSkips(steps, ids.map(skipDecision)).keys()];

test('only the listed kinds of steps may be skipped', () => {
  expect(new Set(stepKinds.filter(({ skipWarning: cost }) => cost).map(({ title }) => title))).toEqual(
    new Set([
      ...['os-packages', 'time', 'trust', 'helm', 'registry', 'drain', 'certificate-validity', 'as-before'],
      ...['take-snapshot', 'prove-snapshot', 'keep-backup', 'await-workloads', 'await-shared-workloads'],
      ...[
        'nodes-ready',
        'system-pods-ready',
        'etcd-health',
        'etcd-level',
        'single-vip',
        'balancer-serves',
        'directors-serve',
        'rolled-out',
        'pod-network',
        'registry-serves',
      ],
      ...['stop-workloads', 'stop-system-pods', 'scheduled-backup', 'renewal-timer', 'applications', 'node-local-balancer'],
    ]),
  );
});

test('every step has a known kind, and every kind a unique title', () => {
  const titles = stepKinds.map(({ title }) => title);
  expect(new Set(titles).size).toBe(titles.length);
  expect(steps.filter(({ title }) => !titles.includes(title))).toEqual([]);
});

test('skipCost gives the consequence of skipping an optional step, and is undefined for required or unknown steps', () => {
  expect(skipConsequence('helm', 'zh')).toContain('Helm');
  expect(skipConsequence('init', 'en')).toBeUndefined();
  expect(skipConsequence('of another version', 'en')).toBeUndefined();
  expect(skipConsequence('constructor', 'en')).toBeUndefined();
});

describe('the skipped steps of a plan', () => {
  test('are those that the operator chose, and record who chose them', () => {
    expect(resolveSkips(steps, [skipDecision('helm/m2')])).toEqual(new Map([['helm/m2', skipDecision('helm/m2')]]));
    expect(skippedIds('nodes-ready/m1', 'helm/m1')).toEqual(expect.arrayContaining(['nodes-ready/m1', 'helm/m1']));
  });

  test('never include steps that the cluster needs, or that are not in the plan', () => {
    expect(skippedIds('init/m1', 'etcd/m2', 'certificates/m1', 'endpoint/m1', 'hand-over/m1', 'helm/nobody')).toEqual([]);
  });

  test('include the health check of a skipped step, but no other later step', () => {
    expect(skippedIds('registry/m2')).toEqual(['registry/m2', 'registry-serves/m2']);
    expect(skippedIds('system-pods-ready/m1')).toEqual(['system-pods-ready/m1']);
  });
});
