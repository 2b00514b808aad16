import { expect, test } from 'vitest';
import type { PlannedStep } from '../../../shared/contract/plans.ts';
import { groupSimilarHosts, sortedHostNames } from './host-groups.ts';

const step = (host: string, title: string, what: string, line: string): PlannedStep => ({
  id: `${title}/${host}`,
  phase: 'workers',
  title,
  host,
  risk: 'reversible',
  satisfied: false,
  changes: [{ what, kind: 'file', differences: [line] }],
});

test('groups hosts with the same steps and files, ignoring file contents', () => {
  const plan = [
    step('m1', 'init', 'file /etc/kubernetes/admin.conf', '+a'),
    step('w1', 'join', 'file /etc/hosts', '+w1'),
    step('w2', 'join', 'file /etc/hosts', '+w2'),
    step('w3', 'join', 'file /etc/fstab', '+w3'),
  ];
  const groups = groupSimilarHosts(plan);
  expect(groups.map((hosts) => hosts.map(([{ host }]) => host))).toEqual([['m1'], ['w1', 'w2'], ['w3']]);
  expect(groups[1]?.[1]).toEqual([plan[2]]);
});

test('sorts the host names of a group numerically', () => {
  const [group = []] = groupSimilarHosts(['m3', 'm10', 'm1'].map((host) => step(host, 'join', 'file /etc/hosts', '')));
  expect(sortedHostNames(group)).toEqual(['m1', 'm3', 'm10']);
});

test('lists the hosts that join before those that are only updated', () => {
  const plan = [step('m1', 'follow', 'file /etc/hosts', ''), step('w2', 'join', 'file /etc/kubernetes/kubelet.conf', '')];
  expect(groupSimilarHosts(plan).map(sortedHostNames)).toEqual([['w2'], ['m1']]);
});
