import { hash } from 'node:crypto';
import { afterEach, describe, expect, it } from 'vitest';
import { type Baseline, baseline } from '../../../shared/health/baseline.ts';
import { layout } from '../../../shared/model/layout.ts';
import { formatBackupName } from '../../../shared/cluster/backups/backup.ts';
import { type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { wasDeployed } from '../workspace/journal/was-deployed.ts';
import { latestRequest } from '../workspace/journal/run-request.ts';
import { kubectl, readClusterView, readDiscarded } from '../simulator/cluster-view.fixture.ts';
import { startPractice, type Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import { readRecord } from '../workspace/record.ts';

let practice: Practice;
afterEach(() => practice.close());

const removal = (...nodes: string[]) => ({ operation: 'leave', nodes }) as const;
const without = (name: string) => ({ ...practice.spec, nodes: practice.spec.nodes.filter((row) => row.name !== name) });
const nodeNames = async () => (await readClusterView(practice, 'master-1'))?.nodes.map(({ name }) => name);
const refusals = (attempt: Promise<unknown>): Promise<unknown> =>
  attempt.then(
    () => 'none',
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code, host = '' }) => `${code} ${host}`) : error),
  );

/** Loads a deployed cluster, and returns the state of its hosts' disks before the deployment. */
async function setUpCluster(masters = 1, workers = 2) {
  const saved = await savedCluster(masters, workers);
  practice = saved.practice;
  return saved.before;
}

const webWithBudget = (node: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: default }
spec:
  template:
    spec:
      containers: [{ image: none }]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{ matchFields: [{ key: metadata.name, operator: In, values: [${node}] }] }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web, namespace: default }
