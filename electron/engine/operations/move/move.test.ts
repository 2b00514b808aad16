import { X509Certificate } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { formatBackupName } from '../../../../shared/cluster/backups/backup.ts';
import { withOperations } from '../../../../shared/cluster/record.ts';
import { readRecord, saveRecord } from '../../workspace/record.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { yaml } from '../../../../shared/model/text/yaml.ts';
import { recoveryPaths } from '../../../../shared/operations/restore/recover-etcd.ts';
import type { AnyRequest } from '../../../../shared/operations/requests.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { type ClusterSpec, clusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { caPaths, setCaExpiry } from '../../simulator/ca-expiry.fixture.ts';
import { createSentinel, kubectl, readClusterView } from '../../simulator/cluster-view.fixture.ts';
import { listInterruptedSteps, runWithInterruptions } from '../../simulator/interrupted.fixture.ts';
import { type OperateOptions, type Practice, startPractice } from '../../simulator/practice.fixture.ts';
import { type ClusterOptions, savedCluster } from '../../simulator/saved-cluster.fixture.ts';
import { hostFile } from '../../simulator/saved/format.ts';
import { copyWorkspace } from '../../simulator/two-operators.fixture.ts';
import { type MoveInput, moveRequest } from '../../use-cases/move.ts';
import { parseSpecOrThrow } from '../../workspace/spec-text.ts';

let practice: Practice;
afterEach(() => practice.close());

const { signal } = new AbortController();
const success = { outcome: 'success', problems: [] };
const prefixes = ['10.90.0.0/16=10.91.0.0/16'];

async function start(options?: ClusterOptions): Promise<void> {
  const saved = await savedCluster(3, 2, options);
  practice = saved.practice;
  await practice.workspace.saveSpec(yaml(saved.spec));
  await createSentinel(practice, 'master-1');
}

const currentSpec = async (): Promise<ClusterSpec> => parseSpecOrThrow(await practice.workspace.readSpec());

/** Cuts the power, and boots the hosts in 10.91.0.0/16, or with the given addresses. */
const relocate = (addresses?: Readonly<Record<string, string>>) =>
  practice.hosts.readdress(
    new Map(
      addresses
        ? Object.entries(addresses)
        : practice.hosts.all.map(({ name, nodeAddress }) => [name, nodeAddress.replace('10.90.', '10.91.')]),
    ),
  );

async function buildRequest(input: MoveInput, given?: ClusterSpec) {
  const spec = given ?? (await currentSpec());
  const context = {
    connectOptions: await practice.connectOptions(),
    maskSecrets: String,
    addToMask: () => undefined,
    who: 'ops',
  };
  return moveRequest({ ...context, workspace: practice.workspace, spec, yaml: yaml(spec) }, input, signal);
}

const move = async (input: MoveInput = { prefixes }, options: OperateOptions = {}) =>
  practice.operate(await buildRequest(input, options.spec), { spec: await currentSpec(), ...options });

/** Starts a move, and cancels it once a step has finished. */
async function moveUntil(step: string, input: MoveInput = { prefixes }) {
  const [request, abort] = [await buildRequest(input), new AbortController()];
  const observer: OperateOptions['observer'] = (event) => {
    if (event.type === 'step-finished' && event.step === step) abort.abort();
  };
  const end = await practice.operate(request, { spec: await currentSpec(), signal: abort.signal, observer });
  expect(end.outcome).toBe('cancelled');
  return request;
}

const refusals = (work: Promise<unknown>) =>
  work.then(
    () => [],
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code }) => code) : [String(error)]),
  );

async function listFindings(): Promise<string[]> {
  const { health } = await practice.readStatus(await currentSpec());
  return (health?.findings ?? []).flatMap(({ severity, problem }) =>
    severity === 'advice' ? [] : `${problem.host ?? ''} ${problem.code}`.trim(),
  );
}

/** The files of the cluster that name an address in the old network. */
function listOldFiles(): string[] {
  return practice.hosts.all.flatMap(({ name }) =>
    practice
      .onHost(name)
      .listDiskContents()
      .map((line) => line.split(' ')[0] ?? '')
      .filter(
        (path) =>
          !/barque-before-|\/(before|backups|commands)\//.test(path) && practice.onHost(name).readFile(path)?.includes('10.90.'),
      )
      .map((path) => `${name} ${path}`),
  );
}

