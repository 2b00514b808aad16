// A Debian disk image of the kind that distributions publish for clouds: it has its own boot loader, and cloud-init.
import { mkdir, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { madeOnce, recipeKey } from '../cache.ts';
import { run } from '../command.ts';
import { nodeTree } from '../rootfs.ts';
import type { Lab } from '../settings.ts';
import { emulationOptions } from '../vm.ts';

const rootMiB = 3072;
const kernelOptions = `console=ttyS0 ${emulationOptions}`;
const grubModules = 'usr/lib/grub/i386-pc';

/** The first menu is written here, because update-grub needs the real disk. A new kernel's package replaces it. */
async function configureBoot(root: string): Promise<void> {
  const version = (await readdir(join(root, 'lib/modules')))[0] ?? '';
  await mkdir(join(root, 'boot/grub'), { recursive: true });
  await run('cp', ['-a', join(root, grubModules), join(root, 'boot/grub')]);
  const entry = `linux /boot/vmlinuz-${version} root=/dev/vda1 ro ${kernelOptions}\ninitrd /boot/initrd.img-${version}`;
  await writeFile(join(root, 'boot/grub/grub.cfg'), `set timeout=0\nmenuentry Debian {\n${entry}\n}\n`);
  await writeFile(join(root, 'etc/default/grub'), `GRUB_TIMEOUT=0\nGRUB_CMDLINE_LINUX="${kernelOptions}"\n`);
  await writeFile(join(root, 'etc/fstab'), '/dev/vda1 / ext4 defaults 0 1\n');
  await writeFile(join(root, 'etc/machine-id'), '');
  const image = ['--format=i386-pc', '--prefix=(hd0,msdos1)/boot/grub', '--output=/boot/grub/core.img'];
  await run('chroot', [root, 'grub-mkimage', ...image, 'biosdisk', 'part_msdos', 'ext2']);
}

async function writeDisk(path: string, root: string): Promise<void> {
  await writeFile(path, '');
  await truncate(path, (rootMiB + 1) * 2 ** 20);
  await run('sfdisk', ['--quiet', path], { input: 'label: dos\nstart=1MiB, type=linux, bootable\n' });
  const write = (file: string, ...where: string[]) =>
    run('dd', [`if=${join(root, file)}`, `of=${path}`, 'conv=notrunc', ...where]);
  // the boot sector's code ends before the partition table, and loads the sectors that follow it
  await write(`${grubModules}/boot.img`, 'bs=440', 'count=1');
  await write('boot/grub/core.img', 'bs=512', 'seek=1');
  await run('mke2fs', ['-q', '-F', '-t', 'ext4', '-E', `nodiscard,offset=${2 ** 20}`, '-d', root, path, `${rootMiB}M`]);
}

/** Builds the image, unless it is cached. Returns its path. */
export async function debianImage(lab: Lab, signal?: AbortSignal): Promise<string> {
  const tree = await nodeTree(lab, 'vm-cloud', signal);
  const name = 'debian-13-lab.raw';
  const build = async (work: string): Promise<void> => {
    const root = join(work, 'root');
    await run('cp', ['-a', tree, root], { signal });
    await configureBoot(root);
    await writeDisk(join(work, name), root);
    await rm(root, { recursive: true });
  };
  const key = recipeKey(tree, kernelOptions, await readFile(import.meta.filename));
  return join(await madeOnce(join(lab.cache, 'rootfs', `cloud-image-${key}`), build, signal), name);
}