spec: { minAvailable: 2, selector: { matchLabels: { k8s-app: web } } }
`;

describe('removing a worker', () => {
  it('deletes the node, cleans its host, and removes its name from the other hosts', async () => {
    const before = await setUpCluster();
    expect(await practice.operate(removal('worker-2'))).toMatchObject({ outcome: 'success', problems: [] });
    expect(await nodeNames()).toEqual(['master-1', 'worker-1']);
    expect(practice.onHost('worker-2').listDiskContents()).toEqual(before.get('worker-2'));
    expect(practice.onHost('master-1').readFile('/etc/hosts')).not.toContain('worker-2');
    expect((await readRecord(practice.workspace.dir))?.nodes.map(({ name }) => name)).toEqual(['master-1', 'worker-1']);
    expect(await practice.workspace.readSpec()).not.toContain('worker-2');
  });

  it('leaves nothing for the next apply to change, and lets the worker rejoin', async () => {
    await setUpCluster();
    await practice.operate(removal('worker-2'));
    expect(await practice.deploy({ spec: without('worker-2') })).toMatchObject({ result: { outcome: 'success' }, changes: 0 });
    expect((await practice.deploy()).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(await nodeNames()).toEqual(['master-1', 'worker-1', 'worker-2']);
  });

  it('reports the PodDisruptionBudget that blocks the drain, and succeeds if the drain is skipped', async () => {
    await setUpCluster();
    practice.onHost('master-1').writeFile('/root/web.yaml', webWithBudget('worker-2'));
    await kubectl(practice, 'master-1', 'apply', '-f', '/root/web.yaml');
    const blocked = await practice.operate(removal('worker-2'));
    expect(blocked).toMatchObject({
      outcome: 'failed',
      problems: [{ code: 'leave.held-up', params: { budgets: ['default/web'] } }],
    });
    expect(await nodeNames()).toContain('worker-2');
    const skipped = [{ step: 'drain/worker-2', by: 'li@laptop', at: 7 }];
    expect(await practice.operate(removal('worker-2'), { skipped })).toMatchObject({
      outcome: 'success',
      skipped: ['drain/worker-2'],
    });
    expect(await nodeNames()).not.toContain('worker-2');
  });

  it('cleans a worker whose join was interrupted, although only the latest apply request lists it', async () => {
    practice = await startPractice(1, 2, 1000, 'memory');
    const before = practice.onHost('worker-2').listDiskContents();
    expect((await practice.deploy({ spec: without('worker-2') })).result.problems).toEqual([]);
    const cancel = new AbortController();
    await practice.deploy({
      signal: cancel.signal,
      observer: (event) => event.type === 'step-finished' && event.step === 'kubernetes/worker-2' && cancel.abort(),
    });
    expect(await refusals(practice.operate(removal('worker-2'), { spec: without('worker-2') }))).toEqual([
      'cluster.row-removed ',
    ]);
    expect(await practice.operate(removal('worker-2'))).toMatchObject({ outcome: 'success', problems: [] });
    expect(practice.onHost('worker-2').listDiskContents()).toEqual(before);
  });
});

describe('removing a master', () => {
  it.each(['external', 'stacked'] as const)(
    'works for the bootstrap master, which can rejoin later: %s etcd',
    async (topology) => {
      const saved = await savedCluster(3, 1, { topology });
      practice = saved.practice;
      const { spec, before } = saved;
      expect(await practice.operate(removal('master-1'))).toMatchObject({ outcome: 'success', problems: [] });
      expect(practice.onHost('master-1').listDiskContents()).toEqual(before.get('master-1'));
      expect((await readClusterView(practice, 'master-2'))?.nodes.map(({ name }) => name)).toEqual([
        'master-2',
        'master-3',
        'worker-1',
      ]);
      expect(practice.onHost('master-2').readFile('/etc/barque/keepalived/keepalived.conf')).not.toContain(
        practice.hosts.all[0]?.nodeAddress,
      );
      const rest = { ...spec, nodes: spec.nodes.filter(({ name }) => name !== 'master-1') };
      expect(await practice.deploy({ spec: rest })).toMatchObject({ result: { outcome: 'success' }, changes: 0 });
      expect((await practice.deploy({ spec })).result).toMatchObject({ outcome: 'success', problems: [] });
      expect(await practice.readState(spec)).toEqual({ kind: 'running' });
    },
  );

  it('is refused if the other masters would lose quorum', async () => {
    await setUpCluster(3, 0);
    expect(await refusals(practice.operate(removal('master-1', 'master-2', 'master-3')))).toEqual(['leave.quorum ']);
    practice.onHost('master-3').cutPower();
    expect(await refusals(practice.operate(removal('master-2')))).toEqual(['leave.quorum ']);
  });

  it('needs no connection to a master that the operator declared permanently lost', async () => {
    await setUpCluster(3, 0);
    practice.onHost('master-1').cutPower();
    expect(await practice.operate({ ...removal('master-1'), gone: true })).toMatchObject({ outcome: 'success', problems: [] });
    expect(await practice.readState({ ...practice.spec, nodes: practice.spec.nodes.slice(1) })).toEqual({ kind: 'running' });
  });
});

describe('a host that the operator declared permanently lost', () => {
  it('is removed without a connection to it, but only if it does not answer', async () => {
    await setUpCluster();
    const gone = { ...removal('worker-2'), gone: true } as const;
    expect(await refusals(practice.operate(gone))).toEqual(['leave.answers worker-2']);
    practice.onHost('worker-2').cutPower();
    expect(await refusals(practice.operate(removal('worker-2')))).toEqual(['leave.unreached worker-2']);
    expect(await practice.operate(gone)).toMatchObject({ outcome: 'success', problems: [] });
    expect(await nodeNames()).toEqual(['master-1', 'worker-1']);
  });

  it('is refused by apply when it comes back, and can be reset by name', async () => {
    const before = await setUpCluster();
    practice.onHost('worker-2').cutPower();
    await practice.operate({ operation: 'leave', nodes: ['worker-2'], gone: true });
    await practice.onHost('worker-2').start();
    expect(await refusals(practice.deploy())).toEqual(['cluster.left-before worker-2']);
    expect(await practice.operate({ operation: 'reset', nodes: ['worker-2'] })).toMatchObject({
      outcome: 'success',
      problems: [],
    });
    expect(practice.onHost('worker-2').listDiskContents()).toEqual(before.get('worker-2'));
    expect(await nodeNames()).toEqual(['master-1', 'worker-1']);
  });
});

describe('a running worker under another name in the spec', () => {
  async function withNames(names: Record<string, string>) {
    // only SSH finds a host by its address
    ({ practice } = await savedCluster(1, 2, { transport: 'SSH' }));
    return { ...practice.spec, nodes: practice.spec.nodes.map((row) => ({ ...row, name: names[row.name] ?? row.name })) };
  }

  it('is not reported as a host to clean', async () => {
    const spec = await withNames({ 'worker-2': 'renamed' });
    expect(await refusals(practice.deploy({ spec }))).toEqual(['cluster.row-removed ']);
  });

  it.each([
    ['reset', 'renamed', { 'worker-2': 'renamed' }],
    ['leave', 'worker-1', { 'worker-2': 'worker-1', 'worker-1': 'worker-2' }],
  ] as const)('is not cleaned by a %s of %s', async (operation, name, names) => {
    const spec = await withNames(names);
    const refused = await refusals(practice.operate({ operation, nodes: [name] }, { spec }));
    expect(practice.onHost('worker-2').readFile(layout.kubeletConfig)).toBeDefined();
    expect(refused).toContain(`cluster.other-node ${name}`);
  });

  it('is not cleaned by a reset after it got a new IP address', async () => {
    const renamed = await withNames({ 'worker-2': 'renamed' });
    const nodeAddress = practice.hosts.all[0]?.nodeAddress.replace(/\d+$/, '77') ?? '';
    await practice.hosts.readdress(new Map([['worker-2', nodeAddress]]), { keepsOthersRunning: true });
    const spec = { ...renamed, nodes: renamed.nodes.map((row) => (row.name === 'renamed' ? { ...row, nodeAddress } : row)) };
    const refused = await refusals(practice.operate({ operation: 'reset', nodes: ['renamed'] }, { spec }));
    expect(practice.onHost('worker-2').readFile(layout.kubeletConfig)).toBeDefined();
    expect(refused).toContain('cluster.other-node renamed');
  });
});

describe('replacing a master', () => {
  const replaced = (name: string) => ({ ...removal(name), gone: 'replaced' }) as const;
  const keepalivedConfigOn = (host: string) => practice.onHost(host).readFile('/etc/barque/keepalived/keepalived.conf');
  const addressOf = (host: string) => practice.hosts.all.find(({ name }) => name === host)?.nodeAddress;

  it.each(['external', 'stacked'] as const)('rejoins a reinstalled host under the same spec entry: %s etcd', async (topology) => {
    const saved = await savedCluster(3, 1, { topology });
    practice = saved.practice;
    const { spec } = saved;
    await practice.onHost('master-1').reinstall();
    expect(await refusals(practice.deploy({ spec }))).toEqual(['cluster.emptied master-1']);
    expect(await practice.operate(replaced('master-1'), { spec })).toMatchObject({ outcome: 'success', problems: [] });
    expect(await practice.workspace.readSpec()).toContain('master-1');
    expect((await practice.deploy({ spec })).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
  });

  it('joins a different host as the replacement, and stays healthy when the old host comes back', async () => {
    ({ practice } = await savedCluster(4, 0, { spare: ['master-4'] }));
    const except = (name: string) => ({ ...practice.spec, nodes: practice.spec.nodes.filter((row) => row.name !== name) });
    practice.onHost('master-3').cutPower();
    const spec = except('master-3');
    await practice.operate(replaced('master-3'), { spec });
    expect((await practice.deploy({ spec })).result).toMatchObject({ outcome: 'success', problems: [] });
    await practice.onHost('master-3').start();
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
    // the old host still receives VRRP adverts, so it does not claim the VIP
    for (const host of ['master-1', 'master-2', 'master-4']) expect(keepalivedConfigOn(host)).toContain(addressOf('master-3'));
    expect(await refusals(practice.deploy())).toContain('cluster.left-before master-3');
  });

  it.each([
    ['drops it from the VRRP peers', undefined],
    ['keeps it as a VRRP peer while another host is off', 'worker-1'],
  ])('a reset of the old host %s, and leaves nothing to apply', async (_, off) => {
    ({ practice } = await savedCluster(3, 1));
    const spec = without('master-3');
    practice.onHost('master-3').cutPower();
    await practice.operate({ ...removal('master-3'), gone: true });
    await practice.onHost('master-3').start();
    if (off) practice.onHost(off).cutPower();
    const reset = await practice.operate({ operation: 'reset', nodes: ['master-3'] }, { spec: practice.spec });
    expect(reset).toMatchObject({ outcome: 'success' });
    if (off) await practice.onHost(off).start();
    const isPeerOf = (host: string) => keepalivedConfigOn(host)?.includes(`${addressOf('master-3')} `);
    expect(['master-1', 'master-2'].map(isPeerOf)).toEqual([off !== undefined, off !== undefined]);
    expect(await practice.deploy({ spec })).toMatchObject({ result: { outcome: 'success' }, changes: 0 });
  });

  it('a removal copies the manual edits that it overwrites on the remaining masters', async () => {
    ({ practice } = await savedCluster(3, 1));
    const path = '/etc/barque/keepalived/keepalived.conf';
    const edited = `${keepalivedConfigOn('master-1')}# edited by hand\n`;
    for (const host of ['master-1', 'master-3']) practice.onHost(host).writeFile(path, edited);
    const warnings: Problem[] = [];
    const { outcome } = await practice.operate(removal('master-3'), {
      onPlanned: (planned) => void warnings.push(...planned.warnings.map(({ problem }) => problem)),
    });
    expect(outcome).toBe('success');
    expect(keepalivedConfigOn('master-1')).not.toContain('edited by hand');
    const copies = warnings.filter(({ code }) => code === 'drift.edit-overwritten');
    expect(copies).toMatchObject([{ code: 'drift.edit-overwritten', host: 'master-1', params: { path } }]);
    expect(practice.onHost('master-1').readFile(String(copies[0]?.params['copy']))).toBe(edited);
    expect(await practice.deploy({ spec: without('master-3') })).toMatchObject({ result: { outcome: 'success' }, changes: 0 });
  });

  it.each([
    ['the node has no baseline', () => ''],
    ['the edit is older than the baseline', (before, entry) => ({ ...before, files: { ...before.files, ...entry } })],
    ['the edit follows a killed run', (before) => ({ ...before, pending: {} })],
  ] satisfies [string, (before: Baseline, entry: Baseline['files']) => unknown][])(
    'a removal copies an edit that status cannot tell, because %s',
    async (_, change) => {
      ({ practice } = await savedCluster(3, 1));
      const [host, path] = [practice.onHost('master-1'), '/etc/barque/keepalived/keepalived.conf'];
      const edited = `${host.readFile(path)}# edited by hand\n`;
      host.writeFile(path, edited);
      const entry = { digest: `sha256:${hash('sha256', edited)}`, mode: 0o600, adopted: true } as const;
      const before = baseline.parse(JSON.parse(host.readFile(layout.baseline) ?? ''));
      host.writeFile(layout.baseline, JSON.stringify(change(before, { [path]: entry })));
      expect(await practice.operate(removal('master-3'))).toMatchObject({ outcome: 'success' });
      expect(host.readFile(path)).not.toContain('edited by hand');
      expect(readDiscarded(practice, 'master-1')).toContain(edited);
      expect(readDiscarded(practice, 'master-2')).toEqual([]);
    },
  );

  it('a removal copies an edit that does not parse', async () => {
    ({ practice } = await savedCluster(3, 1));
    // as Notepad saves "Unicode"
    const edited = Buffer.from(`${keepalivedConfigOn('master-1')}# edited by hand\n`, 'utf16le').toString();
    practice.onHost('master-1').writeFile('/etc/barque/keepalived/keepalived.conf', edited);
    expect(await practice.operate(removal('master-3'))).toMatchObject({ outcome: 'success' });
    expect(keepalivedConfigOn('master-1')).not.toContain('\0');
    expect(readDiscarded(practice, 'master-1')).toEqual([edited]);
  });

  it('a reset of the old host copies a manual edit on another master', async () => {
    ({ practice } = await savedCluster(3, 1));
    practice.onHost('master-3').cutPower();
    await practice.operate({ ...removal('master-3'), gone: true });
    await practice.onHost('master-3').start();
    const edited = `${keepalivedConfigOn('master-1')}# edited by hand\n`;
    practice.onHost('master-1').writeFile('/etc/barque/keepalived/keepalived.conf', edited);
    const reset = await practice.operate({ operation: 'reset', nodes: ['master-3'] }, { spec: practice.spec });
    expect(reset).toMatchObject({ outcome: 'success' });
    expect(keepalivedConfigOn('master-1')).not.toContain(`${addressOf('master-3')} `);
    expect(readDiscarded(practice, 'master-1')).toEqual([edited]);
  });

  it("keeps the node's name in the spec if that entry now points to another host", async () => {
    practice = await startPractice(4, 0);
    const [first, second, third, fourth] = practice.spec.nodes;
    if (!first || !second || !third || !fourth) throw new Error('four masters');
    await practice.deploy({ spec: { ...practice.spec, nodes: [first, second, third] } });
    practice.onHost('master-3').cutPower();
    const spec = { ...practice.spec, nodes: [first, second, { ...fourth, name: third.name }] };
    expect(await practice.operate(replaced('master-3'), { spec })).toMatchObject({ outcome: 'success', problems: [] });
    expect((await practice.deploy({ spec })).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
  });

  it('removes the old node only once the new host answers and passes preflight', async () => {
    const saved = await savedCluster(3, 1, { transport: 'SSH' });
    practice = saved.practice;
    const { spec } = saved;
    const request = { ...replaced('master-3'), successor: { bundle: practice.hosts.bundle, accepted: [] } };
    practice.onHost('master-3').cutPower();
    expect(await refusals(practice.operate(request, { spec }))).toEqual([
      expect.stringMatching(/^ssh\..* master-3$/),
      'leave.successor-unfit ',
    ]);
    await practice.onHost('master-3').reinstall();
    practice.hosts.injectFault('master-3', 'clock-skewed');
    expect(await refusals(practice.operate(request, { spec }))).toContain('leave.successor-unfit ');
    expect(await nodeNames()).toContain('master-3');
    practice.hosts.clearFault('master-3', 'clock-skewed');
    expect(await practice.operate(request, { spec })).toMatchObject({ outcome: 'success', problems: [] });
    expect((await practice.deploy({ spec })).result).toMatchObject({ outcome: 'success', problems: [] });
  });

  it('is refused while the master is running', async () => {
    await setUpCluster(3, 0);
    expect(await refusals(practice.operate(replaced('master-2')))).toEqual(['leave.answers master-2']);
  });
});

