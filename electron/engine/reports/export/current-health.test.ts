import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { buildTestRecord } from '../../../../test/fixtures/cluster.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { saveRecord } from '../../workspace/record.ts';
import { createWorkspace, type Workspace } from '../../workspace/workspace.ts';
import { type HealthSource, checkCurrentHealth } from './current-health.ts';

const { signal } = new AbortController();
const hanging: HealthSource = { status: () => new Promise(() => undefined), mask: (text) => text, timeoutSeconds: 0 };
let folder = '';
let workspace: Workspace;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-present-'));
  workspace = await createWorkspace(join(folder, 'demo'), 'demo', {});
});
afterEach(() => rm(folder, { recursive: true }));

test('queries no host before a deployment has finished', async () => {
  const source = { ...hanging, status: () => expect.unreachable() };
  expect(await checkCurrentHealth(workspace, source, signal)).toMatchObject({ obstacles: [{ code: 'document.not-deployed' }] });
});

test('reports a timeout for a health check that hangs, and throws on cancellation', async () => {
  await saveRecord(workspace.dir, buildTestRecord(buildTestSpec()));
  expect(await checkCurrentHealth(workspace, hanging, signal)).toMatchObject({ obstacles: [{ code: 'document.check-timeout' }] });
  await expect(checkCurrentHealth(workspace, { ...hanging, timeoutSeconds: 60 }, AbortSignal.abort())).rejects.toThrow('aborted');
});
