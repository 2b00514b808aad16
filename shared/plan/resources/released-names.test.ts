import { expect, test } from 'vitest';
import { findResourceKind, kindOf, nameOf } from './kind-of.ts';
import type { Resource } from './resource.ts';

test('a health check has the kind and the name that journals store', () => {
  const resource: Resource = {
    kind: 'health-check',
    check: { name: 'vip-released', deadlineFile: '/a', seconds: 1, checkScript: '/c', marker: '/b', address: '10.0.0.5' },
    timeoutSeconds: 2,
  };
  expect(nameOf(resource)).toBe('proof stands-aside');
  expect(findResourceKind('proof')).toBe(kindOf(resource));
});
