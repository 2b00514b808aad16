import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { now } from '../../bench/api-client.ts';
import { measureOutage } from '../../bench/probe.ts';
import { prioritizeControlPlane } from '../lab.ts';
import type { BarqueResult } from './barque.ts';
import { kubectlOutside } from './kubectl.ts';
import type { Cluster } from './verify-cluster.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';
import { describeDowntime, startWriters, type Writer } from './writer.ts';

/** The number of writes of each kind that measure the idle cluster before the operation. */
const idleWrites = 15;

/** The result of a finished operation. */
type Done = Pick<BarqueResult, 'seconds' | 'events'>;

/**
 * Runs a step while a client writes through the endpoint, on new connections and on a reused one. Fails if an acknowledged write is
 * lost. Also returns the longest downtime (`awayMs`), which has a budget.
 */
export const whileWriting = <T extends Done>(
  stage: Stage,
  { operator, version }: Cluster,
  title: string,
  run: () => Promise<T>,
  budgetMs = 3000,
): Promise<T & { readonly awayMs: number }> =>
  stage.step(title, async () => {
    const kubectl = await kubectlOutside(stage, operator, version);
    const namespace = `written-${randomUUID()}`;
    await kubectl(['create', 'namespace', namespace]);
    const stopPrioritizing = await prioritizeControlPlane(stage.lab);
    const writers = Object.entries(startWriters(stage.lab, operator.adminConf, namespace));
    const all = writers.map(([, writer]) => writer);
    const hasIdleWrites = () => Promise.resolve(all.every((writer) => acknowledged(writer).length >= idleWrites) || undefined);
    let startedAt = 0;
    const ended = await until('the client writes', 60, hasIdleWrites, stage.signal)
      .then(() => {
        startedAt = now();
        return run();
      })
      .finally(() => Promise.all([stopPrioritizing(), ...all.map((writer) => writer.stop())]));
    stage.say(`        ${title}: ${ended.seconds.toFixed(0)} s`);
    for (const [kind, writer] of writers)
      stage.say(
        `        ${kind} connections: idle ${idleMs(writer, startedAt).toFixed(0)} ms; ${describeDowntime(writer, ended.events)}`,
      );
    const stored = new Set((await kubectl(['-n', namespace, 'get', 'configmaps', '-o', 'name'])).split('\n'));
    assert.deepEqual(
      all.flatMap(acknowledged).filter((name) => !stored.has(`configmap/${name}`)),
      [],
      'acknowledged writes were lost',
    );
    const awayMs = Math.max(...all.map((writer) => writer.longestOutage().awayMs));
    stage.budget(`${title}: API downtime`, awayMs, budgetMs);
    return { ...ended, awayMs };
  });

const acknowledged = ({ writes }: Writer): string[] => writes.filter(({ ok }) => ok).map(({ name }) => name);

/** The longest time without a successful write before the operation began. */
const idleMs = ({ writes }: Writer, startedAt: number): number =>
  measureOutage(writes, 'write', writes[0]?.sent ?? 0, startedAt).awayMs;
