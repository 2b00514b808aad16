import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { join } from 'node:path';
import { z } from 'zod';
import { argvInLab, type LabNode, labSpec, onNode } from '../lab.ts';
import { installNodePackages } from './debian-packages.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

const pageStats = z.object({
  url: z.string(),
  asked: z.number(),
  failed: z.array(z.object({ at: z.number().describe('milliseconds since the epoch'), why: z.string() })),
});
/** A URL, the number of requests to it (`asked`), and the failed ones. */
export type PageStats = z.infer<typeof pageStats>;

/** Services that already run on the hosts must stay available during every operation. */
export const neighbours: Scenario = {
  name: 'neighbours',
  shows: "Docker with a container, a web server and a registry on the cluster's hosts have no downtime from apply to reset",
  minutes: 30,
  run: async (stage) => {
    const { step, lab } = stage;
    const cluster = await prepareLab(stage, { workers: 2 });
    const { operator, nodes } = cluster;
    const shared = nodes.filter(({ name }) => name === 'm2' || name === 'w2');
    await step('install other services on two hosts', () => Promise.all(shared.map((node) => installServices(stage, node))));
    const before = await readStartTimes(stage, shared);
    const stepWithoutDowntime = <T>(title: string, work: () => Promise<T>) =>
      step(title, () => assertNoDowntime(stage, shared, work));

    await stepWithoutDowntime('apply, which fails because a directory of m2 cannot be written', async () => {
      await onNode(lab, 'm2', 'mkdir /etc/etcd && mount -t tmpfs -o ro none /etc/etcd');
      const { status, events } = await operator.run('apply');
      assert.equal(status, 1);
      assert.ok(
        events.some((event) => event.type === 'step-finished' && event.outcome === 'changed' && event.step.endsWith('/m2')),
      );
      await onNode(lab, 'm2', 'umount /etc/etcd && rmdir /etc/etcd');
    });
    await stepWithoutDowntime('apply, killed when a master joins', async () => {
      const running = operator.start('apply', {
        onEvent: (event) => event.type === 'step-started' && event.step === 'join/m2' && running.kill(),
      });
      assert.equal((await running.ended).status, null, 'it was to be killed');
    });
    await stepWithoutDowntime('resume', () => expectSuccess(operator.startInWorkspace('resume').ended));
    await verifyClusterExternally(stage, cluster);
    await stage.check("the standard socket of containerd is still Docker's", async () => {
      assert.equal(await onNode(lab, 'm2', 'ctr namespaces list --quiet'), 'moby\n');
    });
    await stepWithoutDowntime('remove w2', () => expectSuccess(operator.operate(['node', 'remove', 'w2']).ended));
    await operator.writeSpec(labSpec(nodes.filter(({ name }) => name !== 'w2')));
    await stepWithoutDowntime('reset', () => expectSuccess(operator.operate(['reset', '--all', '--confirm', 'lab']).ended));
    await stage.check('nothing was restarted', async () => {
      assert.deepEqual(await readStartTimes(stage, shared), before);
    });
  },
};

const ports = { container: 8081, web: 80, registry: 5000 } as const;

/** Debian's Docker with a web server in a container, a web server of the host, and a registry. */
async function installServices(stage: Stage, node: LabNode): Promise<void> {
  await installNodePackages(stage, node, ['docker.io', 'nginx-light', 'docker-registry', 'busybox-static']);
  const script = `set -e
    systemctl is-active docker nginx docker-registry
    tar -C / -c bin/busybox | docker import - page
    docker run -d --name page --restart always -p ${ports.container}:80 page /bin/busybox httpd -f -p 80 -h /bin`;
  await onNode(stage.lab, node.name, `{ ${script}; } >/dev/null`, { signal: stage.signal });
}

/** When the container and the services were started. */
const readStartTimes = ({ lab }: Stage, nodes: readonly LabNode[]): Promise<string[]> =>
  Promise.all(
    nodes.map(({ name }) =>
      onNode(
        lab,
        name,
        "docker inspect -f '{{.State.StartedAt}}' page; systemctl show -p ActiveEnterTimestamp docker nginx docker-registry",
      ),
    ),
  );

/** Requests every page every 100 ms while `work` runs. No request may fail. */
async function assertNoDowntime<T>({ lab, say }: Stage, nodes: readonly LabNode[], work: () => Promise<T>): Promise<T> {
  const pages = nodes.flatMap(({ addresses: [address = ''] }) => [
    `http://${address}:${ports.container}/busybox`,
    `http://${address}:${ports.web}/`,
    `http://${address}:${ports.registry}/v2/`,
  ]);
  const client = join(import.meta.dirname, 'page-client.ts');
  const [file, ...args] = argvInLab(lab, [process.execPath, '--import', 'tsx', client, ...pages]);
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const output = text(child.stdout);
  const result = await work().finally(() => child.stdin.end());
  const all = (await output)
    .trim()
    .split('\n')
    .map((line) => pageStats.parse(JSON.parse(line)));
  say(`        ${all.reduce((sum, page) => sum + page.asked, 0)} requests`);
  const failures = all.flatMap(({ url, asked: times, failed }) =>
    failed.length > 0
      ? [`${url}: ${failed.length} of ${times} failed: ${[...new Set(failed.map(({ why: reason }) => reason))].join(', ')}`]
      : [],
  );
  assert.deepEqual(failures, []);
  return result;
}
