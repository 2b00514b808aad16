import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the webhook', () => {
  const log =
    'Error creating: Internal error occurred: failed calling webhook "mpod.kb.io": Post "https://webhook-service.system.svc:443/mutate-v1-pod?timeout=10s": no endpoints available for service "webhook-service"';
  expect(recognised(log)).toEqual(['webhook-unreachable', 'mpod.kb.io']);
  expect(recognised('admission webhook "mpod.kb.io" denied the request: no')).not.toContain('webhook-unreachable');
});
