import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { commandLine } from '../../../../shared/model/text/shell-quoting.ts';
import { run } from '../../command.ts';
import { allButForwarding, inLab, off, onNode, sshArgv, vipAddress } from '../../lab.ts';
import { program } from '../barque.ts';
import { prepareLab } from '../deploy.ts';
import { findVipHolder } from '../endpoints/masters.ts';
import { enableFirewall } from '../firewall/enable.ts';
import { kubectlOutside } from '../kubectl.ts';
import { verifyPodNetwork } from '../pods.ts';
import type { Scenario } from '../stage.ts';
import { until } from '../until.ts';
import { installNodePackages } from '../debian-packages.ts';
import { findMissingConda } from '../../kit/kit.ts';
import { containerShims, componentsVersion, translateKubeadm, dockershimVersion, writePackages } from './stand-ins.ts';

/**
 * Runs the script that `barque classic` writes, unchanged. Its steps are called points. Point 15 is skipped: the kit does not
 * build Helm 2.
 */
export const classic: Scenario = {
  name: 'classic',
  shows: `the procedure of 2018 by its own script, with Debian's Docker and Kubernetes ${dockershimVersion}: all points but 15 (Helm 2)`,
  lacks: findMissingConda,
  minutes: 30,
  run: async (stage) => {
    const { lab, step, signal } = stage;
    const cluster = await prepareLab(stage, { as: 'root', version: componentsVersion, without: allButForwarding });
    const { operator, nodes, version } = cluster;
    const [first, second] = nodes;
    assert.ok(first && second);
    const folder = join(operator.directory, 'classic');
    const bin = await stage.directory();
    await step('barque classic writes the procedure', async () => {
      await run(process.execPath, [program, 'classic', '-f', operator.specFile, '--to', folder], { signal });
      await translateKubeadm(folder, cluster);
      await writePackages(stage, join(folder, 'packages'));
      await writeFile(join(bin, 'ssh'), `#!/bin/sh\nexec /usr/bin/${commandLine(sshArgv(lab, first).slice(0, -1))} "$@"\n`, {
        mode: 0o755,
      });
      await Promise.all([
        enableFirewall(stage, second, 'firewalld'),
        ...nodes.map(({ name }) => onNode(lab, name, containerShims)),
      ]);
    });
    const env = { PATH: `${bin}:${process.env['PATH'] ?? ''}` };
    const point = (number: number) =>
      step(`point ${number}`, () => inLab(lab, [join(folder, 'procedure.sh'), String(number)], { env, signal }));

    for (const number of [1, 2, 3]) await point(number);
    assert.match(await point(4), /2379-2380\/tcp/);
    await step("install Debian's Docker", () =>
      Promise.all(nodes.map((node) => installNodePackages(stage, node, ['docker.io']))),
    );
    await point(5);
    assert.equal((await point(6)).match(/Cgroup Driver: systemd/g)?.length, nodes.length);
    for (const number of [7, 8, 9, 10, 11, 12]) await point(number);
    await step('add a conflicting iptables rule, which point 13 must fix', () =>
      onNode(lab, first.name, 'iptables -I FORWARD -j DROP'),
    );
    for (const number of [13, 14, 16, 17]) await point(number);

    const server = `server: https://${vipAddress(1)}:6443`;
    await mkdir(dirname(operator.adminConf), { recursive: true });
    const kubeconfig = await onNode(lab, first.name, 'cat ~/.kube/config');
    await writeFile(operator.adminConf, kubeconfig.replace(/server: .*/, server), { mode: 0o600 });
    const kubectl = await kubectlOutside(stage, operator, version);
    await step("kube-proxy and the worker's kubelet use the VIP", async () => {
      assert.ok(
        (await kubectl(['-n', 'kube-system', 'get', 'configmap', 'kube-proxy', '-o', 'jsonpath={.data}'])).includes(server),
      );
      assert.ok((await onNode(lab, 'w1', 'cat /etc/kubernetes/kubelet.conf')).includes(server));
    });
    await step('every kubelet runs its pods in Docker', async () => {
      const runtimes = await kubectl(['get', 'nodes', '-o', 'jsonpath={.items[*].status.nodeInfo.containerRuntimeVersion}']);
      assert.equal(runtimes.match(/docker:\/\//g)?.length, nodes.length);
      stage.say(`        ${nodes.length} nodes with ${runtimes.split(' ')[0] ?? ''}`);
    });
    await verifyPodNetwork(stage, kubectl, { nodes: nodes.map(({ name }) => name), image: 'docker.io/library/busybox:1.37.0' });
    await step('the VIP holder loses power: the API answers, and the worker renews its lease', async () => {
      await off(lab, await findVipHolder(stage, cluster));
      const cutAt = Date.now();
      const lease = ['get', 'lease', 'w1', '-n', 'kube-node-lease', '-o', 'jsonpath={.spec.renewTime}'];
      await until('the worker renews its lease', 90, async () => Date.parse(await kubectl(lease)) > cutAt || undefined, signal);
      stage.say(`        the worker reported ${((Date.now() - cutAt) / 1000).toFixed(0)} s after the power cut`);
    });
  },
};
