import { expect, test } from 'vitest';
import { found, params } from '../../test/fixtures/findings.ts';
import { securityAgents } from './security-agents.ts';

test("an agent is a warning that names the host's own directories", () => {
  const change = { nodes: { w1: { storage: { root: '/data' } } }, facts: { w1: { securityAgents: ['Elkeid'] } } };
  expect(found(securityAgents, change)).toEqual(['warning w1 check.security-agent']);
  expect(params(securityAgents, change)[0]?.['directories']).toContain('/data/containerd');
});