/** Checks that this is the same cluster as before, and healthy at the hosts' addresses. */
async function expectMoved(before: Awaited<ReturnType<typeof readClusterView>>): Promise<void> {
  const addressOf = (node: string) => practice.hosts.all.find(({ name }) => name === node)?.nodeAddress;
  const nodes = before?.nodes.map((node) => ({ ...node, address: addressOf(node.name) }));
  expect(await readClusterView(practice, 'master-2')).toEqual({ ...before, nodes });
  await expectHealthy();
}

async function expectHealthy(): Promise<void> {
  expect(await listFindings()).toEqual([]);
  expect(await practice.deploy({ spec: await currentSpec() })).toMatchObject({ result: success, changes: 0 });
}

async function applyObject(object: object, host = 'master-1'): Promise<void> {
  practice.onHost(host).writeFile('/root/object.yaml', yaml(object));
  await kubectl(practice, host, 'apply', '-f', '/root/object.yaml');
  practice.onHost(host).removeFile('/root/object.yaml');
}

const readSystemObjects = async () =>
  (await kubectl(practice, 'master-1', 'get', 'configmaps,daemonsets', '--all-namespaces', '-o', 'json')).output;

describe.each(['external', 'stacked'] as const)('a cluster with %s etcd', (topology) => {
  it('moves to another network with expired certificates, and restores a backup from before', async () => {
    await start({ topology });
    const before = await readClusterView(practice, 'master-2');
    const backup = '20260131-093005';
    expect(await practice.operate({ operation: 'back-up', name: backup }, { spec: await currentSpec() })).toMatchObject(success);
    for (const { name } of practice.hosts.all) practice.onHost(name).expireCertificates();
    await relocate();
    expect(await listFindings()).toContain('master-1 health.address-gone');

    expect(await move()).toMatchObject(success);
    await expectMoved(before);
    expect(listOldFiles()).toEqual([]);
    expect(await readSystemObjects()).not.toContain('10.90.');
    expect(await readFile(join(practice.workspace.exports, 'admin.conf'), 'utf8')).toContain('https://10.91.0.10:6443');
    expect(await refusals(move())).toEqual(['move.nothing']);

    const restore = { operation: 'restore', backup, requestedAt: '20260201-000000', cluster: 'practice' } as const;
    expect(await practice.operate(restore, { spec: await currentSpec() })).toMatchObject(success);
    expect(await readClusterView(practice, 'master-2')).toMatchObject({ uid: before?.uid, namespaces: before?.namespaces });
    await expectHealthy();
    expect(await readSystemObjects()).not.toContain('10.90.');
  });

  it('moves with two masters swapped, though it is interrupted after every step', async () => {
    await start({ topology });
    const before = await readClusterView(practice, 'master-2');
    await relocate({ 'master-1': '10.90.0.12', 'master-2': '10.90.0.11' });
    const list = '10.90.0.11 10.90.0.12\n10.90.0.12 10.90.0.11';
    const interruptions = await runWithInterruptions((options) => move({ list }, options));
    expect(listInterruptedSteps(interruptions)).toEqual(
      expect.arrayContaining([
        'stop-for-move/master-1',
        'recover-etcd/master-2',
        'restore-etcd/master-3',
        'restart-kubelet/worker-1',
      ]),
    );
    await expectMoved(before);
  });
});

