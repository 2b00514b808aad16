import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { Step } from '../../../shared/plan/plan.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { changesOf, type Deployment, diffPlan } from './deployment.ts';
import { type Asked, changes, Operator, type PreparedOptions, takes } from './prepared.fixture.ts';
import { shownOn } from '../simulator/cluster-view.fixture.ts';
import { practise } from '../simulator/practise.fixture.ts';
import { Pause } from '../util/scheduler/pause.ts';
import { readRecord } from '../workspace/record.ts';

const { signal } = new AbortController();
let operator: Operator;
afterEach(() => operator.close());

const harm = (host: string) => operator.practice.hosts.harm(host);
const recorded = () => readRecord(operator.practice.workspace.dir);
const problemsOf = (attempt: Promise<unknown>): Promise<unknown> =>
  attempt.then(
    () => 'none',
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code, host = '' }) => `${code} ${host}`) : error),
  );
const nobody = (): undefined[] => operator.practice.hosts.all.map(() => undefined);
const initStarts = ({ verb, args }: Asked): boolean => verb === 'start' && args.includes('init');

/** Prepares a deployment and carries it out. */
async function deployed(options: PreparedOptions = {}) {
  const { deployment, asked } = await operator.prepare(options);
  asked.length = 0;
  return { deployment, asked, result: await operator.carryOut(deployment) };
}
/** Replaces every blob of the bundle with garbage. */
async function spoilBundle(): Promise<void> {
  const blobs = join(operator.practice.hosts.bundle, 'blobs');
  for (const entry of await readdir(blobs, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) await writeFile(join(entry.parentPath, entry.name), 'rubbish');
}

describe('the leases of the nodes', () => {
  it('are taken on all nodes before anything is changed, and released at the end', async () => {
    operator = new Operator(await practise(1, 1, 1000, 'memory'));
    let atFirstChange: Promise<unknown> | undefined;
    const before = async (one: Asked) => {
      if (changes(one)) await (atFirstChange ??= operator.leases());
    };
    const { asked, result } = await deployed({ before });
    expect(result).toMatchObject({ outcome: 'success', problems: [] });
    const ours = expect.objectContaining({ owner: operator.practice.workspace.cluster.uid, life: 'alive' }) as unknown;
    expect(await atFirstChange).toEqual([ours, ours]);
    expect(asked.filter(takes).map(({ host }) => host)).toEqual(['master-1', 'worker-1']);
    expect(asked.findLastIndex(takes)).toBeLessThan(asked.findIndex(changes));
    expect(await operator.leases()).toEqual(nobody());
  });

  it('are all released if one host is in use by another run; nothing is changed, and no cluster is recorded', async () => {
    operator = new Operator(await practise(1, 2, 1000, 'memory'));
    const { deployment, asked } = await operator.prepare();
    await operator.hold('worker-1');
    expect(await problemsOf(operator.carryOut(deployment))).toEqual(['node.held worker-1']);
    expect(asked.filter(changes)).toEqual([]);
    expect(await recorded()).toBeUndefined();
    expect(await operator.leases()).toEqual([undefined, expect.objectContaining({ who: 'li@bastion' }), undefined]);
  });

  it.each<[string, (run: string) => string]>([
    ['record', () => join(operator.practice.workspace.dir, 'cluster-record.json')],
    ['journal', (run) => operator.practice.workspace.journalOf(run)],
  ])('are released if the workspace cannot store its %s, and nothing is changed', async (_, pathOf) => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    const { deployment, asked } = await operator.prepare();
    const run = await operator.practice.workspace.newRun();
    await mkdir(pathOf(run), { recursive: true });
    expect(await problemsOf(operator.carryOut(deployment, { run }))).toHaveLength(1);
    expect(asked.filter(changes)).toEqual([]);
    expect(await operator.leases()).toEqual([undefined]);
  });

  it('are taken again after a lost host has come back', async () => {
    operator = new Operator(await practise(1, 0));
    const { hosts } = operator.practice;
    const { deployment } = await operator.prepare();
    const run = await operator.practice.workspace.newRun();
    const pausing = new Pause();
    const seen: unknown[] = [];
    const lookAtLease = async () => {
      seen.push(...(await operator.leases()));
      pausing.continue();
    };
    const observer = (event: RunEvent) => {
      if (!('step' in event) || event.step !== 'runtime/master-1') return;
      if (event.type === 'step-started') hosts.inject('master-1', 'connection-lost');
      if (event.type === 'step-waiting') hosts.mend('master-1', 'connection-lost');
      if (event.type !== 'step-finished') return;
      // a paused run starts no further step, so it cannot end before it was observed
      pausing.pause();
      void lookAtLease();
    };
    const result = await operator.carryOut(deployment, { run, observer, pausing });
    expect(result).toMatchObject({ outcome: 'success', problems: [] });
    expect(seen).toEqual([expect.objectContaining({ run, life: 'alive' })]);
  });

  it('are not taken, and no blob is verified, if there is nothing to change', async () => {
    operator = new Operator(await practise(1, 1, 1000, 'memory'));
    expect((await deployed()).result.outcome).toBe('success');
    await spoilBundle();
    const { deployment, asked, result } = await deployed();
    expect([result.outcome, changesOf(deployment)]).toEqual(['success', []]);
    expect(asked.filter((one) => takes(one) || changes(one))).toEqual([]);
  });

  it('are not taken if the bundle is damaged', async () => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    const { deployment, asked } = await operator.prepare();
    await spoilBundle();
    asked.length = 0;
    expect(String(await problemsOf(operator.carryOut(deployment)))).toMatch(/^bundle\./);
    expect(asked).toEqual([]);
  });
});

