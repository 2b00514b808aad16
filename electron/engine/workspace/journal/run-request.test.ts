import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { readClusterCondition } from '../condition.ts';
import { newRunId } from '../run-id.ts';
import { createWorkspace, type Workspace } from '../workspace.ts';
import { openJournal } from './journal.ts';
import type { RunRequest } from './request-schema.ts';
import { listDecisiveRuns, saveRunRequest, latestDeployRequest, latestRequest, readRunRequest } from './run-request.ts';

let folder: string;
let workspace: Workspace;
let minute = 0;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-order-'));
  workspace = await createWorkspace(join(folder, 'demo.barque'), 'demo', { spec: 'kept spec' });
});
afterEach(() => rm(folder, { recursive: true }));

type Outcome = Extract<RunEvent, { type: 'run-finished' }>['outcome'];
const common = { by: 'ops@laptop', skipped: [] };
const deployment = (spec: string): RunRequest => ({
  ...common,
  operation: 'deploy',
  spec,
  bundle: `/${spec}.barque`,
  accepted: [],
});

/** Creates a run with a journal, one minute after the previous one; without an outcome it was interrupted. */
async function createRun(outcome?: Outcome): Promise<string> {
  const run = newRunId(new Date(Date.UTC(2026, 0, 1, 0, (minute += 1))));
  const journal = await openJournal(workspace.journalOf(run), (text) => text);
  journal.append({ at: 1, type: 'run-started', run, cluster: 'demo', steps: [] });
  if (outcome !== undefined) journal.append({ at: 2, type: 'run-finished', outcome, problems: [] });
  await journal.close();
  return run;
}
async function addRun(request: RunRequest, outcome?: Outcome): Promise<string> {
  const run = await createRun(outcome);
  await saveRunRequest(workspace, run, request);
  return run;
}
/** Writes the files of earlier versions. */
const earlierRequest = (run: string, spec: string) =>
  writeFile(
    join(dirname(workspace.journalOf(run)), 'order.json'),
    JSON.stringify({ schema: 'barque-run/v1', spec, bundle: `/${spec}.barque`, accepted: [] }),
    { mode: 0o600 },
  );
const earlierIntent = (more: object) =>
  writeFile(
    join(workspace.dir, 'intent.json'),
    JSON.stringify({ schema: 'barque-intent/v1', bundle: '/intent.barque', accepted: [], ...more }),
    { mode: 0o600 },
  );

