import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { now } from '../../../bench/api-client.ts';
import { measureOutage } from '../../../bench/probe.ts';
import { cut, nodeNetnsPrefix, off, on, prioritizeControlPlane } from '../../lab.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { startWriters } from '../writer.ts';
import { openPersistentConnection } from './persistent-connection.ts';
import type { Endpoint } from './kinds.ts';
import { findVipHolder, waitForMaster, moveEtcdLeader } from './masters.ts';
import { kit, programPath } from '../../kit/kit.ts';

/** The budget for the longest time without a successful write. */
const budgetMs = 3000;
/** The minimum time to observe the writers after the power cut. It is longer than a load balancer needs to detect it. */
const minObservationMs = 15_000;

/** Which host loses power: the VIP holder, or another master behind the load balancer, which serves the client-go connection. */
export type Victim = 'holder' | 'behind';

/** Cuts the power of a master that is not the etcd leader, and starts it again. Reports the downtime of three clients. */
export const cutPower = (stage: Stage, cluster: Cluster, endpoint: Endpoint, victim: Victim): Promise<void> =>
  stage.step(`${endpoint}: power cut of ${victim === 'holder' ? 'the host with the VIP' : 'a master behind it'}`, async () => {
    const { lab, signal, say } = stage;
    const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
    const namespace = `written-${randomUUID()}`;
    await kubectl(['create', 'namespace', namespace]);
    const { from, kubeconfig } = await clientLocation(stage, cluster, endpoint);
    const { connection, name } = await connectClient(
      stage,
      cluster,
      [...from, programPath(await kit(lab, cluster.version, say, signal), 'kubectl'), '--kubeconfig', kubeconfig],
      victim,
    );
    await moveEtcdLeader(stage, cluster, (other) => other !== name);
    const stopPrioritizing = await prioritizeControlPlane(lab);
    const writers = Object.entries(startWriters(lab, kubeconfig, namespace, from));
    const downtimes: number[] = [];
    const report = (what: string, since: number, more: readonly string[] = []) => {
      const summaries = writers.map(([kind, { writes }]) => {
        const { awayMs: downtimeMs, failed, sent } = measureOutage(writes, 'write', since, now() - 1100);
        downtimes.push(downtimeMs);
        return `${kind} connections ${(downtimeMs / 1000).toFixed(1)} s (${failed} of ${sent} writes failed)`;
      });
      say(`        ${endpoint}, ${victim}, ${what}: ${[...summaries, ...more].join('; ')}`);
    };
    try {
      const writes = () =>
        Promise.resolve(writers.every(([, one]) => one.writes.filter(({ ok }) => ok).length >= 10) || undefined);
      await until('the clients write', 60, writes, signal);
      const cutAt = now();
      await cut(lab, name);
      const poweredOff = off(lab, name);
      const answered = await until(
        "Kubernetes' client has another server",
        90,
        () => probeOtherServer(cluster, connection.server, name),
        signal,
        100,
      );
      await poweredOff;
      await sleep(Math.max(0, cutAt + minObservationMs - now()), undefined, { signal });
      report('power cut', cutAt, [`Kubernetes' client ${((answered - cutAt) / 1000).toFixed(1)} s`]);
      const onAt = now();
      await on(lab, name, { signal });
      await waitForMaster(stage, cluster, kubectl, name.startsWith('m') ? name : 'm1');
      await sleep(5000, undefined, { signal });
      report('back again', onAt);
    } finally {
      connection.close();
      await Promise.all([stopPrioritizing(), ...writers.map(([, writer]) => writer.stop())]);
    }
    const stored = new Set((await kubectl(['-n', namespace, 'get', 'configmaps', '-o', 'name'])).split('\n'));
    const lost = writers.flatMap(([, { writes }]) =>
      writes.filter((write) => write.ok && !stored.has(`configmap/${write.name}`)),
    );
    assert.deepEqual(lost, [], 'acknowledged writes were lost');
    stage.budget(`${endpoint}, ${victim}: API downtime`, Math.max(...downtimes), budgetMs);
  });

/** A load balancer on a worker serves that worker only, so its clients run there. */
export async function clientLocation({ lab, directory }: Stage, { operator }: Cluster, endpoint: Endpoint) {
  if (endpoint !== 'node-local') return { from: [], kubeconfig: operator.adminConf };
  const kubeconfig = join(await directory(), 'kubeconfig');
  const text = (await readFile(operator.adminConf, 'utf8')).replace(/server: .*/, 'server: https://127.0.0.1:6443');
  await writeFile(kubeconfig, text, { mode: 0o600 });
  return { from: await nodeNetnsPrefix(lab, 'w1'), kubeconfig };
}

const masterAt = ({ nodes }: Cluster, address: string): string =>
  nodes.find(({ addresses }) => addresses.includes(address))?.name ?? assert.fail(`${address} is no master`);

/** Connects Kubernetes' client, and names the master that is to lose its power. */
async function connectClient(stage: Stage, cluster: Cluster, kubectl: readonly string[], victim: Victim) {
  const holder = cluster.vipHolderCount === 1 ? await findVipHolder(stage, cluster) : undefined;
  // connections to the wrong master stay open meanwhile, or the load balancer would choose it again
  const unsuitable: (() => void)[] = [];
  const connect = async () => {
    const connection = await openPersistentConnection(stage, kubectl);
    unsuitable.push(connection.close);
    const serving = masterAt(cluster, await connection.server());
    if (victim === 'behind' && serving === holder) return undefined;
    unsuitable.pop();
    return { connection, name: victim === 'holder' ? (holder ?? assert.fail('nobody has the address')) : serving };
  };
  return await until('a connection to a suitable master', 30, connect, stage.signal).finally(() => {
    for (const close of unsuitable) close();
  });
}

/** Returns the current time if a master other than the lost one answers. */
async function probeOtherServer(cluster: Cluster, server: () => Promise<string>, lost: string): Promise<number | undefined> {
  return masterAt(cluster, await server()) === lost ? undefined : now();
}
