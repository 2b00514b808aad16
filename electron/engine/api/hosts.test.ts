import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openEngine } from './engine.ts';

test('a host survey prompts for all host keys before any is accepted, even with more hosts than parallel connections', async () => {
  const { signal } = new AbortController();
  const folder = await mkdtemp(join(tmpdir(), 'barque-api-hosts-'));
  const engine = openEngine({ host: 'web', version: '0.0.0', home: join(folder, 'home'), config: join(folder, 'config') });
  onTestFinished(async () => {
    await engine.close();
    await rm(folder, { recursive: true, force: true });
  });
  const { dir } = await engine.api['practice.start']({ masters: 3, workers: 32, speed: 1000 }, signal);
  const questionIds: string[] = [];
  const probedHosts = new Set<string>();
  for await (const item of engine.api['hosts.survey']({ dir, spec: '' }, signal)) {
    if (item.type === 'facts') probedHosts.add(item.host);
    if (item.type === 'question' && questionIds.push(item.question.id) === 35)
      for (const id of questionIds) await engine.api['questions.answer']({ id, answers: [] }, signal);
  }
  expect([questionIds.length, probedHosts.size]).toEqual([35, 35]);
});
