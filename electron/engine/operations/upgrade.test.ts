import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { controlPlaneQuery, parseControlPlaneVersions } from '../../../shared/cluster/control-plane-versions.ts';
import { layout, barqueLayout } from '../../../shared/model/layout.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { withVersion } from '../../../shared/operations/upgrade/control-plane.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { queryClusterStatus } from '../cluster/status.ts';
import { readDiscarded } from '../simulator/cluster-view.fixture.ts';
import { makePracticeBundle } from '../simulator/practice-bundle.ts';
import type { OperateOptions, Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import { listBackups } from '../workspace/backups/backups.ts';
import { latestDeployRequest } from '../workspace/journal/run-request.ts';
import { readRecord } from '../workspace/record.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import { listChangingSteps, type Deployment } from './deployment.ts';
import { collectProblemCodes } from '../simulator/two-operators.fixture.ts';

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

const { signal } = new AbortController();
const success = { outcome: 'success', problems: [] };
const masters = ['master-1', 'master-2', 'master-3'];

async function buildBundle(version: string) {
  const bundle = join(practice.folder, version);
  await makePracticeBundle(bundle, version);
  return bundle;
}

const upgrade = async (version: string, options: OperateOptions = {}) =>
  practice.operate({ operation: 'upgrade', bundle: await buildBundle(version), accepted: [] }, { spec, ...options });

async function versions() {
  const fleet = await practice.connect(spec);
  const status = await queryClusterStatus(practice.workspace, spec, fleet, signal).finally(() => fleet.close());
  const manifests = await Promise.all(masters.map((host) => practice.run(host, ...controlPlaneQuery(barqueLayout))));
  return {
    state: status.state.kind,
    controlPlane: [...new Set(manifests.flatMap(({ output }) => parseControlPlaneVersions(output)))].sort(),
    etcd: [...new Set(status.etcd.map((member) => 'version' in member && member.version))],
    kubelets: [...new Set(status.nodes?.map(({ version }) => version))],
  };
}

const recordChangedSteps = (steps: string[]) => (event: RunEvent) => {
  if (event.type === 'step-finished' && event.outcome === 'changed') steps.push(event.step);
};
const stepVersions = (steps: readonly string[], title: string) =>
  steps.filter((id) => id.startsWith(`${title}/`)).map((id) => id.split('@')[1]);

it.each(['external', 'stacked'] as const)(
  'upgrades three minor versions in one run, takes the masters through each version, and drains each node once: %s',
  async (topology) => {
    ({ practice, spec } = await savedCluster(3, 1, { topology }));
    const steps: string[] = [];
    const staging: string[] = [];
    const observer = (event: RunEvent) => {
      recordChangedSteps(steps)(event);
      if (/^step-(started|finished)$/.test(event.type) && 'step' in event && event.step.startsWith('stage-upgrade/master'))
        staging.push(event.type);
    };
    expect(await upgrade('1.37.3', { observer })).toMatchObject(success);
    expect(await versions()).toEqual({ state: 'running', controlPlane: ['1.37.3'], etcd: ['3.7.0'], kubelets: ['v1.37.3'] });
    expect(staging, 'one master at a time').toEqual(masters.flatMap(() => ['step-started', 'step-finished']));
    const perMaster = (...all: string[]) => all.flatMap((version) => [version, version, version]);
    expect(stepVersions(steps, 'upgrade-control-plane')).toEqual(perMaster('1.35.12', '1.36.8', '1.37.3'));
    expect(stepVersions(steps, 'upgrade-etcd')).toEqual(perMaster('3.6.16', '3.7.0'));
    expect(stepVersions(steps, 'drain')).toHaveLength(4);
    const backups = await listBackups(practice.workspace);
    expect(backups.map(({ kubernetes, etcd, tested }) => [kubernetes, etcd.version, tested])).toEqual([
      [['1.34.4'], '3.6.5', true],
      [['1.35.12'], '3.6.5', true],
      [['1.36.8'], '3.6.5', true],
      [['1.37.3'], '3.6.16', true],
      [['1.37.3'], '3.7.0', true],
    ]);

    const stored = [(await readRecord(practice.workspace.dir))?.spec, parseSpecOrThrow(await practice.workspace.readSpec())];
    expect(stored.map((storedSpec) => storedSpec?.kubernetes.version)).toEqual(['1.37.3', '1.37.3']);
    let secondRun: Deployment | undefined;
    expect(await upgrade('1.37.3', { onPlanned: (deployment) => (secondRun = deployment) })).toMatchObject(success);
    expect(
      secondRun &&
        listChangingSteps(secondRun)
          .map(({ id }) => id)
          .filter((id) => /^(upgrade|drain)/.test(id)),
    ).toEqual([]);
    await expect(upgrade('1.36.8')).rejects.toMatchObject({ problems: [{ code: 'upgrade.downgrade' }] });
    const restore = {
      operation: 'restore',
      backup: backups.at(-1)?.name ?? '',
      requestedAt: '20260131-093005',
      cluster: spec.name,
    } as const;
    expect(await practice.operate(restore, { spec })).toMatchObject(success);
  },
);

it('drains no node for a patch release; a node can then join with the new bundle, and a reset leaves nothing', async () => {
  const saved = await savedCluster(3, 1, { spare: ['worker-1'] });
  ({ practice, spec } = saved);
  const apply = (bundle: string, wanted: ClusterSpec) =>
    practice.operate({ operation: 'deploy', bundle, accepted: [] }, { spec: wanted });
  expect(await apply(practice.hosts.bundle, spec)).toMatchObject(success);
  const steps: string[] = [];
  expect(await upgrade('1.34.11', { observer: recordChangedSteps(steps) })).toMatchObject(success);
  expect([stepVersions(steps, 'drain'), (await versions()).kubelets]).toEqual([[], ['v1.34.11']]);
  const bundle = await buildBundle('1.34.11');
  expect((await latestDeployRequest(practice.workspace))?.bundle).toBe(bundle);

  spec = withVersion({ ...spec, nodes: practice.spec.nodes }, '1.34.11');
  expect(await apply(bundle, spec)).toMatchObject(success);
  expect(await practice.operate({ operation: 'reset', cluster: spec.name }, { spec })).toMatchObject(success);
  expect(practice.onHost('master-2').listDiskContents()).toEqual(saved.before.get('master-2'));
});

it.each(['upgrade-control-plane', 'upgrade-etcd', 'drain', 'upgrade-node', 'upgrade-system-pods'])(
  'resumes an upgrade that was cancelled after %s, and refuses an apply that would downgrade in between',
  async (title) => {
    ({ practice, spec } = await savedCluster(3, 1));
    const stop = new AbortController();
    const observer = (event: RunEvent) => {
      if (event.type === 'step-finished' && event.step.startsWith(`${title}/`)) stop.abort();
    };
    expect(await upgrade('1.37.3', { observer, signal: stop.signal })).toMatchObject({ outcome: 'cancelled' });
    expect((await collectProblemCodes(practice.deploy({ spec })))?.join()).toMatch(
      /^operation\.unfinished(,upgrade\.unfinished)*$/,
    );
    expect(await upgrade('1.37.3')).toMatchObject(success);
    expect(await versions()).toEqual({ state: 'running', controlPlane: ['1.37.3'], etcd: ['3.7.0'], kubelets: ['v1.37.3'] });
    const { output } = await practice.run(
      'master-1',
      `${layout.bin}/kubectl`,
      '--kubeconfig',
      layout.adminConf,
      'get',
      'nodes',
      '-o',
      'json',
    );
    expect(output).not.toMatch(/unschedulable|barque-cordoned/);
  },
);

it('a cancelled upgrade restarts an API server that it had stopped to upgrade the local etcd member', async () => {
  ({ practice, spec } = await savedCluster(3, 1, { topology: 'stacked' }));
  const stop = new AbortController();
  const observer = (event: RunEvent) => {
    if (event.type === 'resource-changed' && event.what.endsWith('stopped.yaml')) stop.abort();
  };
  expect(await upgrade('1.35.12', { observer, signal: stop.signal })).toMatchObject({ outcome: 'cancelled', problems: [] });
  for (const host of masters)
    expect((await practice.run(host, ...controlPlaneQuery(barqueLayout))).output).toContain('kube-apiserver');
});

it('rolls back a master whose API server cannot start, stops there, and still allows an apply', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  const breakApiServer = ({ plan }: Deployment) => {
    for (const resource of plan.steps.flatMap(({ resources }) => resources))
      if (resource.kind === 'static-pods') Object.assign(resource, { timeoutSeconds: 0.5 });
      else if (resource.kind === 'file' && resource.path.endsWith('control-plane.yaml') && typeof resource.content === 'string')
        Object.assign(resource, { content: resource.content.replace('name: service-node-port-range', 'name: v') });
  };
  const steps: string[] = [];
  expect(await upgrade('1.35.12', { onPlanned: breakApiServer, observer: recordChangedSteps(steps) })).toMatchObject({
    outcome: 'failed',
    problems: [{ code: 'resource.not-in-place' }],
  });
  expect([stepVersions(steps, 'upgrade-control-plane'), stepVersions(steps, 'roll-back-control-plane')]).toEqual([
    [],
    ['1.35.12'],
  ]);
  expect(await versions()).toMatchObject({ state: 'running', controlPlane: ['1.34.4'] });
  expect((await practice.deploy({ spec })).result).toMatchObject(success);
  expect(await upgrade('1.35.12')).toMatchObject(success);
});

