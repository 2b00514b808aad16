import assert from 'node:assert/strict';
import { join } from 'node:path';
import { run } from '../command.ts';
import { onNode, signingKeys } from '../lab.ts';
import { type BarqueResult, describeExit, program, startBarque } from './barque.ts';
import { deploy, expectSuccess } from './deploy.ts';
import { checkHealthy, waitForHealthyStatus } from './health/status.ts';
import { modifyBundleCopy } from './changed-bundle.ts';
import type { Scenario, Stage } from './stage.ts';
import type { Cluster } from './verify-cluster.ts';
import { whileWriting } from './while-writing.ts';

/** Makes a host's packages look older than they are, so that Debian's own archive has updates for them on any day. */
const age = (...names: readonly string[]): string =>
  names.map((name) => `sed -i '/^Package: ${name}$/,/^$/s/^Version: .*/&~old/' /var/lib/dpkg/status`).join(' && ');

/** Adds the 32-bit package of an aged library, without content. Its update brings the 32-bit C library. */
const add32Bit = (name: string): string => String.raw`dpkg --add-architecture i386 && mkdir -p /root/stub/DEBIAN &&
  dpkg-query -W -f 'Package: ${name}\nVersion: $''{Version}\nArchitecture: i386\nMulti-Arch: same\nMaintainer: none\nDescription: none\n' ${name} >/root/stub/DEBIAN/control &&
  dpkg-deb --build /root/stub && dpkg --install /root/stub.deb`;

export const debianKeys = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** Probes the hosts and builds a bundle from their systems' archives, as the handbook says. @param keyrings by system */
export async function buildPatches(
  { lab, signal, directory }: Stage,
  { operator }: Cluster,
  keyrings: Readonly<Record<string, string>>,
): Promise<string> {
  const folder = await directory();
  const [hosts, bundle] = [join(folder, 'hosts.json'), join(folder, 'patches.barque')];
  const probe = ['probe', '-w', operator.workspace, '--secrets', operator.secrets, '--patches', '--to', hosts];
  const probed = await startBarque(lab, probe, { signal, withoutJson: true }).ended;
  assert.equal(probed.status, 0, describeExit(probed));
  const keys = Object.entries(keyrings).flatMap(([system, path]) => ['--repository-keys', `${system}=${path}`]);
  const options = ['--for', hosts, ...keys, '--key', (await signingKeys(lab, signal)).private];
  await run(process.execPath, [program, 'bundle', 'build', ...options, '--cache', join(lab.cache, 'downloads'), '-o', bundle], {
    signal,
  });
  return bundle;
}

const bootIds = ({ lab }: Stage, { nodes }: Cluster): Promise<string[]> =>
  Promise.all(nodes.map(({ name }) => onNode(lab, name, 'systemctl show -p UserspaceTimestampMonotonic; stat -c %Y /proc/1')));

export const summarize = ({ notes }: BarqueResult): string =>
  notes.flatMap((note) => /^.* packages?, .*/.exec(note) ?? []).join('; ');

