import { expect, onTestFinished, test } from 'vitest';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';

const hidden = '*';
const maskSecrets = () => hidden;

async function setUpCluster() {
  const { practice } = await savedCluster(3, 1);
  onTestFinished(() => practice.close());
  return practice;
}

test('masks secrets in the error that refuses an operation', async () => {
  const practice = await setUpCluster();
  const refused = practice.operate({ operation: 'reset', cluster: 'a secret' }, { maskSecrets });
  await expect(refused).rejects.toMatchObject({ problems: [{ params: { typed: hidden } }] });
});

test('masks secrets in the problems and events of a failed operation', async () => {
  const practice = await setUpCluster();
  const events: RunEvent[] = [];
  const observer = (event: RunEvent) => {
    if (event.type === 'run-started') for (const name of ['master-1', 'master-2', 'master-3']) practice.onHost(name).cutPower();
    events.push(event);
  };
  const { outcome, problems } = await practice.operate(
    { operation: 'back-up', name: '20260131-093005' },
    { maskSecrets, observer },
  );
  expect(outcome).toBe('failed');
  const texts = problems.flatMap(({ params }) => Object.values(params)).filter((value) => typeof value === 'string');
  expect([...new Set(texts)]).toEqual([hidden]);
  expect(events.at(-1)).toMatchObject({ type: 'run-finished', problems });
});
