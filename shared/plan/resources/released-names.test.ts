import { expect, test } from 'vitest';
import { findResourceKind, kindOf, nameOf } from './kind-of.ts';
import { toReleasedResource } from './released-names.ts';
import type { Resource } from './resource.ts';

test('a health check is serialised with the kind, name and fields that earlier releases used', () => {
  const resource: Resource = {
    kind: 'health-check',
    check: { name: 'vip-released', deadlineFile: '/a', seconds: 1, marker: '/b', address: '10.0.0.5' },
    timeoutSeconds: 2,
  };
  expect(nameOf(resource)).toBe('proof stands-aside');
  expect(findResourceKind('proof')).toBe(kindOf(resource));
  expect(JSON.stringify(toReleasedResource(resource))).toBe(
    '{"kind":"proof","proof":{"name":"stands-aside","until":"/a","seconds":1,"marker":"/b","address":"10.0.0.5"},"timeoutSeconds":2}',
  );
});

test('a command is serialised with the field names that earlier releases used', () => {
  const common = { kind: 'command', unit: 'u', argv: ['a'], done: ['d'], timeoutSeconds: 1, undo: 'none-needed' } as const;
  const retryOn = { text: 't', times: 1, pauseSeconds: 1 };
  const guard = { absent: '/a', printsNothing: ['s'] };
  expect(toReleasedResource({ ...common, resumeWith: [], diagnostics: [], retryOn, guard })).toStrictEqual({
    ...common,
    again: [],
    tells: [],
    passing: retryOn,
    guard: { absent: '/a', silent: ['s'] },
  });
});

test('a service keeps the released name of its readiness probe', () => {
  const common = { kind: 'service', unit: 'u', started: true, watch: [] } as const;
  const probe = { argv: ['a'], restart: true, timeoutSeconds: 1 };
  expect(toReleasedResource({ ...common, readinessProbe: probe })).toStrictEqual({ ...common, serves: probe });
});
