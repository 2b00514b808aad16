import { expect, test } from 'vitest';
import type { SavedConnectivityCheck } from '../preflight/connectivity/check.ts';
import { connectivitySection } from './connectivity.ts';

const at = '2026-03-01T08:00:00Z';
const renderLines = (connectivityCheck: SavedConnectivityCheck) =>
  connectivitySection([connectivityCheck], { at: 0, offset: 0 }, 'en').join('\n').split('\n');

test('the matrix distinguishes both directions, and shows untested connections as unknown', () => {
  const lines = renderLines({
    at,
    nodes: [
      { name: 'm1', state: 'existing', clockMs: 0 },
      { name: 'm2', state: 'existing', clockMs: -20 },
      { name: 'w1', state: 'new', clockMs: 10_000 },
      { name: 'w2', state: 'absent', clockMs: 0 },
    ],
    gaps: [
      { from: 'w1', to: ['m1', 'm2'], flow: 'UDP 8472', outcome: 'time' },
      { from: 'w1', to: ['m2'], flow: 'name', outcome: 'failed', found: '10.9.9.9' },
    ],
  });
  expect(lines.filter((line) => /^\| [mw]\d/.test(line))).toEqual([
    '| m1 | – | – | ✓ | ? | 0.0 s |',
    '| m2 | – | – | ✓ | ? | 0.0 s |',
    '| w1 | ? | ✗ | – | ? | +10.0 s |',
    '| w2 | ? | ? | ? | – | 0.0 s |',
    '| w1 | m2 | host name | resolves to 10.9.9.9 |',
    '| w1 | m1, m2 | UDP 8472 | untested: timed out |',
  ]);
});

test('the matrix of a large cluster includes the unreachable nodes among its columns', () => {
  const nodes = Array.from({ length: 40 }, (_, i) => ({ name: `w${i + 1}`, state: 'new' as const, clockMs: 0 }));
  const lines = renderLines({ at, nodes, gaps: [{ from: 'w1', to: ['w33'], flow: 'VRRP', outcome: 'failed' }] });
  expect(lines.join('\n')).toMatch(/\| w9 \| w33 \| Clock[^]*10 of 40 nodes/);
});
