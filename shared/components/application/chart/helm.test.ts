import { expect, test } from 'vitest';
import { hasStoppedWaitingEarly } from './helm.ts';

const terminating = 'resource Service/shop/web still exists. status: Terminating, message: Resource scheduled for deletion';

test.each([
  [`Error: uninstallation completed with 1 error(s): ${terminating}`, true],
  [`Error: uninstallation completed with 1 error(s): ${terminating}\ncontext deadline exceeded`, false],
  [`Error: uninstallation completed with 2 error(s): ${terminating}; the post-delete hook has failed`, false],
  ['Error: Kubernetes cluster unreachable', false],
])('an uninstall that says %j only needs a longer wait: %s', (errors, expected) => {
  expect(hasStoppedWaitingEarly(errors)).toBe(expected);
});
