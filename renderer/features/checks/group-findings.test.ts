import { expect, test } from 'vitest';
import { blocker, type Finding, warning } from '../../../shared/preflight/check.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { groupIdenticalFindings, groupFindings, mergeFindingProblems } from './group-findings.ts';

const firewall = (host: string): Finding => ({
  check: 'system',
  ...blocker(problem('check.firewall', { services: ['ufw'] }, { host })),
});
const selinux = (host: string): Finding => ({
  check: 'system',
  ...warning(problem('check.selinux', { mode: 'enforcing' }, { host })),
});
const quorum: Finding = { check: 'quorum', ...warning(problem('check.quorum', { members: 2, survives: 0 })) };
const all = [selinux('w1'), firewall('w1'), firewall('m1'), quorum];
const accepted = [{ check: 'system', code: 'check.firewall', host: 'm1', by: 'Li', reason: 'checked' }];
const summariseGroups = (...args: Parameters<typeof groupFindings>) =>
  groupFindings(...args).map(({ name, cards }) => [
    name,
    cards.map((card) => [card[0].problem.code, ...card.flatMap(({ problem: { host } }) => host ?? [])].join(' ')),
  ]);

test('groups preflight findings by severity: blockers, warnings, then accepted findings', () => {
  expect(summariseGroups(all, 'severity', accepted, ['m1', 'w1'])).toEqual([
    ['blocker', ['check.firewall w1']],
    ['warning', ['check.selinux w1', 'check.quorum']],
    ['accepted', ['check.firewall m1']],
  ]);
});

test('groups preflight findings by host in node order, with cluster-wide findings first and each group sorted by severity', () => {
  expect(summariseGroups(all, 'host', accepted, ['m1', 'w1'])).toEqual([
    ['', ['check.quorum']],
    ['m1', ['check.firewall m1']],
    ['w1', ['check.firewall w1', 'check.selinux w1']],
  ]);
});

test('groups preflight findings by check, with no empty groups and no finding dropped', () => {
  expect(summariseGroups(all, 'check', [], []).map(([name]) => name)).toEqual(['system', 'quorum']);
  expect(groupFindings([], 'check', [], ['m1'])).toEqual([]);
});

test('a finding shared by several hosts is shown as one card, except when grouped by host', () => {
  const both = [firewall('m1'), selinux('m1'), firewall('w1')];
  expect(summariseGroups(both, 'severity', [], ['m1', 'w1'])).toEqual([
    ['blocker', ['check.firewall m1 w1']],
    ['warning', ['check.selinux m1']],
  ]);
  expect(summariseGroups(both, 'host', [], ['m1', 'w1'])).toEqual([
    ['m1', ['check.firewall m1', 'check.selinux m1']],
    ['w1', ['check.firewall w1']],
  ]);
});

test('findings get separate cards if their texts differ or only some of them were accepted', () => {
  const other: Finding = { check: 'system', ...blocker(problem('check.firewall', { services: ['firewalld'] }, { host: 'w2' })) };
  expect(groupIdenticalFindings([firewall('m1'), firewall('w1'), other], accepted)).toHaveLength(3);
  const siteWide: Finding = { check: 'system', ...blocker(problem('check.firewall', { services: ['ufw'] })) };
  expect(groupIdenticalFindings([firewall('m1'), siteWide], [])).toHaveLength(2);
});

test('identical host output is shown once, and differing output is prefixed with the host name', () => {
  const withOutput = (host: string, line: string): Finding => {
    const finding = firewall(host);
    return { ...finding, problem: { ...finding.problem, evidence: [line] } };
  };
  expect(mergeFindingProblems([withOutput('m1', 'active'), withOutput('w1', 'active')]).evidence).toEqual(['active']);
  expect(mergeFindingProblems([withOutput('m1', 'active'), withOutput('w1', 'masked')]).evidence).toEqual([
    'm1: active',
    'w1: masked',
  ]);
});