describe('a reset', () => {
  it('deletes the cluster only if its name is typed, and leaves the hosts ready for a new cluster', async () => {
    const before = await setUpCluster(3, 1);
    expect(await refusals(practice.operate({ operation: 'reset', cluster: 'prod' }))).toEqual(['reset.not-named ']);
    const { name } = practice.spec;
    expect(await practice.operate({ operation: 'reset', cluster: name })).toMatchObject({ outcome: 'success', problems: [] });
    for (const [host, disks] of before) expect([host, practice.onHost(host).listDiskContents()]).toEqual([host, disks]);
    expect(await readRecord(practice.workspace.dir)).toBeUndefined();
    expect([await wasDeployed(practice.workspace), await latestRequest(practice.workspace)]).toEqual([false, undefined]);
    expect(await practice.readState()).toEqual({ kind: 'absent' });
    expect((await practice.deploy()).result).toMatchObject({ outcome: 'success', problems: [] });
  });

  it('cleans a host that was powered off during the reset once it is back', async () => {
    const before = await setUpCluster(3, 1);
    practice.onHost('worker-1').cutPower();
    expect(await practice.operate({ operation: 'reset', cluster: practice.spec.name })).toMatchObject({ outcome: 'success' });
    await practice.onHost('worker-1').start();
    expect(await practice.operate({ operation: 'reset', nodes: ['worker-1'] })).toMatchObject({
      outcome: 'success',
      problems: [],
    });
    expect(practice.onHost('worker-1').listDiskContents()).toEqual(before.get('worker-1'));
    expect(await readRecord(practice.workspace.dir)).toBeUndefined();
    expect((await practice.deploy()).result).toMatchObject({ outcome: 'success', problems: [] });
  });

  it('proceeds if the API has become unresponsive since planning, as it does after an interrupted reset', async () => {
    await setUpCluster();
    await practice.operate({ operation: 'back-up', name: formatBackupName(new Date()) });
    const onPlanned = () => practice.hosts.all.forEach(({ name }) => practice.onHost(name).emptyDirectory(layout.staticPods));
    expect(await practice.operate({ operation: 'reset', cluster: 'practice' }, { onPlanned })).toMatchObject({
      outcome: 'success',
    });
  });

  it('undoes a deployment that was never completed', async () => {
    practice = await startPractice(1, 1, 1000, 'memory');
    practice.onHost('worker-1').writeFile('/etc/sysctl.conf', 'net.ipv4.ip_forward=0\n');
    const before = practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents());
    practice.hosts.injectFault('worker-1', 'join-fails');
    expect((await practice.deploy()).result.outcome).toBe('failed');
    expect(practice.onHost('worker-1').readFile('/etc/sysctl.conf')).toMatch(/^# .*ip_forward=0\n$/);
    expect(await practice.operate({ operation: 'reset', cluster: practice.spec.name })).toMatchObject({ outcome: 'success' });
    expect(practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents())).toEqual(before);
  });

  it('is refused for a node that a working cluster needs', async () => {
    await setUpCluster();
    expect(await refusals(practice.operate({ operation: 'reset', nodes: ['worker-1'] }))).toEqual(['reset.member worker-1']);
    expect(await refusals(practice.operate({ operation: 'reset', nodes: ['worker-9'] }))).toEqual(['leave.unknown ']);
    // the cluster is unresponsive while the other hosts are off, but works again when they are back
    for (const host of ['worker-1', 'worker-2']) practice.onHost(host).cutPower();
    expect(await refusals(practice.operate({ operation: 'reset', nodes: ['master-1'] }))).toEqual(['reset.member master-1']);
  });
});
