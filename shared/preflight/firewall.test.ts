import { expect, test } from 'vitest';
import { found, siteWith } from '../../test/fixtures/findings.ts';
import { specOf } from '../../test/fixtures/site.ts';
import { emptyDraft } from '../spec/draft/draft.ts';
import { specOf as specOfDraft } from '../spec/draft/spec.ts';
import { firewall } from './firewall.ts';
import { applyFixes, fixesOf, autoFixesOf } from './fixes.ts';
import { runHostChecks } from './run.ts';

const facts = { m2: { firewalls: ['ufw'] } };

test('a running firewall is no finding, because the deployment opens it', () => {
  expect(found(firewall, { facts })).toEqual([]);
  const { spec, nodes } = siteWith({ facts });
  expect(autoFixesOf(spec, nodes)).toEqual([{ what: 'firewall', host: 'm2', found: 'ufw', to: 'manage' }]);
});

test('a firewall with `firewall: leave` is a warning, whose fix is `manage`', () => {
  const site = siteWith({ spec: { firewall: 'leave' }, facts });
  const findings = runHostChecks(site);
  expect(findings.map(({ severity, problem }) => [severity, problem.code, problem.host])).toEqual([
    ['warning', 'check.firewall', 'm2'],
  ]);
  expect(autoFixesOf(site.spec, site.nodes)).toEqual([]);
  const draft = { ...emptyDraft('prod'), firewall: 'leave' as const };
  const fixed = applyFixes(draft, fixesOf(findings, draft, new Map()));
  expect(fixed).toMatchObject({ firewall: 'manage' });
  expect('problems' in specOfDraft(fixed)).toBe(true);
});

test('with kube-proxy in IPVS mode, any firewall but firewalld is a blocker', () => {
  const { merge } = specOf();
  const spec = { merge: { ...merge, kubeadm: { ...merge.kubeadm, kubeProxy: { mode: 'ipvs' } } } };
  expect(found(firewall, { spec, facts })).toEqual(['blocker m2 check.firewall-ipvs']);
  expect(found(firewall, { spec, facts: { m2: { firewalls: ['firewalld'] } } })).toEqual([]);
});