describe('with etcd data of several lineages', () => {
  const createNamespace = (name: string) => applyObject({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

  /** Restores master-1 alone, and writes to it. The other masters are off, and keep the old data. */
  async function restoreAlone(): Promise<void> {
    const [backup, spec] = ['20260131-093005', await currentSpec()];
    expect(await practice.operate({ operation: 'back-up', name: backup }, { spec })).toMatchObject(success);
    for (const host of ['master-2', 'master-3']) practice.onHost(host).cutPower();
    const restore = { operation: 'restore', backup, requestedAt: '20260201-000000', cluster: 'practice' } as const;
    expect(await practice.operate(restore, { spec })).toMatchObject({ outcome: 'success' });
    await createNamespace('after-restore');
  }

  async function relocateAll(): Promise<void> {
    await relocate();
    for (const host of ['master-2', 'master-3']) await practice.onHost(host).start();
  }

  const listNamespaces = async () => (await readClusterView(practice, 'master-2'))?.namespaces;

  it('keeps the writes of a master that was restored alone, though the other two are a majority', async () => {
    await start();
    await restoreAlone();
    await relocateAll();
    expect(await move()).toMatchObject(success);
    expect(await listNamespaces()).toContain('after-restore');
    await expectHealthy();
  });

  it('does not take the stale majority while the master that was restored alone is away', async () => {
    await start();
    await restoreAlone();
    await relocateAll();
    practice.onHost('master-1').cutPower();
    const { problems } = await move({ prefixes, skipUnreachable: true });
    expect(problems[0]).toMatchObject({ code: 'move.etcd-undecided', params: { unreadable: ['master-1'] } });
    await practice.onHost('master-1').start();
    expect(await move({})).toMatchObject(success);
    expect(await listNamespaces()).toContain('after-restore');
    await expectHealthy();
  });

  it('does not choose by results of release 0.4.0 while no member is restored from them', async () => {
    await start();
    await restoreAlone();
    await relocateAll();
    const request = await moveUntil('recover-etcd/master-1');
    for (const [host, result] of Object.entries({ 'master-1': '2 5\n', 'master-2': '3 18\n', 'master-3': '3 18\n' }))
      practice.onHost(host).writeFile(recoveryPaths(request.requestedAt).result, result);
    expect(await move()).toMatchObject(success);
    expect(await listNamespaces()).toContain('after-restore');
  });

  it('shows both if the record does not settle it, and then takes the one that the operator marks', async () => {
    await start({ topology: 'stacked' });
    practice.onHost('master-1').forceNewEtcdCluster();
    await createNamespace('alone');
    await relocate();
    const { outcome, problems } = await move();
    const lineages = [/^master-1: revision \d+/, /^master-2, master-3: revision \d+/].map((one): unknown =>
      expect.stringMatching(one),
    );
    expect([outcome, problems[0]]).toMatchObject(['failed', { code: 'move.etcd-undecided', params: { lineages } }]);
    practice.onHost('master-1').writeFile(String(problems[0]?.params['path']), '');
    expect(await move()).toMatchObject(success);
    expect(await listNamespaces()).toContain('alone');
    await expectHealthy();
  });
});

describe('without a master', () => {
  const skipping = { prefixes, skipUnreachable: true };
  const createNamespace = (host: string, name: string) =>
    applyObject({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, host);
  const listNamespaces = async (host: string) => (await readClusterView(practice, host))?.namespaces;
  const operate = async (request: AnyRequest) => practice.operate(request, { spec: await currentSpec() });

  async function loseInTransit(...hosts: string[]): Promise<void> {
    await relocate();
    for (const host of hosts) practice.onHost(host).cutPower();
  }

  it.each(['external', 'stacked'] as const)(
    'moves %s etcd with the majority, and the master rejoins later, though that is interrupted after every step',
    async (topology) => {
      await start({ topology });
      const before = (await listNamespaces('master-1')) ?? [];
      await loseInTransit('master-1');
      expect(await move(skipping)).toMatchObject(success);
      await createNamespace('master-2', 'meanwhile');
      await practice.onHost('master-1').start();
      expect(await listFindings()).toContain('master-1 health.master-left-behind');
      const disk = practice.onHost('master-1').readFile('/var/lib/etcd/member/snap/db');
      expect((await operate({ operation: 'repair' })).outcome).toBe('failed');
      expect(practice.onHost('master-1').readFile('/var/lib/etcd/member/snap/db')).toBe(disk);

      const interruptions = await runWithInterruptions((options) => move({}, options));
      expect(listInterruptedSteps(interruptions)).toEqual(expect.arrayContaining(['rejoin-etcd/master-1', 'etcd-vote/master-1']));
      expect(await listNamespaces('master-1')).toEqual(expect.arrayContaining([...before, 'meanwhile']));
      await expectHealthy();
      expect(listOldFiles()).toEqual([]);
    },
  );

  it('refuses a restore at the new addresses, and lets the master be replaced after the move', async () => {
    await start({ topology: 'stacked' });
    const backup = '20260131-093005';
    expect(await operate({ operation: 'back-up', name: backup })).toMatchObject(success);
    await loseInTransit('master-3');
    const restore = { operation: 'restore', backup, requestedAt: '20260201-000000', cluster: 'practice' } as const;
    expect(new Set(await refusals(operate(restore)))).toEqual(new Set(['restore.address-gone']));
    expect(await move(skipping)).toMatchObject(success);
    expect(await operate({ operation: 'leave', nodes: ['master-3'], gone: 'replaced' })).toMatchObject(success);
    await practice.onHost('master-3').reinstall();
    expect((await practice.deploy({ spec: await currentSpec() })).result).toMatchObject(success);
    await expectHealthy();
  });

  it.each(['recover-etcd/master-1', 'restore-etcd/master-1', 'start-api/master-1'])(
    'finishes if the master is lost after %s, and takes it back',
    async (step) => {
      await start({ topology: 'stacked' });
      const before = await readClusterView(practice, 'master-2');
      await relocate();
      await moveUntil(step);
      practice.onHost('master-3').cutPower();
      expect(await move({ skipUnreachable: true })).toMatchObject(success);
      await practice.onHost('master-3').start();
      expect(await move({})).toMatchObject(success);
      await expectMoved(before);
    },
  );

  it('restores a member again that expects the lost master, while another has no data yet', async () => {
    await start();
    const before = await readClusterView(practice, 'master-2');
    await relocate();
    await moveUntil('restore-etcd/master-1');
    practice.onHost('master-2').emptyDirectory('/var/lib/etcd/member');
    practice.onHost('master-3').cutPower();
    expect(await move({ skipUnreachable: true })).toMatchObject(success);
    expect(await listNamespaces('master-2')).toEqual(before?.namespaces);
  });

  it('keeps the writes at the new addresses if a second master goes and the first returns', async () => {
    await start();
    await loseInTransit('master-3');
    await moveUntil('update-system-addresses/master-1', skipping);
    await createNamespace('master-1', 'meanwhile');
    practice.onHost('master-2').cutPower();
    await practice.onHost('master-3').start();
    expect(await refusals(move({ skipUnreachable: true }))).toEqual(['move.quorum-lost']);
    await practice.onHost('master-2').start();
    expect(await move({})).toMatchObject(success);
    expect(await move({})).toMatchObject(success);
    expect(await listNamespaces('master-3')).toContain('meanwhile');
    await expectHealthy();
  });

  it('takes a minority’s data only if the operator marks it, and adds the others one at a time', async () => {
    await start();
    const before = await readClusterView(practice, 'master-2');
    await loseInTransit('master-2', 'master-3');
    const [stop] = (await move(skipping)).problems;
    expect(stop).toMatchObject({ code: 'move.no-majority', params: { hosts: ['master-2', 'master-3'] } });
    practice.onHost('master-1').writeFile(String(stop?.params['path']), '');
    expect(await move(skipping)).toMatchObject(success);
    for (const host of ['master-2', 'master-3']) await practice.onHost(host).start();
    await runWithInterruptions((options) => move({}, options));
    await expectMoved(before);
  });
});

describe('a move of stacked etcd that has stopped before the members are restored', () => {
  async function stopAndCopy(step: string): Promise<{ own: Practice; copy: Practice }> {
    const [own, copy] = [practice, await copyWorkspace(practice)];
    await relocate();
    await moveUntil(step);
    await copy.sync(await currentSpec());
    return { own, copy };
  }

  it.each(['stop-for-move/master-1', 'recover-etcd/master-1'])(
    'is finished by another copy of the workspace (after %s)',
    async (step) => {
      await start({ topology: 'stacked' });
      const before = await readClusterView(practice, 'master-2');
      practice = (await stopAndCopy(step)).copy;
      expect(await move({})).toMatchObject(success);
      await expectMoved(before);
    },
  );

  it('is refused in another copy and goes on in its own, if a release without the request in its record began it', async () => {
    await start({ topology: 'stacked' });
    const before = await readClusterView(practice, 'master-2');
    const { own, copy } = await stopAndCopy('recover-etcd/master-1');
    const record = withOperations((await readRecord(own.workspace.dir)) ?? expect.unreachable(), undefined);
    for (const { workspace } of [own, copy]) await saveRecord(workspace.dir, record);
    for (const { name, master } of record.nodes) if (master) own.onHost(name).writeFile(layout.record, JSON.stringify(record));
    practice = copy;
    expect(await refusals(move({}))).toEqual(['move.begun-elsewhere']);
    practice = own;
    expect(await move({})).toMatchObject(success);
    await expectMoved(before);
  });

  it('is finished by another copy of the workspace after a restore', async () => {
    await start({ topology: 'stacked' });
    const backup = '20260131-093005';
    expect(await practice.operate({ operation: 'back-up', name: backup }, { spec: await currentSpec() })).toMatchObject(success);
    practice = (await stopAndCopy('recover-etcd/master-1')).copy;
    const restore = { operation: 'restore', backup, requestedAt: formatBackupName(new Date()), cluster: 'practice' } as const;
    expect(await practice.operate(restore, { spec: await currentSpec() })).toMatchObject(success);
    expect(await move({})).toMatchObject(success);
    await expectHealthy();
  });

  it('replaces a member that has bootstrapped itself meanwhile', async () => {
    await start({ topology: 'stacked' });
    const before = await readClusterView(practice, 'master-2');
    await relocate();
    await moveUntil('recover-etcd/master-1');
    practice.onHost('master-1').writeFile('/var/lib/etcd/member/snap/db', 'an empty database');
    expect(await move({})).toMatchObject(success);
    await expectMoved(before);
  });
});

describe('with expired CAs', () => {
  const listCas = () =>
    practice.hosts.all.flatMap(({ name }) =>
      caPaths.flatMap((path) => practice.onHost(name).readFile(path) ?? []).map((pem) => new X509Certificate(pem)),
    );
  const listKeys = () => listCas().map(({ publicKey }) => publicKey.export({ type: 'spki', format: 'pem' }));
  const countExpired = () => listCas().filter(({ validTo }) => Date.parse(validTo) < Date.now()).length;
  const extended = { outcome: 'success', problems: [{ code: 'move.extends-cas' }] };

  async function expireAndRelocate(): Promise<void> {
    for (const { name } of practice.hosts.all) practice.onHost(name).expireCertificates();
    await setCaExpiry(practice, new Date(Date.now() - 60_000));
    await relocate();
  }

  it('extends them with the same keys and publishes them, though it is interrupted after every step', async () => {
    await start({ topology: 'stacked' });
    const [before, keys] = [await readClusterView(practice, 'master-2'), listKeys()];
    await expireAndRelocate();
    const interruptions = await runWithInterruptions(async (options) => {
      const end = await move({ prefixes }, options);
      return { ...end, problems: end.problems.filter(({ code }) => code !== 'move.extends-cas') };
    });
    expect(listInterruptedSteps(interruptions)).toEqual(expect.arrayContaining(['publish-ca/master-1', 'ca-node/worker-1']));
    expect([countExpired(), listKeys()]).toEqual([0, keys]);
    const ca = Buffer.from(practice.onHost('master-1').readFile(`${layout.kubernetesPki}/ca.crt`) ?? '').toString('base64');
    expect(await readSystemObjects()).toContain(ca);
    expect(await readFile(join(practice.workspace.exports, 'admin.conf'), 'utf8')).toContain(ca);
    await expectMoved(before);
  });

  it('gives them to a skipped worker when that is moved later', async () => {
    await start();
    const before = await readClusterView(practice, 'master-2');
    await expireAndRelocate();
    practice.onHost('worker-2').cutPower();
    expect(await move({ prefixes, skipUnreachable: true })).toMatchObject(extended);
    expect(countExpired()).toBe(1);
    await practice.onHost('worker-2').start();
    expect(await move({})).toMatchObject(success);
    expect(countExpired()).toBe(0);
    await expectMoved(before);
  });

  it('finishes an extension that was interrupted at the old addresses', async () => {
    await start();
    const before = await readClusterView(practice, 'master-2');
    await setCaExpiry(practice, new Date(Date.now() - 60_000));
    const abort = new AbortController();
    const observer: OperateOptions['observer'] = ({ type }) => {
      if (type === 'step-started') abort.abort();
    };
    const request = { operation: 'extend-ca', requestedAt: '20270101-000000' } as const;
    const cancelled = await practice.operate(request, { spec: await currentSpec(), signal: abort.signal, observer });
    expect([cancelled.outcome, countExpired() > 0]).toEqual(['cancelled', true]);
    await relocate();
    expect(await move()).toMatchObject(extended);
    expect(countExpired()).toBe(0);
    await expectMoved(before);
  });
});

it('refuses before it changes anything', async () => {
  await start();
  const disks = () => practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents());
  expect(await refusals(move({ prefixes }))).toEqual(['move.still-running']);
  await relocate();
  const [before, spec] = [disks(), await currentSpec()];
  expect(await refusals(move({ prefixes, list: 'master-1 10.91.0.12' }))).toEqual(['move.duplicate']);
  expect(await refusals(move({ prefixes, list: 'master-1 10.91.0.12\nmaster-2 10.91.0.11' }))).not.toEqual([]);
  expect(await refusals(move({ prefixes, vip: '10.92.0.10' }))).toContain('check.vip-outside');
  expect(await refusals(move({ list: '10.91.0.77' }))).toEqual(['move.unknown-host']);
  expect([disks(), await currentSpec()]).toEqual([before, spec]);
  practice.onHost('master-3').cutPower();
  expect(await refusals(move())).toEqual(['ssh.unreachable', 'move.master-missing']);
  for (const host of ['master-1', 'master-2']) practice.onHost(host).cutPower();
  expect(await refusals(move({ prefixes, skipUnreachable: true }))).toContain('move.master-missing');
});

it('skips an unreachable worker on request, and moves it later while the cluster runs', async () => {
  await start();
  const before = await readClusterView(practice, 'master-2');
  await relocate();
  practice.onHost('worker-2').cutPower();
  expect(await refusals(move())).toEqual(['ssh.unreachable', 'move.worker-missing']);
  expect(await move({ prefixes, skipUnreachable: true })).toMatchObject(success);
  await practice.onHost('worker-2').start();
  expect(await listFindings()).toContain('worker-2 health.move-unfinished');

  const stopped: string[] = [];
  const onPlanned: OperateOptions['onPlanned'] = ({ plan }) =>
    void stopped.push(...plan.steps.flatMap(({ title, host }) => (title === 'stop-for-move' ? host : [])));
  expect(await move({}, { onPlanned })).toMatchObject(success);
  expect(stopped).toEqual(['worker-2']);
  await expectMoved(before);
  expect(listOldFiles()).toEqual([]);
});

it('does not wait for a node that joined without Barque, and names it afterwards', async () => {
  await start({ spare: ['worker-2'] });
  practice.onHost('worker-2').joinWithCredentialsOf('worker-1');
  await relocate();
  expect(await move()).toMatchObject({
    outcome: 'success',
    problems: [{ code: 'move.unmanaged-nodes', params: { nodes: ['worker-2'] } }],
  });
});

it('finds nodes by plain addresses, keeps manual edits and webhooks, and lists the objects with an old address', async () => {
  await start();
  const webhooks = [{ name: 'policy.example', rules: [{ resources: ['pods'] }] }];
  await applyObject({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'policy' },
    webhooks,
  });
  await applyObject({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'app', namespace: 'default' },
    data: { db: '10.90.7.7' },
  });
  const worker = practice.onHost('worker-1');
  worker.writeFile(layout.kubeletConfig, `${worker.readFile(layout.kubeletConfig) ?? ''}maxPods: 200\n`);
  await relocate();
  const list = practice.hosts.all.map(({ nodeAddress }) => nodeAddress).toReversed();
  expect(await move({ list: list.join('\n'), vip: '10.91.0.99' })).toMatchObject({
    outcome: 'success',
    problems: [{ code: 'move.old-objects', params: { objects: ['ConfigMap default/app: 10.90.7.7'] } }],
  });
  expect(worker.readFile(layout.kubeletConfig)).toContain('maxPods: 200');
  const { output } = await kubectl(
    practice,
    'master-1',
    'get',
    'validatingwebhookconfigurations',
    '-o',
    'jsonpath={.items[0].webhooks}',
  );
  expect(JSON.parse(output)).toEqual(webhooks);
});

