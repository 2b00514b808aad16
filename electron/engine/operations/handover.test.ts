import { chmod, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { startPractice } from '../simulator/practice.fixture.ts';
import { writeHandoverFiles } from './handover.ts';
import { Operator } from './prepared.fixture.ts';

let operator: Operator;
afterEach(() => operator.close());

it('rewrites an exported file only if its content or mode differs', async () => {
  operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
  const { deployment } = await operator.prepare();
  await writeHandoverFiles(deployment);
  const exported = (path: string) => join(deployment.workspace.exports, path);
  const unchanged = exported('certificates/pki.kubernetes-ca.crt');
  const edited = exported('certificates/pki.front-proxy-ca.crt');
  const worldReadable = exported('hosts/master-1/etc/barque/kubeadm.yaml');
  const [{ ino }, content] = [await stat(unchanged), await readFile(edited)];
  await writeFile(edited, Buffer.alloc(content.length, 'x'));
  await chmod(worldReadable, 0o644);

  await writeHandoverFiles(deployment);
  // files are written by atomic rename, so a rewrite would change the inode
  expect((await stat(unchanged)).ino).toBe(ino);
  expect(await readFile(edited)).toEqual(content);
  expect((await stat(worldReadable)).mode & 0o777).toBe(0o600);
});
