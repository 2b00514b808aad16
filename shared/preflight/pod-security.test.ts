import { expect, test } from 'vitest';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../test/fixtures/site.ts';
import { parseBaselineViolations } from '../cluster/pod-security.ts';
import { assembleSite } from '../cluster/site.ts';
import { podSecurity } from './pod-security.ts';

const spec = buildTestSpec();
const site = assembleSite(spec, clusterUid, buildAllFacts(spec), buildTestBundle(spec));
const found = (errors: string, status = 0) =>
  podSecurity
    .run({ ...site, baselineViolations: parseBaselineViolations({ status, errors }) })
    .map(({ problem }) => problem.params);
const warning = (name: string) =>
  `Warning: existing pods in namespace "${name}" violate the new PodSecurity enforce level "baseline:latest"\n`;

test('names the namespaces whose pods strict hardening would refuse, but not those of the cluster itself', () => {
  expect(found(['kube-system', 'kube-flannel'].map(warning).join(''))).toEqual([]);
  expect(found(['kube-system', 'storage'].map(warning).join(''))).toEqual([{ namespaces: ['storage'] }]);
});

test('reports a blocker when the API server cannot be queried', () => {
  expect(found('Unable to connect to the server', 1)).toEqual([{ namespaces: [] }]);
});
