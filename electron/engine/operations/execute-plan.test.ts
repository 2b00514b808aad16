import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { Step } from '../../../shared/plan/plan.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { listChangingSteps, type Deployment, diffPlan } from './deployment.ts';
import { type HostRequest, isChangeRequest, Operator, type PreparedOptions, isLeaseRequest } from './prepared.fixture.ts';
import { readClusterView } from '../simulator/cluster-view.fixture.ts';
import { startPractice } from '../simulator/practice.fixture.ts';
import { Pause } from '../util/scheduler/pause.ts';
import { readRecord } from '../workspace/record.ts';

const { signal } = new AbortController();
let operator: Operator;
afterEach(() => operator.close());

const hostControl = (host: string) => operator.practice.hosts.onHost(host);
const storedRecord = () => readRecord(operator.practice.workspace.dir);
const problemCodes = (attempt: Promise<unknown>): Promise<unknown> =>
  attempt.then(
    () => 'none',
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code, host = '' }) => `${code} ${host}`) : error),
  );
const noLeases = (): undefined[] => operator.practice.hosts.all.map(() => undefined);
const startsKubeadmInit = ({ verb, args }: HostRequest): boolean => verb === 'start' && args.includes('init');

/** Plans a deployment and executes it. */
async function deploy(options: PreparedOptions = {}) {
  const { deployment, requests } = await operator.prepare(options);
  requests.length = 0;
  return { deployment, requests, result: await operator.execute(deployment) };
}
/** Replaces every blob of the bundle with garbage. */
async function corruptBundle(): Promise<void> {
  const blobs = join(operator.practice.hosts.bundle, 'blobs');
  for (const entry of await readdir(blobs, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) await writeFile(join(entry.parentPath, entry.name), 'rubbish');
}

describe('the leases that lock nodes during a run', () => {
  it('are taken on all nodes before anything is changed, and released at the end', async () => {
    operator = new Operator(await startPractice(1, 1, 1000, 'memory'));
    let atFirstChange: Promise<unknown> | undefined;
    const before = async (request: HostRequest) => {
      if (isChangeRequest(request)) await (atFirstChange ??= operator.leases());
    };
    const { requests, result } = await deploy({ before });
    expect(result).toMatchObject({ outcome: 'success', problems: [] });
    const ownLease = expect.objectContaining({ owner: operator.practice.workspace.cluster.uid, life: 'alive' }) as unknown;
    expect(await atFirstChange).toEqual([ownLease, ownLease]);
    expect(requests.filter(isLeaseRequest).map(({ host }) => host)).toEqual(['master-1', 'worker-1']);
    expect(requests.findLastIndex(isLeaseRequest)).toBeLessThan(requests.findIndex(isChangeRequest));
    expect(await operator.leases()).toEqual(noLeases());
  });

  it('are all released if one host is in use by another run; nothing is changed, and no cluster is recorded', async () => {
    operator = new Operator(await startPractice(1, 2, 1000, 'memory'));
    const { deployment, requests } = await operator.prepare();
    await operator.hold('worker-1');
    expect(await problemCodes(operator.execute(deployment))).toEqual(['node.held worker-1']);
    expect(requests.filter(isChangeRequest)).toEqual([]);
    expect(await storedRecord()).toBeUndefined();
    expect(await operator.leases()).toEqual([undefined, expect.objectContaining({ who: 'li@bastion' }), undefined]);
  });

  it.each<[string, (run: string) => string]>([
    ['record', () => join(operator.practice.workspace.dir, 'cluster-record.json')],
    ['journal', (run) => operator.practice.workspace.journalOf(run)],
  ])('are released if the workspace cannot store its %s, and nothing is changed', async (_, pathOf) => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    const { deployment, requests } = await operator.prepare();
    const run = await operator.practice.workspace.newRun();
    await mkdir(pathOf(run), { recursive: true });
    expect(await problemCodes(operator.execute(deployment, { run }))).toHaveLength(1);
    expect(requests.filter(isChangeRequest)).toEqual([]);
    expect(await operator.leases()).toEqual([undefined]);
  });

  it('are taken again after a lost host reconnects', async () => {
    operator = new Operator(await startPractice(1, 0));
    const { hosts } = operator.practice;
    const { deployment } = await operator.prepare();
    const run = await operator.practice.workspace.newRun();
    const pausing = new Pause();
    const leases: unknown[] = [];
    const captureLeases = async () => {
      leases.push(...(await operator.leases()));
      pausing.continue();
    };
    const observer = (event: RunEvent) => {
      if (!('step' in event) || event.step !== 'runtime/master-1') return;
      if (event.type === 'step-started') hosts.injectFault('master-1', 'connection-lost');
      if (event.type === 'step-waiting') hosts.clearFault('master-1', 'connection-lost');
      if (event.type !== 'step-finished') return;
      // a paused run starts no further step, so it cannot end before the leases are read
      pausing.pause();
      void captureLeases();
    };
    const result = await operator.execute(deployment, { run, observer, pausing });
    expect(result).toMatchObject({ outcome: 'success', problems: [] });
    expect(leases).toEqual([expect.objectContaining({ run, life: 'alive' })]);
  });

  it('are not taken, and no blob is verified, if there is nothing to change', async () => {
    operator = new Operator(await startPractice(1, 1, 1000, 'memory'));
    expect((await deploy()).result.outcome).toBe('success');
    await corruptBundle();
    const { deployment, requests, result } = await deploy();
    expect([result.outcome, listChangingSteps(deployment)]).toEqual(['success', []]);
    expect(requests.filter((request) => isLeaseRequest(request) || isChangeRequest(request))).toEqual([]);
  });

  it('are not taken if the bundle is damaged', async () => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    const { deployment, requests } = await operator.prepare();
    await corruptBundle();
    requests.length = 0;
    expect(String(await problemCodes(operator.execute(deployment)))).toMatch(/^bundle\./);
    expect(requests).toEqual([]);
  });
});