describe('the record of the cluster', () => {
  it('does not exist before the leases, is `preparing` before the first change, `founding` before kubeadm starts, and `standing` at the end', async () => {
    operator = new Operator(await practise(1, 1, 1000, 'memory'));
    const stages = new Map<string, Promise<string | undefined>>();
    const note = async (when: string) => {
      const stage = stages.get(when) ?? recorded().then((record) => record?.stage);
      stages.set(when, stage);
      await stage;
    };
    const before = async (one: Asked) => {
      if (takes(one)) await note('lease');
      if (changes(one)) await note('change');
      if (initStarts(one)) await note('init');
    };
    const { result } = await deployed({ before });
    expect(result.outcome).toBe('success');
    expect([...stages.keys()]).toEqual(['lease', 'change', 'init']);
    expect(await Promise.all(stages.values())).toEqual([undefined, 'preparing', 'founding']);
    const record = await recorded();
    expect(record).toMatchObject({ stage: 'standing', left: [], nodes: [{ joined: true }, { joined: true }] });
    expect(record?.seen?.uid).toBe((await shownOn(operator.practice, 'master-1'))?.uid);
  });

  it('has what was seen at the beginning if a run changes nothing: the cluster is not asked twice', async () => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    await deployed();
    const before = await recorded();
    const { asked, result } = await deployed();
    expect(result.outcome).toBe('success');
    expect(asked.filter(({ verb }) => verb === 'facts')).toEqual([]);
    expect((await recorded())?.seen).toMatchObject({ uid: before?.seen?.uid });
  });

  it('stays `founding` if a run fails after kubeadm has started', async () => {
    operator = new Operator(await practise(1, 1, 1000, 'memory'));
    operator.practice.hosts.inject('worker-1', 'join-fails');
    const { result } = await deployed();
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'command.failed', host: 'worker-1' }] });
    const record = await recorded();
    expect(record).toMatchObject({ stage: 'founding', nodes: [{ joined: false }, { joined: false }] });
    expect(record).not.toHaveProperty('seen');
    expect(await readdir(operator.practice.workspace.exports)).toEqual([]);
  });

  it('stays `preparing` if a run fails before that', async () => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    const { deployment } = await operator.prepare();
    operator.practice.hosts.inject('master-1', 'disk-full');
    expect((await operator.carryOut(deployment)).outcome).toBe('failed');
    expect((await recorded())?.stage).toBe('preparing');
  });
});

