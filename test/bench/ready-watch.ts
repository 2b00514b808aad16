// Waits, in the lab's network, until a cluster has the expected number of nodes and of pods in kube-system, and all are Ready.
// ready-watch.ts KUBECONFIG MASTERS NODES; the kubeconfig may appear later. Prints the time (ms since the epoch) and exits.
// It only needs one open connection to the cluster.
import { readFile } from 'node:fs/promises';
import { Agent, get } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { type ApiCredentials, readKubeconfig } from './kubeconfig.ts';

const [path = '', masters = '', nodes = ''] = process.argv.slice(2);
const pollMs = 250;
const agent = new Agent({ keepAlive: true, maxSockets: 1 });

const list = z.object({
  items: z.array(
    z.object({ status: z.object({ conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]) }) }),
  ),
});

/** The number of objects, and whether all of them are Ready. */
async function queryReadiness(
  { server, ...credentials }: ApiCredentials,
  resource: string,
): Promise<{ count: number; ready: boolean }> {
  const body = await new Promise<string>((resolve, reject) => {
    const request = get(new URL(resource, server), { ...credentials, agent, timeout: 2000 }, (response) => {
      if (response.statusCode === 200) text(response).then(resolve, reject);
      else reject(new Error(`status ${response.statusCode ?? 0}`));
    });
    request.once('timeout', () => request.destroy(new Error('no answer'))).once('error', reject);
  });
  const { items } = list.parse(JSON.parse(body));
  const ready = items.every(({ status }) => status.conditions.some((one) => one.type === 'Ready' && one.status === 'True'));
  return { count: items.length, ready };
}

/** Three static pods on each master, kube-proxy on each node, and two pods of CoreDNS. */
const pods = 3 * Number(masters) + Number(nodes) + 2;

async function isReady(): Promise<boolean> {
  const credentials = readKubeconfig(await readFile(path, 'utf8'));
  const nodeList = await queryReadiness(credentials, '/api/v1/nodes');
  if (nodeList.count < Number(nodes) || !nodeList.ready) return false;
  const systemPods = await queryReadiness(credentials, '/api/v1/namespaces/kube-system/pods');
  return systemPods.count >= pods && systemPods.ready;
}

while (!(await isReady().catch(() => false))) await sleep(pollMs);
process.stdout.write(`${performance.timeOrigin + performance.now()}\n`);
process.exit();
