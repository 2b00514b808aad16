import { expect, test } from 'vitest';
import { buildTestSpec as fixture } from '../../../test/fixtures/site.ts';
import type { ClusterSpec } from '../cluster-spec.ts';
import { importText } from '../import/nodes.ts';
import { applyImportedSettings } from '../import/with-settings.ts';
import { specToDraft } from './from-spec.ts';
import type { Draft } from './draft.ts';
import { newDraft, withoutImpossibleRenewal } from './new-draft.ts';
import { draftToSpec } from './to-spec.ts';

const existing = specToDraft(fixture());
const { nodes, endpoint } = existing;
const filled: Draft = { ...newDraft('prod'), nodes, endpoint, kubernetes: '1.34.4' };

function specFrom(draft: Draft): ClusterSpec {
  const result = draftToSpec(draft);
  return 'spec' in result ? result.spec : expect.unreachable(JSON.stringify(result.problems));
}

test('a new cluster has scheduled backups and automatic renewal', () => {
  expect(specFrom(withoutImpossibleRenewal(filled))).toMatchObject({
    backup: { interval: '6h', retention: 14 },
    certificates: { autoRenew: true },
  });
});

test('the draft of an existing spec does not gain backups or automatic renewal', () => {
  const { backup, certificates } = specFrom(existing);
  expect([backup, certificates.autoRenew]).toEqual([undefined, undefined]);
});

test.each<[string, Partial<Draft>]>([
  ['Kubernetes 1.30', { kubernetes: '1.30.14' }],
  ['strict hardening', { more: 'hardening: strict' }],
  ['certificates for a week', { certificates: { algorithm: '', authorities: '', leaves: '7' } }],
])('with %s a new spec is valid, with backups and without automatic certificate renewal', (_, choice) => {
  const { backup, certificates } = specFrom(withoutImpossibleRenewal({ ...filled, ...choice }));
  expect([backup?.interval, certificates.autoRenew]).toEqual(['6h', undefined]);
});

test.each([
  ['kubernetes: { autoRenewCerts: false }', undefined],
  ['kubernetes: { version: v1.30.14 }', undefined],
  ['kubernetes: { version: v1.34.4 }', true],
])('an imported file with `%s` leaves automatic renewal %s', (line, autoRenew) => {
  const { settings } = importText(`apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
spec:
  hosts: [{ name: m1, address: 10.0.0.11 }]
  roleGroups: { control-plane: [m1] }
  ${line}
`);
  expect(specFrom(applyImportedSettings(filled, settings)).certificates.autoRenew).toBe(autoRenew);
});