describe('the cluster record', () => {
  it('is written after the leases are taken, and advances its stage before the first change, before kubeadm init and at the end', async () => {
    operator = new Operator(await startPractice(1, 1, 1000, 'memory'));
    const stages = new Map<string, Promise<string | undefined>>();
    const captureStage = async (when: string) => {
      const stage = stages.get(when) ?? storedRecord().then((record) => record?.stage);
      stages.set(when, stage);
      await stage;
    };
    const before = async (request: HostRequest) => {
      if (isLeaseRequest(request)) await captureStage('lease');
      if (isChangeRequest(request)) await captureStage('change');
      if (startsKubeadmInit(request)) await captureStage('init');
    };
    const { result } = await deploy({ before });
    expect(result.outcome).toBe('success');
    expect([...stages.keys()]).toEqual(['lease', 'change', 'init']);
    expect(await Promise.all(stages.values())).toEqual([undefined, 'before-init', 'init-started']);
    const record = await storedRecord();
    expect(record).toMatchObject({ stage: 'deployed', left: [], nodes: [{ joined: true }, { joined: true }] });
    expect(record?.seen?.uid).toBe((await readClusterView(operator.practice, 'master-1'))?.uid);
  });

  it('is updated without querying the cluster a second time if a run changes nothing', async () => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    await deploy();
    const before = await storedRecord();
    const { requests, result } = await deploy();
    expect(result.outcome).toBe('success');
    expect(requests.filter(({ verb }) => verb === 'facts')).toEqual([]);
    expect((await storedRecord())?.seen).toMatchObject({ uid: before?.seen?.uid });
  });

  it('stays in the bootstrap stage if a run fails after kubeadm init has started', async () => {
    operator = new Operator(await startPractice(1, 1, 1000, 'memory'));
    operator.practice.hosts.injectFault('worker-1', 'join-fails');
    const { result } = await deploy();
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'command.failed', host: 'worker-1' }] });
    const record = await storedRecord();
    expect(record).toMatchObject({ stage: 'init-started', nodes: [{ joined: false }, { joined: false }] });
    expect(record).not.toHaveProperty('seen');
    expect(await readdir(operator.practice.workspace.exports)).toEqual([]);
  });

  it('stays in the stage before-init if a run fails before kubeadm init', async () => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    const { deployment } = await operator.prepare();
    operator.practice.hosts.injectFault('master-1', 'disk-full');
    expect((await operator.execute(deployment)).outcome).toBe('failed');
    expect((await storedRecord())?.stage).toBe('before-init');
  });
});

