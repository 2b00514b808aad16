import { expect, test } from 'vitest';
import { buildNic, runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { mtu } from './mtu.ts';

test('different MTUs cause a single warning for all nodes', () => {
  const facts = { w1: { cards: [{ ...buildNic('eth0', '10.1.0.2'), mtu: 9000 }] } };
  expect(runCheckSummary(mtu)).toEqual([]);
  expect(runCheckSummary(mtu, { facts })).toEqual(['warning - check.mtu']);
  expect(runCheckParams(mtu, { facts })).toEqual([{ sizes: ['1500: m1, m2, m3', '9000: w1'] }]);
});
