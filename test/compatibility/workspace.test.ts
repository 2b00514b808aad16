import { chmod, cp, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openEngine } from '../../electron/engine/api/engine.ts';
import { listBackups } from '../../electron/engine/workspace/backups/backups.ts';
import { snapshotBlobs } from '../../electron/engine/workspace/backups/snapshot-blobs.ts';
import { latestDeployRequest, readRunRequest } from '../../electron/engine/workspace/journal/run-request.ts';
import { readRunState } from '../../electron/engine/workspace/journal/run-state.ts';
import { hasDeploymentStarted, readRecord, readRecordAt } from '../../electron/engine/workspace/record.ts';
import { parseSpecOrThrow } from '../../electron/engine/workspace/spec-text.ts';
import { openWorkspace, type Workspace } from '../../electron/engine/workspace/workspace.ts';
import { draftToSpec } from '../../shared/spec/draft/to-spec.ts';
import { explain } from '../../shared/problems/problem.ts';
import { releaseNames, releasesFolder } from './interface.ts';
import { stored } from './write-workspace.ts';

const { signal } = new AbortController();
const nodes = ['master-1', 'worker-1'];
/** The first release stored no cluster record and had no backups. */
const firstRelease = 'd10c1bf';

describe.each(await releaseNames())('a workspace written by release %s', (release) => {
  let folder: string;
  let workspace: Workspace;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'barque-release-'));
    const dir = join(folder, 'workspace');
    await cp(join(releasesFolder, release, 'workspace'), dir, { recursive: true });
    // git does not store these file modes
    for (const name of ['.', ...(await readdir(dir, { recursive: true }))]) await chmod(join(dir, name), 0o700);
    await chmod(join(dir, 'vault.json'), 0o600);
    workspace = await openWorkspace(dir);
    await workspace.vault.unlock(stored.passphrase);
  });
  afterAll(() => rm(folder, { recursive: true, force: true }));

  test('has a vault that only its passphrase opens, with the secrets and the keys of the cluster', async () => {
    const { vault } = await openWorkspace(workspace.dir);
    await expect(vault.unlock('another passphrase')).rejects.toThrow('vault.');
    expect(await vault.state()).toBe('locked');
    expect(await workspace.vault.get(stored.secret.name)).toBe(stored.secret.value);
    expect(await workspace.vault.get('pki.kubernetes-ca.key')).toContain('PRIVATE KEY');
  });

  test('has a spec and an equivalent draft', async () => {
    const spec = parseSpecOrThrow(await workspace.readSpec());
    expect(spec.nodes.map(({ name }) => name)).toEqual(nodes);
    expect(draftToSpec((await workspace.readDraft()) ?? expect.unreachable())).toMatchObject({ spec });
    expect(await hasDeploymentStarted(workspace.dir)).toBe(true);
  });

  test('has readable runs with their requests, and an error message for the failed run', async () => {
    const runs = await workspace.runs();
    const [failed, resumed] = await Promise.all(runs.map((run) => readRunState(workspace, run, signal)));
    expect([failed?.status, resumed?.status]).toEqual(['failed', 'success']);
    const problem = failed?.problems[0] ?? expect.unreachable();
    expect(problem.host).toBe('worker-1');
    expect(explain(problem, 'en').found).toContain('exit status 1');
    const requests = await Promise.all(runs.map((run) => readRunRequest(workspace, run)));
    expect(requests.map((request) => request?.operation)).toEqual([
      'deploy',
      'deploy',
      ...(release === firstRelease ? [] : ['back-up']),
    ]);
    expect(await latestDeployRequest(workspace)).toMatchObject({ spec: await workspace.readSpec() });
  });

  test('opens as a deployed cluster in the UI', async () => {
    const engine = openEngine({ home: join(folder, 'home'), config: join(folder, 'config'), host: 'web', version: '0' });
    onTestFinished(() => engine.close());
    expect(await engine.api['clusters.open']({ dir: workspace.dir }, signal)).toMatchObject({ stage: 'finished' });
  });

  if (release === firstRelease) return;

  test('has a readable cluster record', async () => {
    const record = await readRecord(workspace.dir);
    expect(record).toMatchObject({ stage: 'deployed', founder: 'master-1', nodes: nodes.map((name) => ({ name })) });
    expect(record?.spec.certificates.algorithm).toBe('ecdsa-p256');
  });

  test('has the record as the failed deployment left it', async () => {
    expect(await readRecordAt(workspace, 0)).toMatchObject({ stage: 'init-started' });
  });

  test('has a backup whose snapshot is decrypted and verified', async () => {
    const backups = await listBackups(workspace);
    expect(backups).toMatchObject([{ cluster: workspace.cluster.uid, record: { stage: 'deployed' } }]);
    const digests = backups.map(({ snapshot }) => snapshot.digest);
    await expect(snapshotBlobs(workspace, backups).verify(digests, { signal })).resolves.toBeUndefined();
  });
});