describe('a run', () => {
  it('does not start kubeadm init if the master has bootstrapped a cluster since it was observed', async () => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    const before = (request: HostRequest) => {
      if (startsKubeadmInit(request)) hostControl('master-1').writeFile(layout.completed, '');
    };
    const { result } = await deploy({ before });
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'command.guarded', host: 'master-1' }] });
    expect(await readClusterView(operator.practice, 'master-1')).toBeUndefined();
  });

  it('skips a step on request, and records who decided that', async () => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    const { deployment } = await operator.prepare();
    const events: RunEvent[] = [];
    const skipped = [{ step: 'helm/master-1', by: 'li@laptop', at: 7 }];
    const result = await operator.execute(deployment, { skipped, observer: (event) => events.push(event) });
    expect(result).toMatchObject({ outcome: 'success', skipped: ['helm/master-1'] });
    expect(events).toContainEqual(
      expect.objectContaining({ type: 'step-skipped', step: 'helm/master-1', by: 'li@laptop', decided: 7 }),
    );
    expect(events.at(-1)).toMatchObject({ type: 'run-finished', outcome: 'success', skipped: ['helm/master-1'] });
    expect(hostControl('master-1').readFile(`${layout.bin}/helm`)).toBeUndefined();
    expect((await storedRecord())?.left).toEqual(['helm/master-1']);
  });

  it('ends as cancelled, also in its journal, if it is cancelled after its last step', async () => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    const { deployment } = await operator.prepare();
    const abort = new AbortController();
    const events: RunEvent[] = [];
    const observer = (event: RunEvent) => {
      events.push(event);
      if (events.filter(({ type }) => type === 'step-finished').length === deployment.plan.steps.length) abort.abort();
    };
    expect(await operator.execute(deployment, { observer }, abort.signal)).toMatchObject({ outcome: 'cancelled', problems: [] });
    expect(events.at(-1)).toMatchObject({ type: 'run-finished', outcome: 'cancelled' });
    expect(await operator.leases()).toEqual(noLeases());
  });

  it('fails, and does not record the cluster as deployed, if the exported files cannot be written', async () => {
    operator = new Operator(await startPractice(1, 0, 1000, 'memory'));
    const { workspace } = operator.practice;
    const { deployment } = await operator.prepare();
    await rm(workspace.exports, { recursive: true });
    await writeFile(workspace.exports, '');
    const events: RunEvent[] = [];
    const result = await operator.execute(deployment, { observer: (event) => events.push(event) });
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'workspace.link' }] });
    expect(events.at(-1)).toMatchObject({ type: 'run-finished', outcome: 'failed', problems: [{ code: 'workspace.link' }] });
    expect((await storedRecord())?.stage).toBe('init-started');
    expect(await operator.leases()).toEqual([undefined]);
  });
});

describe('a step whose host is already in the desired state', () => {
  const pathOf = (host: string) => `/etc/barque-test/${host}`;
  const step = (title: string, host: string, ...needs: string[]): Step => ({
    id: `${title}/${host}`,
    phase: 'prepare',
    title,
    host,
    needs,
    risk: 'reversible',
    skippable: false,
    priority: 1,
    resources: [{ kind: 'file', path: pathOf(host), mode: 0o644, content: 'ours' }],
  });
  /** Each step is on its own host, so the hosts that were contacted show which steps ran. */
  const steps = [
    step('prepare', 'master-1'),
    step('time', 'worker-1', 'prepare/master-1'),
    step('runtime', 'worker-2', 'time/worker-1'),
    step('images', 'worker-3'),
  ];
  let deployment: Deployment;
  let touched: string[];

  beforeEach(async () => {
    operator = new Operator(await startPractice(1, 3, 1000, 'memory'));
    for (const host of ['worker-1', 'worker-2', 'worker-3']) hostControl(host).writeFile(pathOf(host), 'ours');
    const real = (await operator.prepare()).deployment;
    const plan = { ...real.plan, steps };
    const diffs = await diffPlan(plan, real.contextOf, signal);
    touched = [];
    const contextOf: Deployment['contextOf'] = (host, ...more) => {
      touched.push(host);
      return real.contextOf(host, ...more);
    };
    deployment = { ...real, plan, diffs, contextOf };
  });

  it('runs if a step that it depends on, directly or not, changed something', async () => {
    expect(listChangingSteps(deployment).map(({ id }) => id)).toEqual(['prepare/master-1']);
    const { outcome, steps: outcomes } = await operator.execute(deployment);
    expect(outcome).toBe('success');
    expect(Object.fromEntries(outcomes)).toEqual({
      'prepare/master-1': 'changed',
      'time/worker-1': 'satisfied',
      'runtime/worker-2': 'satisfied',
      'images/worker-3': 'satisfied',
    });
    expect(touched).toEqual(['master-1', 'worker-1', 'worker-2']);
    expect(hostControl('master-1').readFile(pathOf('master-1'))).toBe('ours');
  });

  it('does not run if the step that it depends on changed nothing', async () => {
    hostControl('master-1').writeFile(pathOf('master-1'), 'ours');
    expect((await operator.execute(deployment)).steps.get('prepare/master-1')).toBe('satisfied');
    expect(touched).toEqual(['master-1']);
  });
});
