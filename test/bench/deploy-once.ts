// One measured deployment on new nodes, for `bench -- deploy` and `bench -- table deploy`.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { join } from 'node:path';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import type { RunEvent } from '../../shared/operations/run/event.ts';
import { bundle, inLab, type Lab, labSpec, type LabNode, vipAddress } from '../lab/lab.ts';
import { packOfflineFiles } from '../lab/offline-files.ts';
import { describeExit } from '../lab/scenarios/barque.ts';
import { newOperator, type Operator } from '../lab/scenarios/operator.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { files } from '../lab/settings.ts';
import { clock, formatCost, sampleCpuUsage } from './cpu-usage.ts';
import { row, seconds, table } from './figures.ts';
import { buildSpans, findLongestChain, type Span } from './spans.ts';
import { type Figures, onNewNodes, type Prepare } from './table/part.ts';

const version = defaultVersion;
const size = { masters: 3, workers: 1 };
const lastStep = 'system-pods-ready/';

/** What a tool reports of its deployment. */
interface Report {
  /** When it reported success, in ms since the epoch: the end of the script, or Barque's test that the system pods are Ready. */
  readonly readyAt: number;
  readonly spans: readonly Span[];
}

export const prepareDeployment: Prepare = (stage, tool) =>
  Promise.resolve(() =>
    onNewNodes(stage, size.workers, async (nodes) => {
      if (tool === 'script') return await deployByScript(stage, nodes);
      const operator = await newOperator(stage, version, labSpec(nodes, { as: 'root', kubernetes: version }));
      return await deployByBarque(stage, nodes, operator);
    }),
  );

/** A deployment is finished when the tool has reported success and the cluster is ready from outside. */
async function measureDeployment(
  stage: Stage,
  nodes: readonly LabNode[],
  deploy: (launcher: readonly [string, ...string[]]) => Promise<Report>,
): Promise<Figures> {
  const finished = new AbortController();
  const ready = waitUntilReady(stage.lab, AbortSignal.any([stage.signal, finished.signal]));
  // it is not awaited if the deployment fails
  ready.catch(() => undefined);
  const { result, startedAt, costUntil } = await sampleCpuUsage(stage.lab, nodes, async (launcher) => ({
    ...(await deploy(launcher)),
    observedAt: await ready,
  })).finally(() => finished.abort());
  const [reported, observed] = [(result.readyAt - startedAt) / 1000, (result.observedAt - startedAt) / 1000];
  const cost = costUntil(Math.max(reported, observed));
  stage.say(formatSteps(result.spans));
  stage.say(`        Ready after ${seconds(reported)} by the tool's report, after ${seconds(observed)} from outside`);
  stage.say(formatCost(cost));
  return {
    deploy: [cost.wall],
    'critical-path': [cost.criticalPath],
    ...Object.fromEntries(Object.entries(cost.cpu).map(([host, time]) => [`cpu-${host}`, [time]])),
  };
}

async function deployByScript(stage: Stage, nodes: readonly LabNode[]): Promise<Figures> {
  const { lab, signal } = stage;
  const spec = labSpec(nodes, { as: 'root', kubernetes: version });
  const offlineFiles = await packOfflineFiles(stage, version, await bundle(lab, version, stage.say, signal), spec);
  const script = join(import.meta.dirname, 'straight-line');
  const nodeArgs = (role: LabNode['role']) =>
    nodes.filter((node) => node.role === role).map((node) => `${node.name}=${node.addresses[0] ?? ''}`);
  const args = ['external', version, vipAddress(1), ...nodeArgs('master'), '--', ...nodeArgs('worker')];
  const env = { ...process.env, NET: lab.net, KEY: files.key(lab), OFFLINE_FILES: offlineFiles };
  return await measureDeployment(stage, nodes, async ([command, ...prefix]) => {
    const child = spawn(command, [...prefix, script, ...args], { env, stdio: ['ignore', 'pipe', 'pipe'], signal });
    let stderr = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    const spans: Span[] = [];
    createInterface({ input: child.stdout }).on('line', (line) => {
      const [, at = '', what = line] = /^\S+ +([\d.]+) s +(.*)$/.exec(line) ?? [];
      spans.push({ what, from: spans.at(-1)?.to ?? 0, to: Number(at) });
    });
    const status = await new Promise((resolve, reject) => child.once('error', reject).once('close', resolve));
    if (status !== 0)
      throw new Error(`straight-line: exit status ${String(status)} after '${spans.at(-1)?.what ?? ''}'\n${stderr}`);
    return { readyAt: clock(), spans };
  });
}

async function deployByBarque(stage: Stage, nodes: readonly LabNode[], operator: Operator): Promise<Figures> {
  const withTests: number[] = [];
  const figures = await measureDeployment(stage, nodes, async (launcher) => {
    const from = clock();
    const result = await operator.run('apply', { launcher });
    if (result.status !== 0) throw new Error(describeExit(result));
    const isHealthCheck = (event: RunEvent) => event.type === 'step-finished' && event.step.startsWith(lastStep);
    const readyAt = result.events.find(isHealthCheck)?.at;
    if (readyAt === undefined) throw new Error('the health check of the system pods did not run');
    withTests.push(result.seconds);
    return { readyAt, spans: buildSpans(result.events, from) };
  });
  return { ...figures, 'deploy-and-tests': withTests };
}

/** When the cluster was ready from outside (ms since the epoch). Measuring starts before the deployment. */
async function waitUntilReady(lab: Lab, signal: AbortSignal): Promise<number> {
  // kubeadm's administrator kubeconfig, read from the local disk, to add no load on the node
  const kubeconfig = join(files.node(lab, 'm1'), 'upper/etc/kubernetes/admin.conf');
  const script = join(import.meta.dirname, 'ready-watch.ts');
  const { masters, workers } = size;
  const argv = [process.execPath, '--import', 'tsx', script, kubeconfig, String(masters), String(masters + workers)];
  return Number(await inLab(lab, argv, { signal }));
}

/** Where the time of a run was spent. */
function formatSteps(spans: readonly Span[]): string {
  const chain = new Set(findLongestChain(spans, lastStep));
  const rows = spans.map((span) =>
    row(`${chain.has(span) ? '*' : ' '} ${span.what}`, seconds(span.from), seconds(span.to), seconds(span.to - span.from)),
  );
  return table([row(chain.size > 0 ? '* the longest chain of steps' : '', 'from', 'to', 'took'), ...rows]);
}