it('resumes a paused upgrade with corrected settings, after removing a master that was lost mid-upgrade', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  const stop = new AbortController();
  const observer = (event: RunEvent) => {
    if (event.type === 'step-finished' && event.step.startsWith('return-to-service/')) stop.abort();
  };
  expect(await upgrade('1.36.8', { observer, signal: stop.signal })).toMatchObject({ outcome: 'cancelled' });
  await practice.onHost('master-3').reinstall();
  const successor = { bundle: practice.hosts.bundle, accepted: [] };
  const replacing = practice.operate({ operation: 'leave', nodes: ['master-3'], gone: 'replaced', successor }, { spec });
  expect((await collectProblemCodes(replacing))?.join()).toMatch(/upgrade.unfinished.*leave.successor-unfit/);
  expect(await practice.operate({ operation: 'leave', nodes: ['master-3'], gone: true }, { spec })).toMatchObject(success);

  const cluster = { apiServer: { extraArgs: { 'event-ttl': '2h' } } };
  spec = { ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, cluster } } };
  expect(await upgrade('1.36.8')).toMatchObject(success);
  for (const host of masters.slice(0, 2))
    expect(practice.onHost(host).readFile(`${layout.staticPods}/kube-apiserver.yaml`)).toContain('--event-ttl=2h');
  const stored = [(await readRecord(practice.workspace.dir))?.spec, parseSpecOrThrow(await practice.workspace.readSpec())];
  expect(stored.map((storedSpec) => storedSpec?.merge)).toEqual([spec.merge, spec.merge]);
  const apply = { operation: 'deploy', bundle: await buildBundle('1.36.8'), accepted: [] } satisfies AnyRequest;
  spec = withVersion(spec, '1.36.8');
  expect(await practice.operate(apply, { spec })).toMatchObject(success);
  expect(await versions()).toMatchObject({ state: 'running', controlPlane: ['1.36.8'] });
});