it('stops at an edit in one of Barque’s files, and copies the file when the edit is discarded', async () => {
  await start();
  const [host, path] = [practice.onHost('master-2'), '/etc/barque/keepalived/keepalived.conf'];
  const edited = `${host.readFile(path)}# edited by hand\n`;
  host.writeFile(path, edited);
  await relocate();
  expect(await refusals(move())).toEqual(['drift.edit-overwritten']);
  const copies: unknown[] = [];
  const onPlanned: OperateOptions['onPlanned'] = ({ warnings }) =>
    void copies.push(...warnings.flatMap(({ problem }) => problem.params['copy'] ?? []));
  expect(await move({ prefixes, discardEdits: true }, { onPlanned })).toMatchObject(success);
  expect(host.readFile(path)).not.toContain('edited by hand');
  expect(copies.map((copy) => host.readFile(String(copy)))).toEqual([edited]);
});

it('recognises hosts by their keys when they have swapped their SSH addresses', async () => {
  await start({ transport: 'SSH' });
  const before = await readClusterView(practice, 'master-2');
  const spec = await currentSpec();
  const [first, second] = practice.hosts.all;
  // the SSH addresses of practice hosts differ in their port
  await practice.restart(async () => {
    for (const [host, other] of [
      [first, second],
      [second, first],
    ]) {
      const path = hostFile(practice.hosts.dir, host?.name ?? '');
      await writeFile(path, JSON.stringify({ ...(JSON.parse(await readFile(path, 'utf8')) as object), port: other?.port }));
    }
  });
  await relocate({ 'master-1': '10.90.0.12', 'master-2': '10.90.0.11' });
  practice.operator = { onFirstContact: () => false };
  expect(await listFindings()).toEqual(expect.arrayContaining(['master-1 health.host-moved', 'master-2 health.host-moved']));
  expect(await refusals(move())).toEqual(['move.wrong-host', 'move.wrong-host']);

  const swapped = new Map([
    [first?.name, second],
    [second?.name, first],
  ]);
  const nodes = spec.nodes.map((row) => {
    const { port = row.port, nodeAddress = row.nodeAddress } = swapped.get(row.name) ?? {};
    return { ...row, port, nodeAddress };
  });
  expect(await move({}, { spec: { ...spec, nodes } })).toMatchObject(success);
  await expectMoved(before);
});

