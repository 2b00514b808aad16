import { expect, test } from 'vitest';
import { buildTestSite } from '../../../test/fixtures/findings.ts';
import { verify } from './verify.ts';

test('each master probes an external load balancer three times per backend', () => {
  const balancerChecks = (site: Parameters<typeof verify>[0]) =>
    verify(site).filter(({ kind }) => kind.title === 'balancer-serves');
  const site = buildTestSite({ spec: { endpoint: { kind: 'external', address: 'lb.example', port: 8443 } } });
  const resources = [{ check: { servers: new Array<string>(9).fill('https://lb.example:8443') } }];
  expect(balancerChecks(site)).toMatchObject(['m1', 'm2', 'm3'].map((name) => ({ node: { name }, resources })));
  expect(balancerChecks(buildTestSite({}))).toEqual([]);
});