it('manual edits block an upgrade, but a static pod manifest that a repair restored does not', async () => {
  ({ practice, spec } = await savedCluster(1, 1));
  const [master, worker] = [practice.onHost('master-1'), practice.onHost('worker-1')];
  const scheduler = `${layout.staticPods}/kube-scheduler.yaml`;
  const repair = async () =>
    expect(await practice.operate({ operation: 'repair', discardEdits: true }, { spec })).toMatchObject(success);
  await repair();

  master.writeFile(`${scheduler}.bak`, master.readFile(scheduler) ?? '');
  worker.writeFile(layout.kubeletConfig, `${worker.readFile(layout.kubeletConfig) ?? ''}podPidsLimit: 4242\n`);
  expect(await collectProblemCodes(upgrade('1.35.12'))).toEqual(['drift.manifest-copy', 'drift.edit-overwritten']);

  master.removeFile(scheduler);
  await repair();
  expect(await upgrade('1.35.12')).toMatchObject(success);
});

it('an edit of a stacked member’s manifest blocks an upgrade', async () => {
  ({ practice, spec } = await savedCluster(3, 1, { topology: 'stacked' }));
  const [host, path] = [practice.onHost('master-2'), `${layout.staticPods}/etcd.yaml`];
  host.writeFile(path, `${host.readFile(path)}# tuned by the site\n`);
  await expect(upgrade('1.35.12')).rejects.toMatchObject({ problems: [{ code: 'drift.edit-overwritten', params: { path } }] });
});

it('upgrades a static pod whose manifest has the new image in a comment', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  const [host, path] = [practice.onHost('master-2'), `${layout.staticPods}/kube-scheduler.yaml`];
  const line = 'image: registry.k8s.io/kube-scheduler:v1.35.12';
  const edited = `${host.readFile(path)}# ${line}\n`;
  host.writeFile(path, edited);
  const request = { operation: 'upgrade', bundle: await buildBundle('1.35.12'), accepted: [] } satisfies AnyRequest;
  expect(await collectProblemCodes(practice.operate(request, { spec }))).toEqual(['drift.edit-overwritten']);
  expect(await practice.operate({ ...request, discardEdits: true }, { spec })).toMatchObject(success);
  expect(host.readFile(path)?.match(/(# )?image: .*/g)).toEqual([line]);
  expect(readDiscarded(practice, 'master-2')).toEqual([edited]);
});

it('sees no unfinished upgrade in an image that is commented out', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  const [host, path] = [practice.onHost('master-2'), `${layout.staticPods}/kube-scheduler.yaml`];
  host.writeFile(path, `${host.readFile(path)}# image: registry.k8s.io/kube-scheduler:v1.33.1\n`);
  expect(await practice.deploy({ spec })).toMatchObject({ result: success, changes: 0 });
});
