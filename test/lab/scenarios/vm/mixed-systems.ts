import assert from 'node:assert/strict';
import { onNode } from '../../lab.ts';
import type { NodeImage } from '../../topology.ts';
import { expectSuccess, prepareLab } from '../deploy.ts';
import { changesBetween, readFullFootprints, withoutBootState } from '../footprint.ts';
import { waitForHealthyStatus } from '../health/status.ts';
import { emulatedHostFlags } from '../operator.ts';
import type { Scenario } from '../stage.ts';
import { verifyClusterExternally } from '../verify-cluster.ts';

/** Each node's image, and what it prints for `describe`. Only Debian 11 and 12 boot in a container on cgroup v1. */
const systems: Readonly<Record<string, readonly [NodeImage, RegExp]>> = {
  m1: ['node-debian-11', /^bullseye x86_64 .*GNU coreutils/],
  w1: ['vm-testing', /^(?!trixie|bookworm)\w+ x86_64 .*uutils.* sudo-rs.* active$/],
  w2: ['vm-arm64', /^trixie aarch64 /],
};
const describe = `. /etc/os-release; echo $VERSION_CODENAME $(uname -mr | tr ' ' '\\n' | tac) $(systemctl --version | head -n 1 | cut -d' ' -f1,2) \
  $(dd --version | head -n 1) $(cat --version | head -n 1) $(sudo --version | head -n 1) $(systemctl is-active firewalld)`;
const vms = ['w1', 'w2'];

/** Empty directories that the kubelet has made for pods' mounts, and firewalld's own copies of the zones that were changed. */
const knownLeftovers = /\+ (\/etc\/ssl(\/certs)?|\/lib\/modules) d |\+ .*\/etc\/firewalld\/zones\/\w+\.xml/;

export const mixedSystems: Scenario = {
  name: 'mixed-systems',
  shows:
    'one bundle for a Debian 11 master, a worker of Debian testing with uutils, sudo-rs and firewalld, and an arm64 worker of Debian 13; both workers are virtual machines with swap on GPT; deploy, reboot, reset',
  minutes: 90,
  expectedSeconds: 1500,
  run: async (stage) => {
    const { lab, step, check, say, signal } = stage;
    const names = Object.keys(systems);
    const images = Object.fromEntries(Object.entries(systems).map(([name, [image]]) => [name, image]));
    const cluster = await prepareLab(stage, { masters: 1, workers: 2, images });
    const operator = cluster.operator.with({ flags: emulatedHostFlags });
    const onAll = (hosts: readonly string[], command: string) =>
      Promise.all(hosts.map((name) => onNode(lab, name, command, { signal })));
    const swapDevices = () => onAll(vms, 'sed 1d /proc/swaps | cut -d" " -f1');
    await step('the nodes have booted, are those systems, and use their swap', async () => {
      await onAll(names, 'systemctl is-system-running --wait || :');
      for (const [name, [, expected]] of Object.entries(systems)) {
        const found = (await onNode(lab, name, describe, { signal })).trim();
        say(`        ${name}: ${found}`);
        assert.match(found, expected);
      }
      assert.deepEqual(await swapDevices(), ['/dev/vda1\n', '/dev/vda1\n']);
    });
    const before = await readFullFootprints(stage, names);
    const deployed = await step('apply', () => expectSuccess(operator.run('apply')));
    say(`        deployed in ${(deployed.seconds / 60).toFixed(1)} min`);

    const bootIds = () => onAll(names, 'cat /proc/sys/kernel/random/boot_id');
    const firstBoots = await bootIds();
    const rebooted = await step('barque reboot', () => expectSuccess(operator.operate(['reboot']).ended));
    say(`        rebooted in ${(rebooted.seconds / 60).toFixed(1)} min`);
    await check('every node has booted, and swap is still off', async () => {
      assert.deepEqual(
        (await bootIds()).filter((id) => firstBoots.includes(id)),
        [],
      );
      assert.deepEqual(await swapDevices(), ['', '']);
    });
    await verifyClusterExternally(stage, cluster);
    await step('status is healthy', () => waitForHealthyStatus(stage, operator));

    await step('reset', () => expectSuccess(operator.operate(['reset', '--all', '--confirm', 'lab']).ended));
    await check('every host has its earlier files, NICs, rules and swap', async () => {
      const changes = changesBetween(withoutBootState(before), await readFullFootprints(stage, names));
      assert.deepEqual(
        changes.filter((line) => !knownLeftovers.test(line)),
        [],
      );
      assert.equal(await onNode(lab, 'w1', "cat /etc/firewalld/zones/*.xml | grep -cE '<(rule|source|interface)' || :"), '0\n');
    });
  },
};
