import { describe, expect, test } from 'vitest';
import { buildFollowScope } from '../../test/fixtures/scope.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../test/fixtures/site.ts';
import type { MutableSetting } from '../cluster/mutability.ts';
import type { Scope } from '../cluster/changes.ts';
import { registryAnswer, type RegistryAnswer } from '../model/facts.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { assembleSite } from '../cluster/site.ts';
import { registry } from './registry.ts';

const found = (
  answer: RegistryAnswer | undefined,
  settings: object | undefined = { kind: 'external', address: 'harbor.corp', project: 'k8s' },
  scope?: Scope,
) => {
  const spec = clusterSpec.parse({ ...buildTestSpec(), registry: settings });
  const facts = buildAllFacts(spec, { m2: { registry: answer } });
  return registry.run(assembleSite(spec, clusterUid, facts, buildTestBundle(spec), scope && { scope }));
};
const answerWith = (outcome: RegistryAnswer['outcome']): RegistryAnswer => ({ outcome, detail: 'HTTP 404' });

describe('an external registry', () => {
  test('that fails the test is reported for the host, with the error', () => {
    expect(found(answerWith('project'))).toMatchObject([
      {
        severity: 'blocker',
        acceptable: true,
        problem: { code: 'check.registry', host: 'm2', params: { outcome: 'project', project: 'k8s' }, evidence: ['HTTP 404'] },
      },
    ]);
  });

  test('causes a warning if it denies pushes or could not be tested', () => {
    for (const outcome of ['denied', 'not-asked'] as const)
      expect(found(answerWith(outcome))).toMatchObject([{ severity: 'warning' }]);
  });

  test('causes no finding if it works, was not tested, or belongs to the cluster', () => {
    expect(found(answerWith('served'))).toEqual([]);
    expect(found(undefined)).toEqual([]);
    expect(found(answerWith('login'), { kind: 'cluster' })).toEqual([]);
  });

  test('with a missing password is a blocker that cannot be accepted', () => {
    expect(found(answerWith('no-secret'))).toMatchObject([{ severity: 'blocker', acceptable: false }]);
  });

  test('that fails the test is only a warning for an existing cluster, unless the registry settings change', () => {
    const severities = (outcome: RegistryAnswer['outcome'], ...settings: MutableSetting[]) =>
      found(answerWith(outcome), undefined, buildFollowScope({ settings: new Set(settings) })).map(({ severity }) => severity);
    expect(severities('unreachable')).toEqual(['warning']);
    expect(severities('unreachable', 'registry')).toEqual(['blocker']);
    expect(severities('no-secret')).toEqual(['blocker']);
  });

  test('has a finding for every possible test result', () => {
    for (const outcome of registryAnswer.shape.outcome.options)
      expect(found(answerWith(outcome))).toHaveLength(outcome === 'served' ? 0 : 1);
  });
});
