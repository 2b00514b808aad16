import { expect, test } from 'vitest';
import { summarizeImport } from './summary.fixture.ts';

test('reads hosts by their short names, and skips loopback entries', () => {
  const text = `127.0.0.1   localhost localhost.localdomain localhost4
::1         localhost ip6-localhost
192.0.2.11  k8s-master1.example.com k8s-master1 # the first
192.0.2.21  w1
fd00::2     w2
`;
  expect(summarizeImport(text)).toEqual([
    'hosts-file',
    'k8s-master1 master address=192.0.2.11',
    'w1 worker address=192.0.2.21',
    'left host localhost (127.0.0.1): loopback',
    'left host localhost (::1): loopback',
    'left host k8s-master1.example.com: alias',
    'left host w2 (fd00::2): ipv6',
  ]);
});

test('treats a list with roles as a table', () => {
  expect(summarizeImport('192.0.2.11 m1 master\n192.0.2.21 w1 worker')).toEqual([
    'table',
    'm1 master address=192.0.2.11',
    'w1 worker address=192.0.2.21',
  ]);
});

test('a host’s short name may come before its fully qualified name', () => {
  expect(summarizeImport('192.0.2.11 k8s-master1 k8s-master1.example.com\n192.0.2.21 w1')).toEqual([
    'hosts-file',
    'k8s-master1 master address=192.0.2.11',
    'w1 worker address=192.0.2.21',
    'left host k8s-master1.example.com: alias',
  ]);
});
