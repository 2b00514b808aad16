import { expect, test } from 'vitest';
import { type SiteOverrides, runCheckSummary, runCheckParams, buildTestSite } from '../../../test/fixtures/findings.ts';
import { bundle as check } from '../../preflight/bundle.ts';
import { runChecks } from '../../preflight/run.ts';
import type { BundleManifest } from '../../model/bundle.ts';
import { planSite } from './plan.ts';

/** A bundle for both architectures, with the architecture in each digest. */
const withBothArchitectures = (manifest: BundleManifest): BundleManifest => ({
  ...manifest,
  parts: (['amd64', 'arm64'] as const).flatMap((arch) =>
    manifest.parts
      .filter((part) => part.kind === 'binary' || part.kind === 'image')
      .map((part) => ({ ...part, arch, digest: `for-${arch}` })),
  ),
});
const facts = { m2: { arch: 'arm64' }, w1: { arch: 'arm64' } };
const filterParts = (keep: (part: BundleManifest['parts'][number]) => boolean) => (manifest: BundleManifest) => ({
  ...manifest,
  parts: withBothArchitectures(manifest).parts.filter(keep),
});

test.each<SiteOverrides>([
  { facts, bundle: withBothArchitectures },
  { facts: { m1: facts.m2 }, bundle: withBothArchitectures, topology: 'stacked' },
  { facts: { ...facts, m1: facts.m2, m3: facts.m2 }, bundle: filterParts(({ arch }) => arch === 'arm64') },
])('every host receives binaries and images for its own architecture only: %j', (change) => {
  const site = buildTestSite(change);
  expect(runChecks(site)).toEqual([]);
  const { steps } = planSite(site);
  for (const node of site.nodes) {
    const digests = JSON.stringify(steps.filter(({ host }) => host === node.name)).match(/for-a..64/g);
    expect(new Set(digests)).toEqual(new Set([`for-${node.facts.arch}`]));
  }
});

test('preflight rejects a bundle that is missing an architecture, or one part for it', () => {
  expect(runCheckSummary(check, { facts })).toEqual(['blocker m2 check.arch', 'blocker w1 check.arch']);
  const bundle = filterParts(({ name, arch }) => name !== 'runc' || arch !== 'arm64');
  expect(runCheckParams(check, { facts, bundle })).toMatchObject([{ part: 'runc', arch: 'arm64' }]);
});

test('preflight rejects the built-in registry with mixed architectures, since it would serve the wrong images', () => {
  expect(
    runCheckSummary(check, { facts, bundle: withBothArchitectures, spec: { registry: { kind: 'cluster', port: 5000 } } }),
  ).toEqual(['blocker - check.registry-arch']);
});
