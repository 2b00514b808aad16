import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openJournal } from '../workspace/journal/journal.ts';
import { takeLease } from '../workspace/lease.ts';
import { createWorkspace } from '../workspace/workspace.ts';
import { openEngine } from './engine.ts';

const { signal } = new AbortController();

test('a run started by the CLI is shown as running and can be followed, but not cancelled from the UI', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'barque-foreign-run-'));
  const { api, close } = openEngine({ host: 'web', version: '0', home: join(folder, 'home'), config: join(folder, 'config') });
  try {
    const workspace = await createWorkspace(join(folder, 'demo.barque'), 'demo', {});
    const { dir } = workspace;
    const run = await workspace.newRun();
    const lease = await takeLease(dir, run);
    const journal = await openJournal(workspace.journalOf(run), (text) => text);
    journal.append({ at: 1, type: 'run-started', run, cluster: 'demo', steps: [] });
    expect(await api['clusters.open']({ dir }, signal)).toMatchObject({ stage: 'running', run: { id: run } });
    await expect(api['runs.cancel']({ dir, run }, signal)).rejects.toThrow('workspace.held');

    const types: string[] = [];
    for await (const item of api['runs.follow']({ dir, run }, signal)) {
      if (item.type !== 'events') continue;
      types.push(...item.events.map(({ type }) => type));
      if (types.length > 1) continue;
      journal.append({ at: 2, type: 'run-finished', outcome: 'success', problems: [] });
      await journal.close();
      await lease.release();
    }
    expect(types).toEqual(['run-started', 'run-finished']);
    expect(await api['clusters.open']({ dir }, signal)).toMatchObject({ stage: 'finished' });
  } finally {
    await close();
    await rm(folder, { recursive: true, force: true });
  }
});
