import { expect, test } from 'vitest';
import { siteWith } from '../../../test/fixtures/findings.ts';
import { verify } from './verify.ts';

test("each master asks the customer's load balancer three times for each master", () => {
  const asking = (site: Parameters<typeof verify>[0]) => verify(site).filter(({ kind }) => kind.title === 'balancer-serves');
  const site = siteWith({ spec: { endpoint: { kind: 'external', address: 'lb.example', port: 8443 } } });
  const resources = [{ proof: { servers: new Array<string>(9).fill('https://lb.example:8443') } }];
  expect(asking(site)).toMatchObject(['m1', 'm2', 'm3'].map((name) => ({ node: { name }, resources })));
  expect(asking(siteWith({}))).toEqual([]);
});
