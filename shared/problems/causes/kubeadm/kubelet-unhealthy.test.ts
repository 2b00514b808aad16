import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("comes after the causes in the kubelet's own messages", () => {
  const log = '[kubelet-check] The kubelet is not healthy after 4m0.000793201s';
  expect(recognised(log)).toEqual(['kubelet-unhealthy']);
  expect(
    recognised('[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s'),
  ).not.toContain('kubelet-unhealthy');
});