describe('a run', () => {
  it('does not start kubeadm init if the master has completed a cluster since it was observed', async () => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    const before = (one: Asked) => {
      if (initStarts(one)) harm('master-1').writeFile(layout.completed, '');
    };
    const { result } = await deployed({ before });
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'command.guarded', host: 'master-1' }] });
    expect(await shownOn(operator.practice, 'master-1')).toBeUndefined();
  });

  it('leaves out a step that is to be skipped, and records whose decision it was', async () => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    const { deployment } = await operator.prepare();
    const events: RunEvent[] = [];
    const skipped = [{ step: 'helm/master-1', by: 'li@laptop', at: 7 }];
    const result = await operator.carryOut(deployment, { skipped, observer: (event) => events.push(event) });
    expect(result).toMatchObject({ outcome: 'success', skipped: ['helm/master-1'] });
    expect(events).toContainEqual(
      expect.objectContaining({ type: 'step-skipped', step: 'helm/master-1', by: 'li@laptop', decided: 7 }),
    );
    expect(events.at(-1)).toMatchObject({ type: 'run-finished', outcome: 'success', skipped: ['helm/master-1'] });
    expect(harm('master-1').readFile(`${layout.bin}/helm`)).toBeUndefined();
    expect((await recorded())?.left).toEqual(['helm/master-1']);
  });

  it('that is cancelled after its last step ends as cancelled, and says so in its journal', async () => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    const { deployment } = await operator.prepare();
    const abort = new AbortController();
    const events: RunEvent[] = [];
    const observer = (event: RunEvent) => {
      events.push(event);
      if (events.filter(({ type }) => type === 'step-finished').length === deployment.plan.steps.length) abort.abort();
    };
    expect(await operator.carryOut(deployment, { observer }, abort.signal)).toMatchObject({ outcome: 'cancelled', problems: [] });
    expect(events.at(-1)).toMatchObject({ type: 'run-finished', outcome: 'cancelled' });
    expect(await operator.leases()).toEqual(nobody());
  });

  it('fails if the files for the hand-over cannot be written; then the cluster is not recorded as finished', async () => {
    operator = new Operator(await practise(1, 0, 1000, 'memory'));
    const { workspace } = operator.practice;
    const { deployment } = await operator.prepare();
    await rm(workspace.exports, { recursive: true });
    await writeFile(workspace.exports, '');
    const events: RunEvent[] = [];
    const result = await operator.carryOut(deployment, { observer: (event) => events.push(event) });
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'workspace.unusable' }] });
    expect(events.at(-1)).toMatchObject({ type: 'run-finished', outcome: 'failed', problems: [{ code: 'workspace.unusable' }] });
    expect((await recorded())?.stage).toBe('founding');
    expect(await operator.leases()).toEqual([undefined]);
  });
});

describe('a step that was done already', () => {
  const pathOf = (host: string) => `/etc/barque-test/${host}`;
  const step = (title: string, host: string, ...needs: string[]): Step => ({
    ...{ id: `${title}/${host}`, phase: 'prepare', title, host, needs, risk: 'reversible', skippable: false, priority: 1 },
    resources: [{ kind: 'file', path: pathOf(host), mode: 0o644, content: 'ours' }],
  });
  /** Each is on its own host, so the hosts that were changed show which steps ran. */
  const steps = [
    step('prepare', 'master-1'),
    step('time', 'worker-1', 'prepare/master-1'),
    step('runtime', 'worker-2', 'time/worker-1'),
    step('images', 'worker-3'),
  ];
  let deployment: Deployment;
  let touched: string[];

  beforeEach(async () => {
    operator = new Operator(await practise(1, 3, 1000, 'memory'));
    for (const host of ['worker-1', 'worker-2', 'worker-3']) harm(host).writeFile(pathOf(host), 'ours');
    const real = (await operator.prepare()).deployment;
    const plan = { ...real.plan, steps };
    const diffs = await diffPlan(plan, (host) => real.contextOf(host, () => undefined, signal));
    touched = [];
    const contextOf: Deployment['contextOf'] = (host, ...more) => {
      touched.push(host);
      return real.contextOf(host, ...more);
    };
    deployment = { ...real, plan, diffs, contextOf };
  });

  it('runs if any step before it was changed in this run', async () => {
    expect(changesOf(deployment).map(({ id }) => id)).toEqual(['prepare/master-1']);
    const { outcome, steps: ended } = await operator.carryOut(deployment);
    expect(outcome).toBe('success');
    expect(Object.fromEntries(ended)).toEqual({
      'prepare/master-1': 'changed',
      'time/worker-1': 'satisfied',
      'runtime/worker-2': 'satisfied',
      'images/worker-3': 'satisfied',
    });
    expect(touched).toEqual(['master-1', 'worker-1', 'worker-2']);
    expect(harm('master-1').readFile(pathOf('master-1'))).toBe('ours');
  });

  it('does not run if the step before it changed nothing', async () => {
    harm('master-1').writeFile(pathOf('master-1'), 'ours');
    expect((await operator.carryOut(deployment)).steps.get('prepare/master-1')).toBe('satisfied');
    expect(touched).toEqual(['master-1']);
  });
});
