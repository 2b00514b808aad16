import { chmod, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { practise } from '../simulator/practise.fixture.ts';
import { handOver } from './hand-over.ts';
import { Operator } from './prepared.fixture.ts';

let operator: Operator;
afterEach(() => operator.close());

it('leaves an exported file alone if it is the same, and writes it again if its content or its mode differs', async () => {
  operator = new Operator(await practise(1, 0, 1000, 'memory'));
  const { deployment } = await operator.prepare();
  await handOver(deployment);
  const exported = (path: string) => join(deployment.workspace.exports, path);
  const same = exported('certificates/pki.kubernetes-ca.crt');
  const edited = exported('certificates/pki.front-proxy-ca.crt');
  const opened = exported('hosts/master-1/etc/barque/kubeadm.yaml');
  const [{ ino }, content] = [await stat(same), await readFile(edited)];
  await writeFile(edited, Buffer.alloc(content.length, 'x'));
  await chmod(opened, 0o644);

  await handOver(deployment);
  // a file is written under another name and then renamed, so it would have another inode
  expect((await stat(same)).ino).toBe(ino);
  expect(await readFile(edited)).toEqual(content);
  expect((await stat(opened)).mode & 0o777).toBe(0o600);
});
