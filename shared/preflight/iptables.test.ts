import { expect, test } from 'vitest';
import { runCheckSummary } from '../../test/fixtures/findings.ts';
import { iptables } from './iptables.ts';

test.each([
  ['1.8.10', 'nft', 0, []],
  ['1.8.2', 'legacy', 0, []],
  ['1.8.2', 'nft', 0, ['warning w1 check.iptables-old']],
  ['1.8.9', 'nft', 1, ['warning w1 check.iptables-mixed']],
] as const)(
  'reports old or mixed iptables, given version %s (%s) with %i DROP rules in the other back end',
  (version, backEnd, hiddenDrops, expected) => {
    expect(runCheckSummary(iptables, { facts: { w1: { iptables: { version, backEnd, hiddenDrops } } } })).toEqual(expected);
  },
);
