import { randomBytes } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from './command.ts';
import { files, type Lab } from './settings.ts';
import type { LabNode } from './topology.ts';

/** Writes a node's own files into its overlay: host name, host keys, machine ID and root's authorized key. */
export async function writeIdentity(lab: Lab, node: LabNode, publicKey: string): Promise<void> {
  const upper = join(files.node(lab, node.name), 'upper');
  await mkdir(join(upper, 'etc/ssh'), { recursive: true });
  await mkdir(join(upper, 'root/.ssh'), { recursive: true, mode: 0o700 });
  await writeFile(join(upper, 'root/.ssh/authorized_keys'), publicKey, { mode: 0o600 });
  await writeFile(join(upper, 'etc/hostname'), `${node.name}\n`);
  await writeFile(join(upper, 'etc/hosts'), `127.0.0.1 localhost\n127.0.1.1 ${node.name}\n`);
  await writeFile(join(upper, 'etc/machine-id'), `${randomBytes(16).toString('hex')}\n`, { mode: 0o444 });
  for (const type of ['ed25519', 'ecdsa'])
    await run('ssh-keygen', ['-q', '-t', type, '-N', '', '-C', node.name, '-f', join(upper, `etc/ssh/ssh_host_${type}_key`)]);
}

/** The lines of known_hosts for a node. */
export async function hostKeyLines(lab: Lab, node: LabNode): Promise<string> {
  const key = await readFile(join(files.node(lab, node.name), 'upper/etc/ssh/ssh_host_ed25519_key.pub'), 'utf8');
  return `${node.addresses.join(',')} ${key}`;
}
