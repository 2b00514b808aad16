import { describe, expect, it } from 'vitest';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../test/fixtures/site.ts';
import type { BundleManifest } from '../model/bundle.ts';
import { isPracticeBundle, practiceKernel, practiceVersion } from '../bundle/practice/practice.ts';
import { assembleSite } from '../cluster/site.ts';
import { practice } from './practice.ts';

const spec = buildTestSpec({ masters: 1, workers: 1 });
const real = buildTestBundle(spec);
const forPractice: BundleManifest = {
  ...real,
  parts: real.parts.map((part) => (part.kind === 'binary' ? { ...part, version: `1.0${practiceVersion}` } : part)),
};
const found = (bundle: BundleManifest, kernel: { readonly [host: string]: string }) => {
  const change = Object.fromEntries(Object.entries(kernel).map(([host, release]) => [host, { kernel: release }]));
  return practice
    .run(assembleSite(spec, clusterUid, buildAllFacts(spec, change), bundle))
    .map(({ severity, acceptable, problem: p }) => [severity, acceptable, p.host, p.params]);
};

describe('practice (simulation) mode', () => {
  it('accepts a simulated bundle on simulated hosts, and a real bundle on real hosts', () => {
    expect(found(real, {})).toEqual([]);
    expect(found(forPractice, { m1: practiceKernel, w1: practiceKernel })).toEqual([]);
  });

  it('does not mistake a real bundle with one dummy binary for a simulated bundle', () => {
    const [dummy] = forPractice.parts.filter(({ kind }) => kind === 'binary');
    const mixed = { ...real, parts: [...real.parts, ...(dummy === undefined ? [] : [dummy])] };
    expect(dummy).toBeDefined();
    expect(found(mixed, {})).toEqual([]);
    expect(found(mixed, { m1: practiceKernel })).toEqual([['blocker', false, 'm1', { bundle: 'real' }]]);
    expect(isPracticeBundle({ parts: [] })).toBe(false);
  });

  it('refuses a simulated bundle on real hosts, and a real bundle on simulated hosts', () => {
    expect(found(forPractice, { m1: practiceKernel })).toEqual([['blocker', false, 'w1', { bundle: 'practice' }]]);
    expect(found(real, { m1: practiceKernel })).toEqual([['blocker', false, 'm1', { bundle: 'real' }]]);
  });
});
