import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { describeFiles, describeObjects, dumpFilesCommand } from './cluster-description.ts';

/** Describes a directory with a new certificate, its key, a kubeconfig with both, and a link. */
function describeNewFiles(san: string, time: string): string[] {
  const cwd = mkdtempSync(join(tmpdir(), 'barque-description-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout a.key -out a.crt -days 365 -subj /O=nodes/CN=m1`;
  execFileSync('openssl', [...request.split(' '), '-addext', `subjectAltName=DNS:m1,IP:${san}`], { cwd, stdio: 'ignore' });
  const embed = (name: string) => readFileSync(join(cwd, name), 'base64');
  const user = `{ client-certificate-data: ${embed('a.crt')}, client-key-data: ${embed('a.key')} }`;
  writeFileSync(join(cwd, 'admin.conf'), `kind: Config\nusers:\n- name: admin\n  user: ${user}\n`, { mode: 0o600 });
  symlinkSync(`kubelet-client-${time}.pem`, join(cwd, 'current.pem'));
  return describeFiles(execFileSync('sh', ['-c', dumpFilesCommand('.')], { cwd, encoding: 'utf8' }));
}

test('the description of a cluster’s files ignores key values and timestamps, but changes with a certificate’s SAN', () => {
  const lines = describeNewFiles('10.0.0.1', '2026-01-02-03-04-05');
  expect(describeNewFiles('10.0.0.1', '2026-01-03-00-00-00')).toEqual(lines);
  expect(lines).toContain('./a.crt #1 subject: CN=m1, O=nodes');
  expect(lines).toContain('./admin.conf.users[admin].user.client-key-data #1 PRIVATE KEY: ec prime256v1');
  expect(lines).toContainEqual(expect.stringMatching(/^\.\/admin\.conf f 600 /));
  expect(describeNewFiles('10.0.0.2', '2026-01-02-03-04-05').filter((line) => !lines.includes(line))).toEqual([
    './a.crt #1 SAN: IP Address:10.0.0.2',
    './admin.conf.users[admin].user.client-certificate-data #1 SAN: IP Address:10.0.0.2',
  ]);
});

test('objects are described without their server-set metadata, generated pods, the bootstrap token and secret values', () => {
  const items = [
    {
      kind: 'Node',
      metadata: { name: 'm1', resourceVersion: '7', labels: { role: '' } },
      spec: { podCIDR: '10.244.2.0/24', taints: [{ key: 'a', effect: 'NoSchedule' }] },
      status: { phase: 'Running' },
    },
    {
      kind: 'ConfigMap',
      metadata: { name: 'c', namespace: 'n' },
      data: { config: 'a: 1\nb: 2\n', 'jws-kubeconfig-abcdef': 'x' },
    },
    { kind: 'Pod', metadata: { name: 'coredns-x', generateName: 'coredns-' } },
    { kind: 'Secret', type: 'bootstrap.kubernetes.io/token', metadata: { name: 'bootstrap-token-abcdef' } },
    { kind: 'Secret', metadata: { name: 's' }, data: { password: 'c2VjcmV0' } },
  ];
  expect(describeObjects(JSON.stringify({ items })).filter((line) => !/\.(kind|name|namespace) = /.test(line))).toEqual([
    'Node/m1 .metadata.labels.role = ',
    'Node/m1 .spec.podCIDR = POD-SUBNET',
    'Node/m1 .spec.taints[] = {"key":"a","effect":"NoSchedule"}',
    'ConfigMap/n/c .data.config.a = 1',
    'ConfigMap/n/c .data.config.b = 2',
    'Secret/s .data[] = "password"',
  ]);
});
