import { describe, expect, test } from 'vitest';
import { followOf } from '../../test/fixtures/scope.ts';
import { bundleOf, clusterUid, factsOfAll, specOf } from '../../test/fixtures/site.ts';
import type { Followed } from '../cluster/changeable.ts';
import type { Scope } from '../cluster/changes.ts';
import { registryAnswer, type RegistryAnswer } from '../model/facts.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { siteOf } from '../cluster/site.ts';
import { registry } from './registry.ts';

const found = (
  answer: RegistryAnswer | undefined,
  wanted: object | undefined = { kind: 'external', address: 'harbor.corp', project: 'k8s' },
  scope?: Scope,
) => {
  const spec = clusterSpec.parse({ ...specOf(), registry: wanted });
  const facts = factsOfAll(spec, { m2: { registry: answer } });
  return registry.run(siteOf(spec, clusterUid, facts, bundleOf(spec), scope && { scope }));
};
const of = (outcome: RegistryAnswer['outcome']): RegistryAnswer => ({ outcome, detail: 'HTTP 404' });

describe('the customer’s registry', () => {
  test('that does not answer is reported for the host, with the error', () => {
    expect(found(of('project'))).toMatchObject([
      {
        severity: 'blocker',
        acceptable: true,
        problem: { code: 'check.registry', host: 'm2', params: { outcome: 'project', project: 'k8s' }, evidence: ['HTTP 404'] },
      },
    ]);
  });

  test('that nobody may push to, or that could not be tested, causes a warning', () => {
    for (const outcome of ['denied', 'not-asked'] as const) expect(found(of(outcome))).toMatchObject([{ severity: 'warning' }]);
  });

  test('causes no finding if it works, was not tested, or belongs to the cluster', () => {
    expect(found(of('served'))).toEqual([]);
    expect(found(undefined)).toEqual([]);
    expect(found(of('login'), { kind: 'cluster' })).toEqual([]);
  });

  test('with a missing password is a blocker that cannot be accepted', () => {
    expect(found(of('no-secret'))).toMatchObject([{ severity: 'blocker', acceptable: false }]);
  });

  test('that fails later does not hold up a cluster that exists, unless its settings change', () => {
    const severities = (outcome: RegistryAnswer['outcome'], ...settings: Followed[]) =>
      found(of(outcome), undefined, followOf({ settings: new Set(settings) })).map(({ severity }) => severity);
    expect(severities('unreachable')).toEqual(['warning']);
    expect(severities('unreachable', 'registry')).toEqual(['blocker']);
    expect(severities('no-secret')).toEqual(['blocker']);
  });

  test('has a finding for every possible result', () => {
    for (const outcome of registryAnswer.shape.outcome.options)
      expect(found(of(outcome))).toHaveLength(outcome === 'served' ? 0 : 1);
  });
});
