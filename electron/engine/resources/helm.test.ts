import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { deployment, pod } from '../../../shared/cluster/apps/objects.fixture.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { superviseHelm } from './helm.ts';
import { createReconcileFixture, firstProblemOf } from './reconciling.fixture.ts';

const unit = 'helm-shop-web';
const change = { name: 'web', namespace: 'shop', revision: 'new' };
const patchSchema = z.object({ metadata: z.unknown(), data: z.object({ release: z.string() }) });

/** A master on which Helm runs, or has run. @param latest the label and the status of the latest revision */
function masterWith(latest: string, helm: 'running' | 'lost', objects: readonly object[] = []) {
  const { node, context } = createReconcileFixture();
  const [label, status] = latest.split(' ');
  const patches: unknown[] = [];
  const stored = gzipSync(JSON.stringify({ manifest: 'kept', info: { status } })).toString('base64');
  node.commands.set(unit, { argv: [], state: helm, script: { output: '', status: undefined }, cluster: 'cluster-1' });
  node.run = (argv) => {
    if (argv.includes('secrets')) return { status: 0, output: `v1 old 1 deployed \nv2 ${label} 2 ${status} \n` };
    if (argv.includes('logs')) return { status: 0, output: 'fatal: no licence\n' };
    if (argv.includes('--output=json')) return { status: 0, output: JSON.stringify({ items: objects }) };
    if (!argv.includes('patch')) return { status: 0, output: Buffer.from(stored).toString('base64') };
    const file = node.files.get('/run/barque/revision.json');
    const { metadata, data } = patchSchema.parse(JSON.parse(file?.type === 'file' ? file.content.toString() : ''));
    const revision = gunzipSync(Buffer.from(Buffer.from(data.release, 'base64').toString(), 'base64')).toString();
    patches.push([metadata, JSON.parse(revision)]);
    return { status: 0 };
  };
  return { node, context, patches, helmState: () => node.commands.get(unit)?.state };
}

const markedAsFailed = [
  [{ labels: { status: 'failed' } }, { manifest: 'kept', info: { status: 'failed', description: 'Interrupted' } }],
];

test.each([
  ['a Helm that installs the same is waited for', 'new pending-upgrade', 'running', 'running', []],
  ['one that installs something else is stopped', 'other pending-upgrade', 'running', 'lost', markedAsFailed],
  ['what a power cut has left pending is marked as failed', 'new pending-upgrade', 'lost', 'lost', markedAsFailed],
  ['a finished revision is left alone', 'other failed', 'lost', 'lost', []],
] as const)('%s', async (_, latest, before, after, patches) => {
  const master = masterWith(latest, before);
  await superviseHelm(unit, change, master.context, () => Promise.resolve());
  expect([master.helmState(), master.patches]).toEqual([after, patches]);
});

const forbidden = {
  status: 1,
  errors: 'Error from server (Forbidden): secrets is forbidden: User "kubernetes-admin" cannot list resource "secrets"',
};

test('an API server that refuses the question for a moment is asked again', async () => {
  const { node, context, patches } = masterWith('new pending-upgrade', 'lost');
  vi.spyOn(node.speed, 'pauseMs').mockReturnValue(0);
  node.run = vi.fn(node.run).mockReturnValueOnce(forbidden);
  await superviseHelm(unit, change, context, () => Promise.resolve());
  expect(patches).toEqual(markedAsFailed);
});

test('one that keeps refusing it fails the step with its answer, and Helm is not started', async () => {
  const { node, context } = masterWith('new pending-upgrade', 'lost');
  // every time limit has passed at once
  vi.spyOn(node.speed, 'factor', 'get').mockReturnValue(0);
  node.run = () => forbidden;
  const helm = vi.fn(() => Promise.resolve());
  expect(await firstProblemOf(superviseHelm(unit, change, context, helm))).toMatchObject({
    code: 'app.api-failed',
    evidence: [forbidden.errors],
  });
  expect(helm).not.toHaveBeenCalled();
});

test('a cancel stops Helm on the master', async () => {
  const { context, helmState } = masterWith('new pending-upgrade', 'running');
  const run = new AbortController();
  const cancel = () => {
    run.abort();
    return Promise.resolve().then(() => run.signal.throwIfAborted());
  };
  await expect(superviseHelm(unit, change, { ...context, signal: run.signal }, cancel)).rejects.toThrow('aborted');
  expect(helmState()).toBe('lost');
});

test('if Helm gives up, the pod and its log come first', async () => {
  const { context } = masterWith('new failed', 'lost', [deployment('web'), pod('web-1', { crashed: [1, 110] })]);
  const fail = () => Promise.reject(new ProblemError(problem('command.failed', { command: 'helm', status: 1 })));
  expect(await firstProblemOf(superviseHelm(unit, change, context, fail))).toMatchObject({
    code: 'app.pod-failed',
    params: { pod: 'shop/web-1', reason: 'CrashLoopBackOff' },
    evidence: ['fatal: no licence'],
  });
});