describe('the resumable run', () => {
  it('does not exist before the first run', async () => {
    expect(await latestRequest(workspace)).toBeUndefined();
  });

  it('is the latest run that started, whether from the command line or the wizard', async () => {
    await addRun(deployment('window'), 'failed');
    await addRun(deployment('command-line'), 'failed');
    // it was requested and then declined, so there is no journal
    await saveRunRequest(workspace, await workspace.newRun(), deployment('declined'));
    expect(await latestRequest(workspace)).toEqual(deployment('command-line'));
  });

  it('is never a `barque verify` run', async () => {
    await addRun(deployment('built'), 'success');
    await addRun({ ...common, operation: 'verify', spec: 'looked at', bundle: '/b', accepted: [] }, 'failed');
    expect(await latestRequest(workspace)).toEqual(deployment('built'));
    expect(await latestDeployRequest(workspace)).toEqual(deployment('built'));
  });

  it('does not exist after nodes were removed, since an earlier deployment would add them again', async () => {
    await addRun(deployment('with w2'), 'success');
    await addRun({ ...common, operation: 'leave', nodes: ['w2'], spec: 'with w2' }, 'success');
    await addRun({ ...common, operation: 'verify', spec: 'without w2', bundle: '/b', accepted: [] }, 'failed');
    expect(await latestRequest(workspace)).toBeUndefined();
    await addRun(deployment('with w3'), 'failed');
    expect(await latestRequest(workspace)).toEqual(deployment('with w3'));
  });

  it('is an application’s interrupted or failed run, until a later one of that application has succeeded', async () => {
    const app = (action: 'update' | 'rollback', name: string) =>
      ({ ...common, operation: 'app', action, name, requestedAt: 'now', spec: 'built' }) satisfies RunRequest;
    await addRun(deployment('built'), 'success');
    await addRun({ ...common, operation: 'renew', spec: 'built' }, 'failed');
    await addRun(app('update', 'shop'));
    await addRun(app('update', 'other'), 'success');
    expect(await latestRequest(workspace)).toEqual(app('update', 'shop'));
    await addRun(app('rollback', 'shop'), 'failed');
    expect(await latestRequest(workspace)).toEqual(app('rollback', 'shop'));
    await addRun(app('rollback', 'shop'), 'success');
    expect(await latestRequest(workspace)).toMatchObject({ operation: 'renew' });
  });

  it('is an application’s interrupted update after a staging, which ends only earlier stagings', async () => {
    const app = (action: 'update' | 'stage') =>
      ({ ...common, operation: 'app', action, name: 'shop', requestedAt: 'now', spec: 'built' }) satisfies RunRequest;
    await addRun(deployment('built'), 'success');
    await addRun(app('update'));
    await addRun(app('stage'), 'failed');
    expect(await latestRequest(workspace)).toEqual(app('stage'));
    await addRun(app('stage'), 'success');
    expect(await latestRequest(workspace)).toEqual(app('update'));
    await addRun(app('stage'), 'failed');
    await addRun(app('update'), 'success');
    expect(await latestRequest(workspace)).toEqual(deployment('built'));
  });

  it('is not a failed shutdown once a later start has succeeded', async () => {
    const requestFor = (operation: 'shut-down' | 'start') => ({ ...common, operation, spec: 'built' }) satisfies RunRequest;
    await addRun(deployment('built'), 'success');
    await addRun(requestFor('shut-down'), 'failed');
    expect(await latestRequest(workspace)).toEqual(requestFor('shut-down'));
    await addRun(requestFor('start'), 'success');
    await addRun({ ...common, operation: 'verify', spec: 'built', bundle: '/b', accepted: [] }, 'failed');
    expect(await latestRequest(workspace)).toEqual(deployment('built'));
  });

  it('is not a cancelled reset once a later run has succeeded', async () => {
    const reset = { ...common, operation: 'reset', cluster: 'prod', spec: 'built' } satisfies RunRequest;
    await addRun(deployment('built'), 'success');
    await addRun(reset, 'cancelled');
    expect(await latestRequest(workspace)).toEqual({ ...reset, cluster: '' });
    await addRun({ ...common, operation: 'verify', spec: 'built', bundle: '/b', accepted: [] }, 'success');
    expect(await latestRequest(workspace)).toEqual(deployment('built'));
  });

  it('may be a renewal of certificates, until it has succeeded', async () => {
    const renewal = { ...common, operation: 'renew', spec: 'built', groups: ['etcd'], nodes: ['m1'] } satisfies RunRequest;
    await addRun(deployment('built'), 'success');
    await addRun(renewal);
    expect(await latestRequest(workspace)).toEqual(renewal);
    expect(await latestDeployRequest(workspace)).toEqual(deployment('built'));
    await addRun(renewal, 'success');
    await addRun(deployment('later'), 'failed');
    expect(await latestRequest(workspace)).toEqual(deployment('later'));
    await addRun(renewal, 'success');
    expect(await latestRequest(workspace)).toEqual(deployment('later'));
  });
});

describe('a workspace of an earlier version', () => {
  it('resumes the wizard’s run', async () => {
    await earlierRequest(await createRun('failed'), 'window');
    await earlierIntent({});
    expect(await latestRequest(workspace)).toMatchObject({
      operation: 'deploy',
      spec: 'window',
      bundle: '/window.barque',
      by: '',
    });
  });

  it('resumes a CLI apply that came after the wizard’s run', async () => {
    await earlierRequest(await createRun('success'), 'window');
    await createRun('failed');
    await earlierIntent({ local: 'm1', skipped: [{ step: 'helm/m1', by: 'ops', at: 1 }] });
    expect(await latestRequest(workspace)).toEqual({
      operation: 'deploy',
      by: '',
      spec: 'kept spec',
      bundle: '/intent.barque',
      accepted: [],
      skipped: [{ step: 'helm/m1', by: 'ops', at: 1 }],
    });
    await addRun(deployment('new'), 'failed');
    expect(await latestRequest(workspace)).toEqual(deployment('new'));
  });

  it('resumes the wizard’s renewal', async () => {
    const run = await createRun();
    const renewal = { schema: 'barque-run/v1', spec: 's', bundle: '/b', accepted: [], renewal: { nodes: ['m1'] } };
    await writeFile(join(dirname(workspace.journalOf(run)), 'order.json'), JSON.stringify(renewal), { mode: 0o600 });
    expect(await latestRequest(workspace)).toEqual({ operation: 'renew', by: '', spec: 's', skipped: [], nodes: ['m1'] });
  });
});

