import { afterEach, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import type { Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import { collectProblemCodes } from '../simulator/two-operators.fixture.ts';
import { supportedFaults } from '../../../shared/operations/drill/faults.ts';
import { formatFaultResult } from '../../../shared/operations/drill/verdict.ts';
import { drillFiles } from '../../../shared/reports/drill/report.ts';
import { readRunState } from '../workspace/journal/run-state.ts';

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

const success = { outcome: 'success', problems: [] };
const reboot = { operation: 'reboot', requestedAt: '20260131-093005' } as const;

const kubectl = (...args: string[]) =>
  practice.run('master-1', `${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf, ...args);

async function cordonedNodes() {
  const { output } = await kubectl(
    'get',
    'nodes',
    '-o',
    'jsonpath={range .items[*]}{.metadata.name}={.spec.unschedulable} {end}',
  );
  return [...output.matchAll(/(\S+)=true/g)].map(([, name]) => name);
}

const maintain = (action: 'cordon' | 'drain' | 'uncordon', ...nodes: string[]) =>
  practice.operate({ operation: 'node-maintenance', action, nodes }, { spec });

/** Records, in order, the steps with these titles that changed something. */
function recordChangedSteps(...titles: string[]) {
  const steps: string[] = [];
  const observer = (event: RunEvent) => {
    if (event.type === 'step-finished' && event.outcome === 'changed' && titles.includes(event.step.split('/')[0] ?? ''))
      steps.push(event.step);
  };
  return { steps, observer };
}

it('keeps a drained node cordoned until it is uncordoned, even across a reboot', async () => {
  ({ practice, spec } = await savedCluster(3, 1, { transport: 'SSH' }));
  expect(await maintain('drain', 'worker-1')).toMatchObject(success);
  expect(await practice.operate({ ...reboot, nodes: ['worker-1'] }, { spec })).toMatchObject(success);
  expect(await cordonedNodes()).toEqual(['worker-1']);
  expect(await maintain('uncordon', 'worker-1')).toMatchObject(success);
  expect(await cordonedNodes()).toEqual([]);
});

it('refuses to uncordon a node that someone else cordoned, and refuses an unknown node', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  await kubectl('drain', 'worker-1', '--timeout=20s');
  expect(await maintain('cordon', 'worker-1')).toMatchObject(success);
  await expect(maintain('uncordon', 'worker-1')).rejects.toMatchObject({ problems: [{ code: 'node.cordoned-by-other' }] });
  await expect(maintain('cordon', 'nobody')).rejects.toMatchObject({ problems: [{ code: 'leave.unknown' }] });
  expect(await cordonedNodes()).toEqual(['worker-1']);
});

it.each(['external', 'stacked'] as const)(
  'resumes an interrupted rolling reboot, and reboots each node once, workers first: %s',
  async (topology) => {
    ({ practice, spec } = await savedCluster(3, 1, { topology, transport: 'SSH' }));
    const { steps, observer } = recordChangedSteps('run-command', 'reboot');
    const request = { ...reboot, command: 'touch /root/patched' };
    const stop = new AbortController();
    const stopAfterFour = (event: RunEvent) => {
      observer(event);
      if (steps.length === 4) stop.abort();
    };
    expect(await practice.operate(request, { spec, observer: stopAfterFour, signal: stop.signal })).toMatchObject({
      outcome: 'cancelled',
    });
    expect(await practice.operate(request, { spec, observer })).toMatchObject(success);
    expect(steps.slice(0, 2)).toEqual(['run-command/worker-1', 'reboot/worker-1']);
    expect(steps.toSorted()).toEqual(spec.nodes.flatMap(({ name }) => [`reboot/${name}`, `run-command/${name}`]).toSorted());
    expect((await practice.run('master-2', 'test', '-f', '/root/patched')).status).toBe(0);
    expect([await cordonedNodes(), (await practice.readState(spec)).kind]).toEqual([[], 'running']);
  },
);

it('stops before the reboot if the custom command fails', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  const { steps, observer } = recordChangedSteps('reboot');
  expect(await practice.operate({ ...reboot, command: 'false' }, { spec, observer })).toMatchObject({
    outcome: 'failed',
    problems: [{ code: 'command.failed', host: 'worker-1' }],
  });
  expect([steps, await cordonedNodes()]).toEqual([[], ['worker-1']]);
});

it('runs a failover drill on simulated hosts, and labels every form of its results as simulated', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  await practice.operate({ ...reboot, operation: 'drill' }, { spec });
  const state = await readRunState(
    practice.workspace,
    (await practice.workspace.runs()).at(-1) ?? '',
    new AbortController().signal,
  );
  const { status, faults = [] } = state;
  expect([status, faults.map(({ fault }) => fault)]).toEqual(['success', supportedFaults(spec)]);
  const files = drillFiles(state, { at: 0, offset: 0 }).map(([, text]) => text);
  for (const text of [...files, ...faults.map((fault) => formatFaultResult(fault, 'en'))])
    expect(text).toMatch(/simulated|模拟/i);
});

it('refuses, before the drain, to reboot a node that would not come back', async () => {
  ({ practice, spec } = await savedCluster(1, 1));
  const worker = practice.onHost('worker-1');
  const fstab = worker.readFile('/etc/fstab') ?? '';
  worker.writeFile('/etc/fstab', `${fstab}/swapfile none swap defaults 0 0\n`);
  expect(await collectProblemCodes(practice.operate(reboot, { spec }))).toEqual([expect.stringMatching(/^health\.swap/)]);
  worker.writeFile('/etc/fstab', fstab);
  worker.rename('renamed');
  expect(await collectProblemCodes(practice.operate(reboot, { spec }))).toEqual(['cluster.host-renamed']);
  expect(await cordonedNodes()).toEqual([]);
});

it('apply succeeds despite a crashing user pod in kube-system, and etcd defragmentation despite a stopped kubelet', async () => {
  ({ practice, spec } = await savedCluster(3, 1));
  const template = { spec: { containers: [{ image: 'busybox', command: ['false'] }] } };
  const crashing = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'agent', namespace: 'kube-system' },
    spec: { template },
  };
  practice.onHost('master-1').writeFile('/root/agent.yaml', JSON.stringify(crashing));
  await kubectl('apply', '-f', '/root/agent.yaml');
  expect((await practice.deploy({ spec })).result).toMatchObject(success);
  practice.onHost('master-3').stopUnit(layout.kubeletUnit);
  expect(await practice.operate({ operation: 'defrag', requestedAt: reboot.requestedAt }, { spec })).toMatchObject(success);
});
