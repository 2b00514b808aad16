import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the object that does not belong to the release', () => {
  const log =
    'Error: unable to continue with install: Service "web" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"';
  expect(recognised(log)).toEqual(['not-of-release', 'Service', 'web']);
});
