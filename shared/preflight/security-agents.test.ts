import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { securityAgents } from './security-agents.ts';

test("a security agent is a warning that lists the node's directories to exempt", () => {
  const change = { nodes: { w1: { storage: { root: '/data' } } }, facts: { w1: { securityAgents: ['Elkeid'] } } };
  expect(runCheckSummary(securityAgents, change)).toEqual(['warning w1 check.security-agent']);
  expect(runCheckParams(securityAgents, change)[0]?.['directories']).toContain('/data/containerd');
});
