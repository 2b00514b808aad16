import assert from 'node:assert/strict';
import { timedFaults } from '../../../../shared/plan/resources/fault.ts';
import { off, on, onNode } from '../../lab.ts';
import { expectSuccess } from '../deploy.ts';
import { findVipHolder, waitForMaster } from '../endpoints/masters.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { runDrill, faultResults } from './measured.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatFaultResult } from '../../../../shared/operations/drill/verdict.ts';

/** Prints whatever a fault has left on a node. */
const listFaultLeftovers = 'ls -d /run/barque/fault 2>/dev/null; ip xfrm policy list; ps -eo stat=,comm= | grep ^T; true';

/** Starts a drill of one fault, and sends Barque a signal as soon as that is injected. */
async function interruptDrill({ operator }: Cluster, fault: string, signal: 'SIGKILL' | 'SIGINT') {
  const injection = { host: '', at: 0 };
  const barque = operator.operate(['drill', '--fault', fault], {
    onEvent: (event) => {
      if (event.type !== 'fault-injected') return;
      Object.assign(injection, { host: event.host, at: event.at });
      barque.kill(signal);
    },
  });
  const ended = await barque.ended;
  assert.notEqual(injection.host, '', JSON.stringify(ended.problems));
  return { ...injection, ended };
}

async function waitUntilHealthy(stage: Stage, cluster: Cluster): Promise<void> {
  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  for (const { name, role } of cluster.nodes) if (role === 'master') await waitForMaster(stage, cluster, kubectl, name);
  await until('one holder of the VIP', 10, () => findVipHolder(stage, cluster), stage.signal);
}

/** Barque is killed during each kind of fault, and cancelled during one. */
export async function checkRecoveryAfterKill(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, signal, say } = stage;
  for (const fault of timedFaults)
    await stage.check(`killed during ${fault}: the cluster recovers by itself`, async () => {
      const { host, at, ended } = await interruptDrill(cluster, fault, 'SIGKILL');
      assert.equal(ended.status, null);
      assert.notEqual(await onNode(lab, host, listFaultLeftovers), '');
      await until(
        'no trace of the fault',
        30,
        async () => (await onNode(lab, host, listFaultLeftovers)) === '' || undefined,
        signal,
      );
      const healed = Date.now();
      await waitUntilHealthy(stage, cluster);
      say(
        `        killed during ${fault} on ${host}: healed after ${((healed - at) / 1000).toFixed(0)} s, healthy after ${((Date.now() - at) / 1000).toFixed(0)} s`,
      );
    });
  await stage.check('cancelling reverts the fault at once, and deletes the pods of all earlier drills', async () => {
    const { host, at, ended } = await interruptDrill(cluster, 'master-network', 'SIGINT');
    assert.equal(await onNode(lab, host, listFaultLeftovers), '');
    const healed = ended.events.find((event) => event.type === 'step-finished' && event.step === `heal-fault/${host}`);
    assert.ok(healed?.type === 'step-finished' && healed.outcome === 'changed');
    say(`        cancelled: healed after ${((healed.at - at) / 1000).toFixed(1)} s`);
    await waitUntilHealthy(stage, cluster);
    const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
    assert.equal(
      await kubectl(['get', 'namespaces', '-l', 'barque/drill', '--field-selector=status.phase=Active', '-o', 'name']),
      '',
    );
  });
}

/** One master is rebooted, and then the one with the VIP loses its power. */
export const checkRebootAndPowerCut = (stage: Stage, cluster: Cluster): Promise<void> =>
  stage.check('a reboot and a power cut are measured', async () => {
    const { lab, signal } = stage;
    let powerCycle = Promise.resolve();
    const ended = await expectSuccess(
      runDrill(stage, cluster, ['--fault', 'keepalived', '--reboot', 'm1', '--unplug', 'm3'], {
        onEvent: (event) => {
          if (event.type === 'fault-injected' && event.fault === 'unplug')
            powerCycle = off(lab, event.host).then(async () => {
              await sleep(15_000, undefined, { signal });
              await on(lab, event.host, { signal });
            });
        },
      }),
    );
    await powerCycle;
    assert.deepEqual(
      faultResults(ended).map(({ fault }) => fault),
      ['keepalived', 'reboot', 'unplug'],
    );
    for (const result of faultResults(ended)) stage.say(`        ${formatFaultResult(result, 'en')}`);
  });
