import { expect, test } from 'vitest';
import type { ClusterSummary } from '../../shared/contract/clusters.ts';
import { type Acceptance, type Draft, emptyDraft, emptyNode } from '../../shared/spec/draft/draft.ts';
import { settingsRevision } from '../../shared/spec/draft/settings-revision.ts';
import { parseSpec } from '../../shared/spec/parse.ts';
import type { OpenedBundle } from './cluster.ts';
import { specFrom } from './use-spec.ts';
import { wasChanged } from './was-changed.ts';

const [ours, other] = [`sha256:${'a'.repeat(64)}`, `sha256:${'b'.repeat(64)}`] as const;
const accepted: Acceptance = { check: 'system', code: 'check.firewall', host: 'm1', by: 'Li', reason: 'checked', manifest: ours };
const open = (digest: string): OpenedBundle => ({
  ...{ state: 'open', digest, distrusted: [], verified: { state: 'sound' } },
  manifest: { schema: 'barque-bundle/v1', kubernetes: '1.34.4', parts: [] },
});

const draft: Draft = {
  ...emptyDraft('demo'),
  // written by another program, and one for an earlier package
  accepted: [
    { manifest: ours, reason: 'checked', by: 'Li', host: 'm1', code: 'check.firewall', check: 'system' },
    { ...accepted, manifest: other },
  ],
  bundle: '/media/site.barque',
  kubernetes: '1.34.4',
  nodes: [{ ...emptyNode('n1'), name: 'm1', address: '10.0.0.11', roles: 'master' }],
  endpoint: { ...emptyDraft('demo').endpoint, address: '10.0.0.10' },
};

/** The cluster after a deployment with the draft's settings, whose request keeps the spec as text. */
function failed(): ClusterSummary {
  const made = specFrom(draft);
  const parsed = parseSpec('text' in made ? made.text : '');
  if (!('spec' in parsed)) throw new Error(JSON.stringify(parsed.problems));
  const ordered = { settings: settingsRevision(parsed.spec, [accepted]), manifest: ours };
  return {
    ...{ dir: '/demo', uid: 'u', name: 'demo', created: '2026-01-02T10:00:00Z', practice: false, stage: 'failed', stands: false },
    run: { id: 'r', startedAt: 0, outcome: 'failed', ordered },
  };
}

test('a run can be tried again as it was until the settings, the acceptances or the package are others', () => {
  const summary = failed();
  const changed = (change: Partial<Draft>, bundle = open(ours)) =>
    wasChanged({ draft: { ...draft, ...change }, bundle, summary });
  expect(changed({})).toBe(false);
  expect(changed({ endpoint: { ...draft.endpoint, address: '10.0.0.9' } })).toBe(true);
  expect(changed({ endpoint: { ...draft.endpoint, address: 'half' } })).toBe(true);
  expect(changed({}, open(other))).toBe(true);
  expect(changed({}, { state: 'opening' })).toBe(false);
  expect(changed({ accepted: [] })).toBe(true);
});
