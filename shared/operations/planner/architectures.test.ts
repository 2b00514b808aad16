import { expect, test } from 'vitest';
import { type Change, found, params, siteWith } from '../../../test/fixtures/findings.ts';
import { bundle as check } from '../../preflight/bundle.ts';
import { runChecks } from '../../preflight/run.ts';
import type { BundleManifest } from '../../model/bundle.ts';
import { planSite } from './plan.ts';

/** A bundle for both architectures, whose digests say which they are for. */
const both = (held: BundleManifest): BundleManifest => ({
  ...held,
  parts: (['amd64', 'arm64'] as const).flatMap((arch) =>
    held.parts
      .filter((part) => part.kind === 'binary' || part.kind === 'image')
      .map((part) => ({ ...part, arch, digest: `for-${arch}` })),
  ),
});
const facts = { m2: { arch: 'arm64' }, w1: { arch: 'arm64' } };
const only = (keep: (part: BundleManifest['parts'][number]) => boolean) => (held: BundleManifest) => ({
  ...held,
  parts: both(held).parts.filter(keep),
});

test.each<Change>([
  { facts, bundle: both },
  { facts: { m1: facts.m2 }, bundle: both, topology: 'stacked' },
  { facts: { ...facts, m1: facts.m2, m3: facts.m2 }, bundle: only(({ arch }) => arch === 'arm64') },
])('every host gets programs and images for its own architecture only: %j', (change) => {
  const site = siteWith(change);
  expect(runChecks(site)).toEqual([]);
  const { steps } = planSite(site);
  for (const node of site.nodes) {
    const sent = JSON.stringify(steps.filter(({ host }) => host === node.name)).match(/for-a..64/g);
    expect(new Set(sent)).toEqual(new Set([`for-${node.facts.arch}`]));
  }
});

test('a bundle that lacks an architecture, or one part for it, is refused', () => {
  expect(found(check, { facts })).toEqual(['blocker m2 check.arch', 'blocker w1 check.arch']);
  const bundle = only(({ name, arch }) => name !== 'runc' || arch !== 'arm64');
  expect(params(check, { facts, bundle })).toMatchObject([{ part: 'runc', arch: 'arm64' }]);
});

test('the registry on the masters is refused, since it would serve the wrong images to some nodes', () => {
  expect(found(check, { facts, bundle: both, spec: { registry: { kind: 'cluster', port: 5000 } } })).toEqual([
    'blocker - check.registry-arch',
  ]);
});
