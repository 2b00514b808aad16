import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { type Practice, startPractice } from '../simulator/practice.fixture.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { executeOperation, type RunOptions } from './runner.ts';
import { latestDeployRequest, readRunRequest } from '../workspace/journal/run-request.ts';
import { openHostKeys } from '../ssh/host-keys.ts';
import { createWorkspace, type Workspace } from '../workspace/workspace.ts';
import { collectExportFiles } from '../reports/export/contents.fixture.ts';
import { healthy } from '../../../shared/reports/report.fixture.ts';
import { gatherReport } from '../reports/export/report.ts';
import { readRunState } from '../workspace/journal/run-state.ts';
import { readRecord } from '../workspace/record.ts';

const { signal } = new AbortController();
let practice: Practice;
let workspace: Workspace;
beforeEach(async () => {
  practice = await startPractice(1, 0, 1000, 'memory');
  vi.stubEnv('BARQUE_TRUSTED_KEYS', join(practice.folder, 'trusted-keys'));
  // not a practice workspace, where bundle signatures are ignored
  workspace = await createWorkspace(join(practice.folder, 'real'), 'practice', {});
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await practice.close();
});

interface RunOverrides extends Partial<RunOptions> {
  readonly operation?: 'deploy' | 'verify';
  readonly bundle?: string;
  readonly accepted?: Acceptance[];
}

/** Starts a run as the CLI and the UI do. `end` is its outcome, or the codes of the problems that blocked it. */
async function startRun(
  { operation = 'deploy', bundle = practice.hosts.bundle, accepted = [], ...overrides }: RunOverrides = {},
  confirms = true,
) {
  const { hosts } = practice;
  const run = await workspace.newRun();
  const options: RunOptions = {
    connectOptions: {
      secrets: () => Promise.resolve(hosts.credentials.password),
      hostKeys: await openHostKeys(workspace.knownHosts),
      local: undefined,
      simulatedTransport: hosts.transport,
      onFirstContact: () => true,
      ask: () => Promise.reject(new Error('nobody to ask')),
    },
    maskSecrets: (text) => text,
    addToMask: () => undefined,
    who: 'ops@laptop',
    workspace,
    run,
    spec: practice.spec,
    yaml: `# ours\n${hosts.specYaml}`,
    request: { operation, bundle, accepted },
    ...overrides,
  };
  const listener = { event: () => undefined, confirm: () => Promise.resolve(confirms) };
  const end = await executeOperation(options, listener, signal).then(
    (result) => (result === 'declined' ? result : result.outcome),
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code }) => code) : error),
  );
  return { run, end };
}

