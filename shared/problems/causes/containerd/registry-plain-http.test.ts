import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is only about registries', () => {
  const log =
    'failed to resolve reference "registry.local:5000/app:latest": failed to do request: Head https://registry.local:5000/v2/app/manifests/latest: http: server gave HTTP response to HTTPS client';
  expect(recognised(log)).toEqual(['registry-plain-http']);
  expect(recognised('http: TLS handshake error from 10.0.0.5:39114: EOF')).not.toContain('registry-plain-http');
});
