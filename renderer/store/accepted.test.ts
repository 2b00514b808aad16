import { expect, test } from 'vitest';
import { emptyDraft } from '../../shared/spec/draft/draft.ts';
import type { BundleManifest } from '../../shared/model/bundle.ts';
import { currentAcceptances } from './accepted.ts';
import type { OpenedBundle } from './cluster.ts';

test('accepting a preflight finding is valid only for the bundle that was selected at the time', () => {
  const [digestA, digestB] = [`sha256:${'a'.repeat(64)}`, `sha256:${'b'.repeat(64)}`] as const;
  const acceptance = { check: 'system', code: 'check.firewall', host: 'm1', by: 'Li', reason: 'checked', manifest: digestA };
  const withoutDigest = { check: 'system', code: 'check.firewall', host: 'm2', by: 'Li', reason: 'checked' };
  const draft = { ...emptyDraft('demo'), accepted: [acceptance, withoutDigest] };
  const manifest: BundleManifest = { schema: 'barque-bundle/v1', kubernetes: '1.34.4', parts: [] };
  const open = (digest: string): OpenedBundle => ({
    state: 'open',
    manifest,
    digest,
    signatureProblems: [],
    verified: { state: 'valid' },
  });
  expect(currentAcceptances({ draft, bundle: open(digestA) })).toEqual([acceptance]);
  expect(currentAcceptances({ draft, bundle: open(digestB) })).toEqual([]);
  expect(currentAcceptances({ draft, bundle: { state: 'none' } })).toEqual([]);
});