it('reads the time of a request that 0.5.0 stored as `ordered`', async () => {
  const run = await createRun();
  const common = { operation: 'defrag', by: '', spec: 's', skipped: [] };
  const stored = { schema: 'barque-run/v5', order: { ...common, ordered: '20260131-093005' } };
  await writeFile(join(dirname(workspace.journalOf(run)), 'order.json'), JSON.stringify(stored), { mode: 0o600 });
  expect(await readRunRequest(workspace, run)).toEqual({ ...common, requestedAt: '20260131-093005' });
});

it('the stored request of a run is refused if it is corrupt, from a newer version, or a symlink', async () => {
  const run = await createRun();
  const path = join(dirname(workspace.journalOf(run)), 'order.json');
  const forms = [
    ['{}', 'workspace.broken'],
    ['{"schema":"barque-run/v9"}', 'workspace.newer'],
    ['{"schema":"barque-run/v2","order":{"operation":"reset"}}', 'workspace.broken'],
  ] as const;
  for (const [text, code] of forms) {
    await writeFile(path, text, { mode: 0o600 });
    await expect(readRunRequest(workspace, run)).rejects.toMatchObject({ problems: [{ code }] });
  }
  await rm(path);
  await writeFile(join(folder, 'planted'), '{}', { mode: 0o600 });
  await symlink(join(folder, 'planted'), path);
  await expect(readRunRequest(workspace, run)).rejects.toMatchObject({ problems: [{ code: 'workspace.link' }] });
});

describe('a long history', () => {
  const addChecks = async (count: number, outcome: Outcome): Promise<string[]> => {
    const runs: string[] = [];
    while (runs.length < count)
      runs.push(await addRun({ ...common, operation: 'verify', spec: '', bundle: '/b', accepted: [] }, outcome));
    return runs;
  };

  it('is read once, and then only its decisive runs are', async () => {
    await addRun(deployment('older'), 'success');
    const deployed = await addRun(deployment('first'), 'success');
    const [early = '', ...later] = await addChecks(25, 'success');
    const shutdown = await addRun({ ...common, operation: 'shut-down', spec: '' }, 'success');
    await addChecks(25, 'failed');
    const running = await addRun(deployment('second'));
    expect(await listDecisiveRuns(workspace)).toEqual([deployed, shutdown, running]);
    for (const run of [early, ...later]) await writeFile(join(dirname(workspace.journalOf(run)), 'order.json'), '{}');
    expect(await listDecisiveRuns(workspace)).toEqual([deployed, shutdown, running]);
    expect(await readClusterCondition(workspace)).toMatchObject({ kind: 'shut-down' });
    expect(await latestDeployRequest(workspace)).toEqual(deployment('second'));
    const last = (await addChecks(25, 'success')).at(-1);
    expect(await listDecisiveRuns(workspace)).toEqual([deployed, shutdown, running, last]);
  });

  it.each(['\0', '{"schema":"barque-history/v1","through":"20990101-000000-000-00000000","runs":[]}'])(
    'is read again if its summary is damaged or of other runs: %j',
    async (text) => {
      await addRun(deployment('first'), 'success');
      await addChecks(25, 'success');
      await writeFile(join(workspace.dir, 'history.json'), text, { mode: 0o600 });
      expect(await latestDeployRequest(workspace)).toEqual(deployment('first'));
    },
  );
});