export const patch: Scenario = {
  name: 'patch',
  shows:
    'OS packages are updated from Debian’s archive while a client writes; only one host reboots; a host whose sshd would not start stops the run',
  minutes: 45,
  expectedSeconds: 200,
  run: async (stage) => {
    const { lab, step, check, say } = stage;
    const cluster = await deploy(stage, { masters: 3, workers: 1 });
    const { operator, nodes } = cluster;
    for (const { name } of nodes) await onNode(lab, name, `${age('sudo', 'sed')} && echo '# ours' >>/etc/sudoers`);
    await onNode(lab, 'm2', age('dbus'));
    await onNode(lab, 'm3', `${age('libattr1')} && ${add32Bit('libattr1')}`);
    await onNode(lab, 'w1', 'echo sed hold | dpkg --set-selections');
    const bundle = await step('probe the hosts and build the bundle', () =>
      buildPatches(stage, cluster, { debian12: debianKeys }),
    );
    const apply = (path: string, ...flags: readonly string[]) => operator.operate(['patch', '-b', path, ...flags]).ended;
    await check('a bundle for another system is refused', async () => {
      const other = await modifyBundleCopy(stage, operator.bundle, async (parts, blobs) => [
        ...parts,
        {
          kind: 'os-package',
          os: 'rocky9',
          name: 'sudo',
          version: '9-1',
          arch: 'amd64',
          file: 'sudo.rpm',
          ...(await blobs.store(Buffer.of(1))),
        },
      ]);
      assert.deepEqual([...new Set((await apply(other)).problems.map(({ code }) => code))], ['patch.other-system']);
    });
    const listManual = () => onNode(lab, 'm2', 'apt-mark showmanual');
    const manual = await listManual();
    const booted = await bootIds(stage, cluster);
    await step('a host whose sshd would not start is not rebooted', async () => {
      await onNode(lab, 'm2', 'echo Mistyped yes >/etc/ssh/sshd_config.d/00-mistake.conf');
      const ended = await apply(bundle, '--node', 'm2');
      assert.match(
        ended.problems.flatMap(({ evidence = [] }) => evidence).join('\n'),
        /Bad configuration option/,
        describeExit(ended),
      );
      await onNode(lab, 'm2', 'rm /etc/ssh/sshd_config.d/00-mistake.conf');
    });
    const ended = await whileWriting(stage, cluster, 'barque patch', () => expectSuccess(apply(bundle)));
    say(`        ${summarize(ended)}`);
    await check('only that host has rebooted, only the held package is old, and edited files are kept', async () => {
      const now = await bootIds(stage, cluster);
      assert.deepEqual(
        nodes.filter((_, at) => now[at] !== booted[at]).map(({ name }) => name),
        ['m2'],
      );
      for (const { name } of nodes) {
        const old = await onNode(
          lab,
          name,
          String.raw`dpkg-query -W | sed -n 's/\t.*~old$//p'; dpkg --audit; tail -n 1 /etc/sudoers`,
        );
        assert.equal(old, `${name === 'w1' ? 'sed\n' : ''}# ours\n`, name);
      }
      assert.equal(await onNode(lab, 'm3', "dpkg-query -W -f '${db:Status-Status}' libc6:i386"), 'installed');
      assert.equal(await listManual(), manual, 'apt would remove other packages than before');
      assert.ok(ended.warnings.some(({ problem }) => problem.code === 'patch.held' && problem.host === 'w1'));
    });
    await checkHealthy(stage, cluster, 'the cluster is healthy', 120);
  },
};

export const patchVm: Scenario = {
  name: 'patch-vm',
  shows: 'a virtual machine gets Debian’s security updates, and boots the new kernel',
  minutes: 90,
  expectedSeconds: 1800,
  run: async (stage) => {
    const { lab, step, check, say } = stage;
    const cluster = await deploy(stage, { masters: 1, workers: 2, images: { w2: 'vm-unpatched' }, as: 'root' });
    const kernel = async () => (await onNode(lab, 'w2', 'uname -r')).trim();
    const before = await kernel();
    const bundle = await step('probe the hosts and build the bundle', () =>
      buildPatches(stage, cluster, { debian12: debianKeys, debian13: debianKeys }),
    );
    const apply = () => cluster.operator.operate(['patch', '-b', bundle, '--node', 'w2']).ended;
    await check('with a full /boot it is refused, and nothing is installed or rebooted', async () => {
      const state = () => onNode(lab, 'w2', 'cat /proc/sys/kernel/random/boot_id; dpkg-query -W');
      const untouched = await state();
      const mount = 'cp -a /boot /root/boot && mount -t tmpfs -o size=$(($(du -sk /boot | cut -f1) + 1024))k boot /boot';
      await onNode(lab, 'w2', `${mount} && cp -a /root/boot/. /boot`);
      const refused = await apply();
      await onNode(lab, 'w2', 'umount /boot && rm -r /root/boot');
      assert.deepEqual(
        refused.problems.map(({ code }) => code),
        ['kernel.boot-full'],
        describeExit(refused),
      );
      assert.equal(await state(), untouched);
    });
    const ended = await step('barque patch', () => expectSuccess(apply()));
    await check('it runs the new kernel, and still has the old one', async () => {
      const after = await kernel();
      say(`        ${summarize(ended)}; kernel ${before} to ${after}`);
      assert.notEqual(after, before, 'does Debian have a newer kernel than that of its last point release?');
      assert.equal(await onNode(lab, 'w2', `dpkg --audit; ls /boot/vmlinuz-${before}`), `/boot/vmlinuz-${before}\n`);
    });
    await check('the cluster is healthy, and every host would come back from a reboot', async () => {
      const { reboots } = await waitForHealthyStatus(stage, cluster.operator, 300);
      assert.deepEqual(
        reboots.map(({ comesBack }) => comesBack),
        ['yes', 'yes', 'yes'],
      );
    });
  },
};
