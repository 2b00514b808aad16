import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { systemId } from '../../../../shared/catalog/systems/all.ts';
import { cloudImagePath } from '../../cloud/node.ts';
import { type CloudOperation, type CloudResult, recordCloudResult } from '../../cloud/results.ts';
import { run } from '../../command.ts';
import { commitHere } from '../../commits.ts';
import { onNode } from '../../lab.ts';
import { expectSuccess, prepareLab } from '../deploy.ts';
import { waitForHealthyStatus } from '../health/status.ts';
import { emulatedHostFlags } from '../operator.ts';
import { buildPatches, debianKeys, summarize } from '../patch.ts';
import type { Scenario, Stage } from '../stage.ts';
import { type Cluster, verifyClusterExternally } from '../verify-cluster.ts';

/** A worker: an emulated master needs a slow clock, which only the lab's own kernel options give it. */
const host = 'w2';

/** The keys with which the image trusts its distribution's repositories. */
const printKeys = 'cat /etc/pki/rpm-gpg/* /usr/share/keyrings/*-archive-keyring.gpg 2>/dev/null | base64';

/** What a cluster leaves on a host. A whole footprint cannot be compared, because the patch has changed the system. */
const printLeftovers = `ls -d /opt/barque /etc/barque /etc/kubernetes /var/lib/kubelet /etc/cni/net.d/* 2>/dev/null
ls /sys/class/net | grep -E '^(cni|flannel|veth)'; cat /proc/[0-9]*/comm 2>/dev/null | grep -E '^(kube|containerd|flanneld)'; :`;

/** Each operation with its checks. */
function operationsOn(stage: Stage, cluster: Cluster, system: string): Record<CloudOperation, () => Promise<void>> {
  const { lab, step, say, signal } = stage;
  const operator = cluster.operator.with({ flags: emulatedHostFlags });
  const on = async (command: string) => (await onNode(lab, host, command, { signal })).trim();
  const barque = (...args: string[]) => step(`barque ${args[0] ?? ''}`, () => expectSuccess(operator.operate(args).ended));
  const checkHealthy = () => step('status is healthy', () => waitForHealthyStatus(stage, operator, 300));
  return {
    deploy: async () => {
      await barque('apply', '-f', operator.specFile, '-b', operator.bundle);
      await verifyClusterExternally(stage, cluster);
    },
    reboot: async () => {
      const bootId = () => on('cat /proc/sys/kernel/random/boot_id');
      const before = await bootId();
      await barque('reboot', '--node', host);
      await step('it has booted', async () => assert.notEqual(await bootId(), before));
      await checkHealthy();
    },
    patch: async () => {
      const keys = join(await stage.directory(), 'keys');
      await writeFile(keys, Buffer.from(await on(printKeys), 'base64'));
      const keyrings = { debian12: debianKeys, [system]: keys };
      const bundle = await step('probe the hosts and build the bundle', () => buildPatches(stage, cluster, keyrings));
      const packages = () => on('dpkg-query -W 2>/dev/null || rpm -qa | sort');
      const [before, kernel] = [await packages(), await on('uname -r')];
      const ended = await barque('patch', '-b', bundle, '--node', host);
      await step('it has other packages', async () => assert.notEqual(await packages(), before, 'is the image up to date?'));
      say(`        ${summarize(ended)}; kernel ${kernel} to ${await on('uname -r')}`);
      await checkHealthy();
    },
    reset: async () => {
      await barque('reset', '--all', '--confirm', 'lab');
      await step('no directory, NIC or process of the cluster is left', async () => assert.equal(await on(printLeftovers), ''));
    },
  };
}

export const cloudImage: Scenario = {
  name: 'cloud-image',
  shows: 'a cloud image boots with its own boot loader and cloud-init, joins as a worker, and is rebooted, patched and reset',
  minutes: 120,
  expectedSeconds: 1600,
  run: async (stage) => {
    const { lab, say, signal } = stage;
    const cluster = await prepareLab(stage, { masters: 1, workers: 2, images: { [host]: 'vm-cloud' }, cpus: 1 });
    const describe = String.raw`. /etc/os-release; printf '%s\n' "$PRETTY_NAME" "$ID" "$VERSION_ID" "$(uname -r)"`;
    const [name = '', id = '', version = '', kernel = ''] = (await onNode(lab, host, describe, { signal })).split('\n');
    const path = await cloudImagePath(lab, signal);
    const [sha256 = ''] = (await run('sha256sum', [path], { signal })).split(' ');
    say(`        ${name}, from ${basename(path)}`);
    const passed: CloudResult['passed'] = {};
    const result = { image: basename(path), sha256, kernel, kubernetes: cluster.version, commit: commitHere() };
    const operations = operationsOn(stage, cluster, systemId({ os: { id, version } }));
    const attempt = async (operation: CloudOperation): Promise<void> => {
      passed[operation] = false;
      await operations[operation]();
      passed[operation] = true;
    };
    try {
      await attempt('deploy');
      for (const operation of ['reboot', 'patch', 'reset'] as const) await stage.check(operation, () => attempt(operation));
    } finally {
      if (!signal.aborted) {
        recordCloudResult(name, { ...result, date: new Date().toISOString().slice(0, 10), passed });
        await run('npx', ['vitest', 'run', 'test/unit/real-hosts', '--update'], {
          cwd: join(import.meta.dirname, '../../../..'),
        });
      }
    }
  },
};