it.each([
  [
    'HAProxy and a registry',
    { endpoint: { kind: 'keepalived', address: '10.90.0.10', balancer: 'haproxy' }, registry: { kind: 'cluster' } },
  ],
  [
    'an external load balancer and Calico',
    { endpoint: { kind: 'external', address: '10.90.0.9' }, network: { plugin: { kind: 'calico' } } },
  ],
  ['a load balancer on each node', { endpoint: { kind: 'node-local' } }],
])('moves a cluster with %s', async (_, settings) => {
  practice = await startPractice(3, 1, 1000, 'memory');
  const document = { ...practice.spec, ...settings };
  await practice.workspace.saveSpec(yaml(document));
  expect((await practice.deploy({ spec: clusterSpec.parse(document) })).result).toMatchObject(success);
  const before = await readClusterView(practice, 'master-2');
  await relocate();
  expect(await move()).toMatchObject(success);
  await expectMoved(before);
  expect(listOldFiles()).toEqual([]);
});

it('a repair during an unfinished move points to the move, not to a restore', async () => {
  await start();
  await relocate();
  const abort = new AbortController();
  const observer: OperateOptions['observer'] = (event) => {
    if (event.type === 'step-finished' && event.step.startsWith('restore-etcd/')) abort.abort();
  };
  expect((await move({ prefixes }, { observer, signal: abort.signal })).outcome).toBe('cancelled');
  const codes = await refusals(practice.operate({ operation: 'repair' }, { spec: await currentSpec() }));
  expect([...new Set(codes)]).toEqual(['health.move-unfinished']);
});
