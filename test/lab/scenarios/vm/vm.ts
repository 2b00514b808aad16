import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { run } from '../../command.ts';
import { argvInLab, onNode, password, up, vipAddress } from '../../lab.ts';
import { behindProxy } from '../bundle/proxy.ts';
import { deploy } from '../deploy.ts';
import { getObjects, isReady, type Kubectl, kubectlOutside } from '../kubectl.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { readmeCommands } from './readme-commands.ts';
import { type Answers, type Terminal, runInTerminal } from './terminal.ts';

const repository = join(import.meta.dirname, '../../../..');
/** The file for the terminal's output. */
const transcript = join(repository, 'coverage/lab-readme.txt');

/** The user enters the host, the login and the VIP, and accepts all other defaults. */
const answers: Answers = [
  [/^> $/, '10.77.0.11 m1 master,worker', ''],
  [/^SSH user.*: $/, 'ops'],
  [/^Virtual IP.*: $/, vipAddress(1)],
  [/\[y\/N\] $/, 'y'],
  [/passphrase.*: $|^confirm the passphrase: $/, 'the passphrase of the lab'],
  [/^secret ".*: $/, password],
  [/^(Cluster name|Kubernetes version|Log in with|Spec file name).*\]: $/, ''],
];

/** Runs the README's deployment guide as a user does, on a real kernel and without lab settings. */
export const readme: Scenario = {
  name: 'readme',
  shows: `the README's commands, word for word on a terminal: ${defaultVersion} on a virtual machine with Debian 13, cgroup v2 and AppArmor; rebooted; verified`,
  minutes: 90,
  run: async (stage) => {
    const { lab, step, check, say, signal } = stage;
    const commands = readmeCommands(await readFile(join(repository, 'README.md'), 'utf8'));
    await mkdir(join(transcript, '..'), { recursive: true });
    await writeFile(transcript, '');
    const bin = await step('Barque is packed and installed with npm', () => installCheckout(stage));
    const [office, site] = [await createUserTerminal(stage, bin), await createUserTerminal(stage, bin)];
    const type = async (lines: readonly string[], terminal: Terminal): Promise<void> => {
      for (const line of lines) {
        // the machine's clock is slow, and preflight compares it with the operator's
        if (/ (plan|apply|verify) /.test(line)) await onNode(lab, 'm1', `date -s @${Math.round(Date.now() / 1000)}`, { signal });
        terminal.onText(`$ ${line}\n`);
        const [command, from] = [line.replace(/\s+#.*/, ''), performance.now()];
        await step(command, () => runInTerminal(line, terminal));
        if (/ (apply|verify) /.test(command)) say(`        ${command}: ${((performance.now() - from) / 60_000).toFixed(1)} min`);
      }
    };
    await behindProxy(stage, ({ env, mirrors }) =>
      type(commands.online, { ...office, env: { ...office.env, ...env, ...mirrors } }),
    );
    for (const file of ['site.barque', 'ours.pub']) await copyFile(join(office.cwd, file), join(site.cwd, file));
    await step('the virtual machine boots', () => up(lab, { masters: 1, workers: 0, vms: ['m1'], signal }));
    const onSite = { ...site, through: argvInLab(lab, []) };
    await type(commands.onSite, onSite);
    await check('the spec has the default version and no merge', async () => {
      const spec = await readFile(join(site.cwd, 'prod.yaml'), 'utf8');
      assert.ok(spec.includes(`version: ${defaultVersion}`) && !spec.includes('merge'), spec);
    });
    await check(
      'the node uses cgroup v2 with the systemd driver, has the kernel modules, and confines containers with AppArmor',
      async () => {
        const output = await onNode(
          lab,
          'm1',
          'uname -r; stat -fc %T /sys/fs/cgroup; ls /sys/fs/cgroup; lsmod; cat /proc/$(pidof -s coredns)/attr/current',
        );
        for (const wanted of [
          /^cgroup2fs$/m,
          /^kubepods\.slice$/m,
          /^br_netfilter /m,
          /^vxlan /m,
          /^cri-containerd\.apparmor\.d \(enforce\)$/m,
        ])
          assert.match(output, wanted);
        say(`        kernel ${output.split('\n')[0] ?? ''}`);
      },
    );
    await checkReboot(
      stage,
      'm1',
      await kubectlOutside(stage, { adminConf: join(site.cwd, 'prod.barque/exports/admin.conf') }, defaultVersion),
    );
    await type(commands.verify, onSite);
  },
};

/** SELinux with Debian's policy. That of Red Hat's family is another one. */
export const selinux: Scenario = {
  name: 'selinux',
  shows: "a virtual machine that enforces Debian 13's SELinux policy joins as a worker, and keeps enforcing",
  minutes: 60,
  run: async (stage) => {
    const { lab, step, say } = stage;
    const cluster = await deploy(stage, { masters: 1, workers: 1, vms: ['w1'], selinux: true, as: 'root' });
    await step('SELinux enforces, and the kubelet runs in a domain of the policy', async () => {
      const [mode, context = ''] = (await onNode(lab, 'w1', 'getenforce; cat /proc/$(pidof kubelet)/attr/current')).split('\n');
      assert.equal(mode, 'Enforcing');
      assert.match(context, /^system_u:system_r:(?!kernel_t)/);
      say(
        `        deployed in ${(cluster.ended.seconds / 60).toFixed(1)} min; the kubelet runs as ${context.replaceAll('\0', '')}`,
      );
    });
    await checkReboot(stage, 'w1', await kubectlOutside(stage, cluster.operator, cluster.version));
  },
};

/** Installs this checkout as the README says, but into a directory of its own. Returns the directory of its commands. */
async function installCheckout({ directory, signal }: Stage): Promise<string> {
  const prefix = await directory();
  const tarball = await run('npm', ['pack', '--silent', '--pack-destination', prefix], { cwd: repository, signal });
  // `npm run` passes on this project's settings, which a user's shell does not have
  const unset = Object.keys(process.env).flatMap((name) => (name.startsWith('npm_') ? ['-u', name] : []));
  await run('env', [...unset, 'npm', 'install', '-g', '--offline', '--prefix', prefix, join(prefix, tarball.trim())], { signal });
  return join(prefix, 'bin');
}

/** An empty home directory, with `barque` on the path. */
async function createUserTerminal({ directory, signal }: Stage, bin: string): Promise<Terminal> {
  const cwd = await directory();
  const folders = { HOME: cwd, XDG_CONFIG_HOME: join(cwd, '.config'), XDG_CACHE_HOME: join(cwd, '.cache') };
  const env = { ...folders, PATH: `${bin}:${process.env['PATH'] ?? ''}`, LANG: 'C.UTF-8', LC_ALL: 'C.UTF-8', TERM: 'xterm' };
  return { cwd, env, answers, signal, onText: (text) => appendFileSync(transcript, text) };
}

/** Reboots a node, and waits without helping until its pods run again. A pod's status from before the reboot does not count. */
async function checkReboot({ lab, step, say, signal }: Stage, name: string, kubectl: Kubectl): Promise<void> {
  const on = (command: string) => onNode(lab, name, command, { signal });
  const bootId = 'cat /proc/sys/kernel/random/boot_id';
  const containers = async () => {
    const path = 'jsonpath={range .items[*].status.containerStatuses[*]}{.containerID}{"\\n"}{end}';
    return (await kubectl(['get', 'pods', '-A', `--field-selector=spec.nodeName=${name}`, '-o', path])).trim().split('\n');
  };
  await step(`${name} is rebooted, and comes back by itself with new containers, all Ready`, async () => {
    const [before, old] = [await on(bootId), await until('the containers', 120, containers, signal)];
    const from = performance.now();
    await on('systemd-run --quiet --on-active=1 systemctl reboot');
    await until('another boot', 900, async () => ((await on(bootId)) === before ? undefined : true), signal, 10_000);
    const isBack = async () => {
      if ((await containers()).some((id) => old.includes(id))) return undefined;
      const all = [...(await getObjects(kubectl, 'nodes')), ...(await getObjects(kubectl, 'pods', '-A'))];
      return all.every(isReady) || undefined;
    };
    await until('every node and pod Ready', 1200, isBack, signal, 10_000);
    say(`        Ready ${((performance.now() - from) / 60_000).toFixed(1)} min after the reboot was asked for`);
  });
}
