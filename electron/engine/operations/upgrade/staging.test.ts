import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { layout } from '../../../../shared/model/layout.ts';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { stagingDirectory } from '../../../../shared/operations/upgrade/staged.ts';
import { ctr } from '../../../../shared/model/host-layout.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { queryClusterStatus } from '../../cluster/status.ts';
import { listMissingBlobs } from '../../hosts/distribution/missing-blobs.ts';
import { makePracticeBundle } from '../../simulator/practice-bundle.ts';
import type { OperateOptions, Practice } from '../../simulator/practice.fixture.ts';
import { savedCluster } from '../../simulator/saved-cluster.fixture.ts';
import { collectProblemCodes } from '../../simulator/two-operators.fixture.ts';
import { listBackups } from '../../workspace/backups/backups.ts';
import { readClusterCondition } from '../../workspace/condition.ts';
import { latestDeployRequest, latestRequest } from '../../workspace/journal/run-request.ts';
import { readRecord } from '../../workspace/record.ts';
import { type Deployment, listChangingSteps } from '../deployment.ts';

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

const { signal } = new AbortController();
const success = { outcome: 'success', problems: [] };

async function operate(operation: 'stage-upgrade' | 'upgrade', version: string, options: OperateOptions = {}) {
  const bundle = join(practice.folder, version);
  await makePracticeBundle(bundle, version);
  return practice.operate({ operation, bundle, accepted: [] }, { spec, ...options });
}
const unstage = () => practice.operate({ operation: 'unstage-upgrade' }, { spec });

/** Runs an operation that must succeed; returns the resources that it changed, and the steps that sent bytes. */
async function record(run: (options: OperateOptions) => Promise<unknown>) {
  const events: RunEvent[] = [];
  const planned = { steps: [] as string[], blobs: 0 };
  const backupSteps = new Set<string>();
  const onPlanned = (deployment: Deployment) => {
    planned.steps = listChangingSteps(deployment).map(({ id }) => id);
    for (const { id, resources } of deployment.plan.steps)
      if (resources.some(({ kind }) => kind === 'backup')) backupSteps.add(id);
    planned.blobs = [...listMissingBlobs(deployment).values()].flat().length;
  };
  expect(await run({ observer: (event) => events.push(event), onPlanned })).toMatchObject(success);
  return {
    ...planned,
    changed: events.flatMap((event) => (event.type === 'resource-changed' ? [event.what] : [])),
    // a backup reports the progress of its download
    uploads: events.flatMap((event) => (event.type === 'step-progress' && !backupSteps.has(event.step) ? [event.step] : [])),
  };
}

const listPinned = async (host: string) =>
  (await practice.run(host, ...ctr(layout, 'images', 'ls', '--quiet'))).output.split('\n').toSorted();
const hasStagingDirectory = async (host: string) => (await practice.run(host, 'ls', stagingDirectory)).status === 0;

async function describeCluster() {
  const { workspace } = practice;
  const fleet = await practice.connect(spec);
  const status = await queryClusterStatus(workspace, spec, fleet, signal).finally(() => fleet.close());
  return {
    state: status.state.kind,
    findings: status.health?.findings.map(({ problem }) => problem.code),
    kubelets: status.nodes?.map(({ version }) => version),
    record: { ...(await readRecord(workspace.dir)), seen: undefined },
    draft: await workspace.readDraft(),
    bundle: (await latestDeployRequest(workspace))?.bundle,
    condition: await readClusterCondition(workspace),
    backups: await listBackups(workspace),
  };
}

