import { expect, test } from 'vitest';
import { summarizeImport } from './summary.fixture.ts';

test('applies the options of matching patterns, and resolves a jump host in the same file', () => {
  const text = `
Include conf.d/*
Host jump
  HostName 203.0.113.9
  User j
Host k8s-master1 m1
  HostName 192.0.2.11
  Port 2222
Host w1
  HostName=192.0.2.21
  User "root"
Host * !jump
  User ops
  IdentityFile ~/.ssh/id_rsa
  ProxyJump jump
`;
  expect(summarizeImport(text)).toEqual([
    'ssh-config',
    'k8s-master1 master address=192.0.2.11 port=2222',
    'w1 worker address=192.0.2.21 as root',
    'login ops by key, sudo',
    'bastion 203.0.113.9 j by key',
    'left setting Include: unused',
    'left host m1: alias',
    'left setting ~/.ssh/id_rsa: key-file',
  ]);
});

test('reports a jump host without an address, and lists the hosts that bypass it', () => {
  expect(
    summarizeImport('Host m1\n  HostName 192.0.2.11\n  ProxyCommand ssh -W %h:%p ops@jump\nHost w1\n  HostName w1.example.com'),
  ).toEqual([
    'ssh-config',
    'm1 worker address=192.0.2.11',
    'w1 worker address=w1.example.com',
    'bastion jump ops by password',
    'left host w1: direct',
    'import.value 4 w1.example.com address',
    'import.value bastion jump address',
  ]);
});

test.each([
  ['Host 10.0.0.* !10.0.0.9\n  ProxyJump bastion\n  User root', ['left host 10.0.0.*: pattern']],
  ['Host web-?\n  ProxyCommand ssh -W %h:%p bastion', ['left host web-?: pattern']],
  ['Host * !bastion\n  ProxyJump bastion', []],
])('a jump host is not imported as a node, even if the hosts behind it are not listed: %j', (pattern, skippedLines) => {
  expect(summarizeImport(`Host bastion\n  HostName 1.2.3.4\n  User jump\n${pattern}`)).toEqual([
    'ssh-config',
    'bastion 1.2.3.4 jump by password',
    ...skippedLines,
  ]);
});

test('a Host pattern that only sets options is not reported as skipped, and the jump host of other hosts is not used', () => {
  const text = 'Host *.example.com\n  ProxyJump gate.example.com\nHost k8s-*\n  User ops\nHost k8s-m1\n  HostName 192.0.2.11';
  expect(summarizeImport(text)).toEqual([
    'ssh-config',
    'k8s-m1 worker address=192.0.2.11',
    'login ops by password, sudo',
    'left host *.example.com: pattern',
  ]);
});

test('a jump host of unlisted hosts is imported neither as a node nor as the bastion', () => {
  const text = 'Host gate\n  HostName 1.2.3.4\nHost *.corp\n  ProxyJump gate\nHost m1\n  HostName 192.0.2.11';
  expect(summarizeImport(text)).toEqual(['ssh-config', 'm1 worker address=192.0.2.11', 'left host *.corp: pattern']);
});

test.each([
  ['spaces around the equals sign', 'Host = w1\n  HostName = 192.0.2.21\n  Port =2222'],
  ['comments at the end of lines', 'Host w1 # the first "worker"\n  HostName "192.0.2.21" # rack 2\n  Port 2222\t#ssh'],
  ['quoted names', 'Host "w1" "!gate"\n  HostName 192.0.2.21\n  Port 2222'],
])('reads %s', (_, text) => {
  expect(summarizeImport(text)).toEqual(['ssh-config', 'w1 worker address=192.0.2.21 port=2222']);
});

test.each([
  ['"~/keys #2/id"', '~/keys #2/id'],
  ['~/id#2', '~/id#2'],
])('a # in quotes or inside a word does not start a comment: %s', (typed, path) => {
  expect(summarizeImport(`Host w1\n  HostName 192.0.2.21\n  User ops\n  IdentityFile ${typed}`)).toContain(
    `left setting ${path}: key-file`,
  );
});
