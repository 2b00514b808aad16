import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { classicSpecText, parseClassicSite } from '../../../../shared/reports/classic/site.fixture.ts';
import { writeClassic } from './classic.ts';

/** A user name that a shell would execute if it were not quoted. The schema allows it. */
const login = "o'ps$(reboot)`reboot`;reboot";
const { spec } = parseClassicSite(classicSpecText.replace('user: ops', `user: ${JSON.stringify(login)}`));
let folder: string;
let written: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'barque-classic-'));
  written = await writeClassic(spec, join(folder, 'classic'), new Date());
});
afterAll(() => rmSync(folder, { recursive: true }));

test('writes a master’s etcd certificates as .pem files, with keys readable only by the owner', () => {
  const pki = join(written, 'hosts/master02/etc/kubernetes/pki');
  const ca = new X509Certificate(readFileSync(join(pki, 'etcd/ca.pem')));
  for (const name of ['server', 'peer', 'client'])
    expect(new X509Certificate(readFileSync(join(pki, `etcd/${name}.pem`))).verify(ca.publicKey)).toBe(true);
  const modeOf = (path: string) => (statSync(join(pki, path)).mode & 0o777).toString(8);
  const keys = ['ca.key', 'sa.key', ...['ca', 'server', 'peer', 'client'].map((name) => `etcd/${name}-key.pem`)];
  expect(keys.map(modeOf)).toEqual(keys.map(() => '600'));
  expect(modeOf('etcd')).toBe('700');
});

test('the export gives all masters the same CA', () => {
  const caOf = (master: string) => readFileSync(join(written, `hosts/${master}/etc/kubernetes/pki/ca.key`), 'utf8');
  expect(caOf('master03')).toBe(caOf('master01'));
});

test('refuses a directory that is not empty', async () => {
  await expect(writeClassic(spec, written, new Date())).rejects.toThrow('export.not-empty');
});

test('writes a valid shell script that passes the user name to ssh unchanged', () => {
  const [script, binDirectory] = [join(written, 'procedure.sh'), join(folder, 'bin')];
  execFileSync('sh', ['-n', script]);
  mkdirSync(binDirectory);
  writeFileSync(join(binDirectory, 'ssh'), '#!/bin/sh\ncat >/dev/null\nprintf "%s\\n" "$4"\n', { mode: 0o755 });
  const env = { PATH: `${binDirectory}:${process.env['PATH'] ?? ''}` };
  const out = execFileSync(script, ['1', '2'], { env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  expect(new Set(out.trim().split('\n'))).toEqual(new Set([login]));
});
