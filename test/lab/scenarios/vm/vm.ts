import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { onNode, up } from '../../lab.ts';
import { deploy } from '../deploy.ts';
import { getObjects, isReady, type Kubectl, kubectlOutside } from '../kubectl.ts';
import { followReadme } from '../readme/user.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';

/** Runs the README's deployment guide as a user does, on a real kernel and without lab settings. */
export const readme: Scenario = {
  name: 'readme',
  shows:
    "the README's commands, word for word on a terminal: the default version on a virtual machine with Debian 13, cgroup v2 and AppArmor; rebooted; verified",
  minutes: 90,
  run: async (stage) => {
    const { lab, step, check, say, signal } = stage;
    const user = await followReadme(stage, ['10.77.0.11 m1 master,worker']);
    await step('the virtual machine boots', () => up(lab, { masters: 1, workers: 0, images: { m1: 'vm' }, signal }));
    const type = async (lines: readonly string[]): Promise<void> => {
      for (const line of lines) {
        await setClock(stage, 'm1');
        await user.type(line);
      }
    };
    await type(user.commands.onSite);
    await check('the spec has the default version and no merge', async () => {
      const spec = await readFile(join(user.directory, 'prod.yaml'), 'utf8');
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
    const adminConf = join(user.directory, 'prod.barque/exports/admin.conf');
    const kubectl = await kubectlOutside(stage, { adminConf }, defaultVersion);
    await checkReboot(stage, 'm1', kubectl);
    await awaitLeadersAndDns(stage, 'm1', kubectl);
    await type(user.commands.verify);
  },
};

/** SELinux with Debian's policy. That of Red Hat's family is another one. */
export const selinux: Scenario = {
  name: 'selinux',
  shows: "a virtual machine that enforces Debian 13's SELinux policy joins as a worker, and keeps enforcing",
  minutes: 60,
  run: async (stage) => {
    const { lab, step, say } = stage;
    const cluster = await deploy(stage, { masters: 1, workers: 1, images: { w1: 'vm-selinux' }, as: 'root' });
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

/** The machine's clock is slow, and Barque compares it with the operator's. */
const setClock = ({ lab, signal }: Stage, name: string): Promise<string> =>
  onNode(lab, name, `date -s @${Math.round(Date.now() / 1000)}`, { signal });

/**
 * After the only master's reboot, its pods are Ready before the cluster works: the scheduler and the controller manager wait for their
 * old leases to expire, and until then the DNS Service has the old pods' addresses.
 */
async function awaitLeadersAndDns(stage: Stage, name: string, kubectl: Kubectl): Promise<void> {
  const { lab, step, signal } = stage;
  const field = (object: string, path: string): Promise<string> =>
    kubectl(['-n', 'kube-system', 'get', object, '-o', `jsonpath={${path}}`]);
  const works = async (): Promise<true> => {
    await setClock(stage, name);
    for (const lease of ['lease/kube-scheduler', 'lease/kube-controller-manager']) {
      const renewed = await field(lease, '.spec.renewTime');
      assert.ok(Date.now() - Date.parse(renewed) < 20_000, `${lease} was last renewed at ${renewed}`);
    }
    const address = await field('service/kube-dns', '.spec.clusterIP');
    await onNode(lab, name, `timeout 2 bash -c ': </dev/tcp/${address}/53'`, { signal });
    return true;
  };
  await step('the scheduler and the controller manager are elected, and the DNS Service accepts connections', () =>
    until('leaders and DNS', 300, works, signal, 5000),
  );
}