it.each(['external', 'stacked'] as const)(
  'staging an upgrade changes no running component and survives an apply; the upgrade then transfers no files: %s',
  async (topology) => {
    ({ practice, spec } = await savedCluster(3, 1, { topology }));
    const apply = (options: OperateOptions = {}) =>
      practice.operate({ operation: 'deploy', bundle: practice.hosts.bundle, accepted: [] }, { spec, ...options });
    await apply();
    const before = await describeCluster();

    const staging = await record((options) => operate('stage-upgrade', '1.37.3', options));
    expect(staging.uploads).toContain('stage-files/worker-1');
    expect(staging.changed.filter((what) => !/^images |\/barque\/(staged|blobs)/.test(what))).toEqual([]);
    expect(await describeCluster()).toEqual(before);
    expect((await record(apply)).changed).toEqual([]);
    expect((await record((options) => operate('stage-upgrade', '1.37.3', options))).steps).toEqual([]);

    expect(await record((options) => operate('upgrade', '1.37.3', options))).toMatchObject({ blobs: 0, uploads: [] });
    expect(new Set((await describeCluster()).kubelets)).toEqual(new Set(['v1.37.3']));
    expect([await hasStagingDirectory('master-1'), await hasStagingDirectory('worker-1')]).toEqual([false, false]);
  },
);

it('staging can be resumed without upgrading, or redone with another bundle; unstaging affects only staged images', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  const pinnedBefore = await listPinned('master-1');
  const stop = new AbortController();
  const observer = (event: RunEvent) => {
    if (event.type === 'step-finished' && event.step === 'stage-files/master-1') stop.abort();
  };
  expect(await operate('stage-upgrade', '1.37.3', { observer, signal: stop.signal })).toMatchObject({ outcome: 'cancelled' });
  expect(await latestRequest(practice.workspace)).toMatchObject({ operation: 'stage-upgrade' });
  expect(await readClusterCondition(practice.workspace)).toBeUndefined();
  const resumed = await record((options) => operate('stage-upgrade', '1.37.3', options));
  expect(resumed.steps).toContain('stage-files/master-3');
  expect(resumed.steps).not.toContain('stage-files/master-1');

  expect(await operate('stage-upgrade', '1.35.12')).toMatchObject(success);
  expect((await listPinned('master-1')).filter((name) => name.includes('kube-apiserver'))).toEqual(
    ['1.34.4', '1.35.12'].map((version) => `registry.k8s.io/kube-apiserver:v${version}`),
  );
  expect(await unstage()).toMatchObject(success);
  expect([await listPinned('master-1'), await hasStagingDirectory('master-1')]).toEqual([pinnedBefore, false]);
});

it('transfers a damaged staged binary again, and refuses to unstage once the upgrade has begun', async () => {
  ({ practice, spec } = await savedCluster(1, 1));
  expect(await operate('stage-upgrade', '1.35.12')).toMatchObject(success);
  for (const name of (await practice.run('worker-1', 'ls', stagingDirectory)).output.match(/^\w{64}$/gm) ?? expect.unreachable())
    practice.onHost('worker-1').writeFile(`${stagingDirectory}/${name}`, 'damaged');
  const stop = new AbortController();
  const observer = (event: RunEvent) => {
    if (event.type === 'step-finished' && event.step.startsWith('upgrade-control-plane/')) stop.abort();
  };
  expect(await operate('upgrade', '1.35.12', { observer, signal: stop.signal })).toMatchObject({ outcome: 'cancelled' });
  expect(await collectProblemCodes(unstage())).toEqual(['upgrade.unfinished']);
  const { uploads } = await record((options) => operate('upgrade', '1.35.12', options));
  expect(new Set(uploads)).toEqual(new Set(['upgrade-node/worker-1']));
});

it("staging reports the upgrade's health blockers, and a reset removes staged files", async () => {
  const saved = await savedCluster(1, 1);
  ({ practice, spec } = saved);
  expect(await operate('stage-upgrade', '1.35.12')).toMatchObject(success);
  const worker = practice.onHost('worker-1');
  worker.writeFile(layout.kubeletConfig, `${worker.readFile(layout.kubeletConfig) ?? ''}podPidsLimit: 4242\n`);
  expect(await collectProblemCodes(operate('stage-upgrade', '1.35.12'))).toEqual(['drift.edit-overwritten']);
  expect(await practice.operate({ operation: 'reset', cluster: spec.name }, { spec })).toMatchObject(success);
  expect(worker.listDiskContents()).toEqual(saved.before.get('worker-1'));
});