describe('a run', () => {
  it('does not reuse the approval of one unsigned bundle for another bundle', async () => {
    expect((await startRun()).end).toEqual(['bundle.unsigned']);
    expect((await startRun({ allowUnsigned: true })).end).toBe('success');
    const accepted = (await latestDeployRequest(workspace))?.accepted ?? [];
    expect(accepted.map(({ code }) => code)).toContain('bundle.unsigned');
    expect((await startRun({ accepted })).end, 'the same bundle').toBe('success');

    await appendFile(join(practice.hosts.bundle, 'barque.json'), '\n');
    expect((await startRun({ accepted })).end).toEqual(['bundle.unsigned']);
    expect((await startRun({ accepted, allowUnsigned: true })).end).toBe('success');
  });

  it('saves check and test results for the report, whose digests match the exported files', async () => {
    const first = await startRun({ allowUnsigned: true });
    const second = await startRun({ allowUnsigned: true });
    const { spec } = practice;
    const report = await gatherReport(workspace, spec, healthy, signal);
    expect(report.nodes[0]?.hardware?.os.id).toBe('debian');
    expect(report.accepted[0]?.problem?.code).toBe('bundle.unsigned');
    const tested = (title: string) => report.testRecords?.find(({ step }) => step.title === title);
    expect(tested('nodes-ready')).toMatchObject({ run: second.run, step: { lastOutput: '1/1 Ready' } });
    // the second run added no node and started no pods
    expect(report.preflight?.run).toBe(first.run);
    expect(tested('pod-network')?.run).toBe(first.run);
    const files = await collectExportFiles(workspace, {
      spec,
      report,
      certificates: {},
      secrets: undefined,
      passphrase: undefined,
    });
    const readExported = (name: string) => Buffer.from(files.find(({ path }) => path === name)?.content ?? []).toString();
    const cited = [...readExported('report.en.md').matchAll(/(\S+) in the export, SHA-256 (\w+)/g)];
    expect(new Set(cited.map(([, file]) => file)).size).toBe(3);
    for (const [, file = '', digest = ''] of cited) expect(readExported('SHA256SUMS')).toContain(`${digest}  ${file}\n`);
  });

  it('stops before an irreversible step once the maintenance window has ended, and resumes in the next one', async () => {
    const { run, end } = await startRun({ allowUnsigned: true, until: 1 });
    const { problems, counts } = await readRunState(workspace, run, signal);
    expect([end, problems]).toMatchObject(['cancelled', [{ code: 'run.window-over', params: { steps: ['init/master-1'] } }]]);
    expect(counts.changed).toBeGreaterThan(0);
    expect((await readRecord(workspace.dir))?.stage).toBe('before-init');
    expect((await startRun({ allowUnsigned: true, until: Date.now() + 86_400_000 })).end).toBe('success');
    expect((await startRun({ allowUnsigned: true, until: 1 })).end, 'no irreversible step is left').toBe('success');
  });

  it('stores its request: user, spec, bundle, manifest digest, accepted findings and skipped steps', async () => {
    const skipped = [{ step: 'helm/master-1', by: 'ops@laptop', at: 1 }];
    const otherAcceptance = {
      check: 'system',
      code: 'check.firewall',
      by: 'Li',
      reason: 'for another bundle',
      manifest: `sha256:${'0'.repeat(64)}`,
    };
    const { run, end } = await startRun({ allowUnsigned: true, accepted: [otherAcceptance], skipped });
    expect(end).toBe('success');
    expect(await readRunRequest(workspace, run)).toMatchObject({
      operation: 'deploy',
      by: 'ops@laptop',
      spec: `# ours\n${practice.hosts.specYaml}`,
      bundle: practice.hosts.bundle,
      manifest: expect.stringMatching(/^sha256:[0-9a-f]{64}$/) as string,
      accepted: [{ code: 'bundle.unsigned' }, { code: 'bundle.untrusted' }],
      skipped,
    });
    const verified = await startRun({ operation: 'verify', allowUnsigned: true });
    expect(verified.end, 'a step was skipped').toEqual(['run.not-finished']);
    expect(await readRunRequest(workspace, verified.run)).toMatchObject({ operation: 'verify' });
  });

  it('is not offered for resuming if it was declined or never reached a host', async () => {
    expect((await startRun({ allowUnsigned: true }, false)).end).toBe('declined');
    const missing = await startRun({ bundle: join(practice.folder, 'nothing') });
    expect(missing.end).toEqual(['bundle.missing']);
    expect(await readRunRequest(workspace, missing.run)).toMatchObject({ bundle: join(practice.folder, 'nothing') });
    expect(await latestDeployRequest(workspace)).toBeUndefined();
  });

  it('ignores accepted findings in the intent.json of an older release', async () => {
    const intent = {
      schema: 'barque-intent/v1',
      bundle: practice.hosts.bundle,
      local: 'master-1',
      accepted: [{ check: 'bundle-signature', code: 'bundle.unsigned', by: 'x', reason: 'y' }],
    };
    await writeFile(join(workspace.dir, 'intent.json'), JSON.stringify(intent), { mode: 0o600 });
    await workspace.saveSpec(practice.hosts.specYaml);
    const request = await latestDeployRequest(workspace);
    expect(request).toMatchObject({ bundle: practice.hosts.bundle });
    expect(JSON.stringify(request)).not.toContain('local');
    expect((await startRun({ accepted: request?.accepted ?? [] })).end, 'the acceptances name no bundle').toEqual([
      'bundle.unsigned',
    ]);
    expect(await readFile(join(workspace.dir, 'intent.json'), 'utf8')).toBe(JSON.stringify(intent));
  });
});
