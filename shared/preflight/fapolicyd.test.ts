import { expect, test } from 'vitest';
import { runCheckSummary, buildTestSite } from '../../test/fixtures/findings.ts';
import { fapolicyd } from './fapolicyd.ts';

const running = '/run/fapolicyd.pid';

test('fapolicyd without rules for the cluster is a blocker, with the commands that add them', () => {
  const site = buildTestSite({ spec: { storage: { containerd: '/data/containerd' } }, facts: { m1: { present: [running] } } });
  const [finding] = fapolicyd.run(site);
  expect(finding?.problem).toMatchObject({ code: 'check.fapolicyd', host: 'm1' });
  expect(finding && fapolicyd.remedy?.(finding.problem)[0]).toBe(
    "printf 'allow perm=any all : dir=%s/\\n' /opt/barque /opt/cni/bin /run/barque /var/lib/barque /data/containerd /var/lib/kubelet >/etc/fapolicyd/rules.d/80-barque.rules",
  );
  const present = [running, '/etc/fapolicyd/rules.d/80-barque.rules'];
  expect(runCheckSummary(fapolicyd, { facts: { m1: { present }, m2: { present: present.slice(1) } } })).toEqual([]);
});
