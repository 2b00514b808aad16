// A node that boots a cloud image as it was published. Only cloud-init changes it, so it has none of the awkward traits.
import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { dump } from 'js-yaml';
import { z } from 'zod';
import { password } from '../access.ts';
import { run } from '../command.ts';
import { files, type Lab } from '../settings.ts';
import { type LabNode, macAddress, networkOf } from '../topology.ts';
import { debianImage } from './debian-image.ts';

const supplied = process.env['BARQUE_LAB_CLOUD_IMAGE'];

/** The image that a contributor supplies, or else the lab's own. */
export const cloudImagePath = async (lab: Lab, signal?: AbortSignal): Promise<string> =>
  supplied === undefined ? debianImage(lab, signal) : resolve(process.env['INIT_CWD'] ?? '', supplied);

/** Sources: cloud-init's "NoCloud" data source. These spellings are the ones that its version 19, in Kylin V10, knows too. */
async function seedFiles(lab: Lab, node: LabNode): Promise<Record<string, string>> {
  const own = (path: string) => readFile(join(files.node(lab, node.name), 'upper', path), 'utf8');
  const hostKey = 'etc/ssh/ssh_host_ed25519_key';
  const userData = {
    disable_root: false,
    ssh_pwauth: true,
    ssh_keys: { ed25519_private: await own(hostKey), ed25519_public: await own(`${hostKey}.pub`) },
    users: [
      { name: 'root', ssh_authorized_keys: [(await own('root/.ssh/authorized_keys')).trim()] },
      { name: 'ops', shell: '/bin/bash', plain_text_passwd: password, lock_passwd: false, sudo: 'ALL=(ALL) ALL' },
    ],
  };
  const nics = node.addresses.map((address, nic) => ({
    type: 'physical',
    name: `eth${nic}`,
    mac_address: macAddress(address),
    subnets: [{ type: 'static', address: `${address}/24`, ...(nic === 0 && { gateway: `${networkOf(node)}.1` }) }],
  }));
  return {
    'meta-data': dump({ 'instance-id': node.name, 'local-hostname': node.name }),
    'user-data': `#cloud-config\n${dump(userData)}`,
    'network-config': dump({ version: 1, config: nics }),
  };
}

/** Writes a machine's disk, an overlay that leaves the image unchanged, and the disc that cloud-init reads. */
export async function createNode(lab: Lab, node: LabNode, image: string): Promise<void> {
  const file = (name: string): string => join(files.node(lab, node.name), name);
  const info = z.object({ format: z.string(), 'virtual-size': z.number() });
  const { format, 'virtual-size': bytes } = info.parse(JSON.parse(await run('qemu-img', ['info', '--output=json', image])));
  const size = String(Math.max(bytes, 60 * 2 ** 30));
  await run('qemu-img', ['create', '-q', '-f', 'qcow2', '-F', format, '-b', image, file('disk.img'), size]);
  const seed = Object.entries(await seedFiles(lab, node));
  await Promise.all(seed.map(([name, text]) => writeFile(file(name), text, { mode: 0o600 })));
  const disc = ['-quiet', '-output', file('seed.iso'), '-volid', 'cidata', '-joliet', '-rock'];
  await run('genisoimage', [...disc, ...seed.map(([name]) => file(name))]);
}
