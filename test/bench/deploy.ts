import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { join } from 'node:path';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import { bundle, down, inLab, type Lab, labSpec, type LabNode, up, vipAddress } from '../lab/lab.ts';
import { files } from '../lab/settings.ts';
import type { RunEvent } from '../../shared/operations/run/event.ts';
import { describeExit } from '../lab/scenarios/barque.ts';
import { newOperator, type Operator } from '../lab/scenarios/operator.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { median, row, seconds, table } from './figures.ts';
import { packOfflineFiles } from '../lab/offline-files.ts';
import { findCriticalPath, type Span, buildSpans } from './spans.ts';

const version = defaultVersion;
export const size = { masters: 3, workers: 1 };

/** The times of one deployment on new nodes, in seconds from the start of the process. */
interface Run {
  readonly tool: 'straight-line' | 'barque';
  /** When it reported success: the end of the script, or Barque's test that the system pods are Ready. */
  readonly reportedReady: number;
  /** Measured from outside, in the same way for both. */
  readonly ready: number;
  /** When the process ended; for Barque this includes all tests of the cluster. */
  readonly total: number;
  readonly spans: readonly Span[];
}
/** A deployment is finished when it reported success and the cluster is ready from outside. */
export const secondsUntilReady = ({ reportedReady, ready }: Run): number => Math.max(reportedReady, ready);

/**
 * Compares a simple script with `barque apply`: the same cluster, alternately, on new nodes each time. Goal: a ratio of at most
 * 0.45.
 */
export const deploy =
  (times: number) =>
  async (stage: Stage): Promise<void> => {
    const runs: Run[] = [];
    for (let time = 1; time <= times; time++)
      for (const deployWith of [deployByScript, deployByBarque])
        runs.push(
          await stage.step(`${deployWith === deployByScript ? 'straight-line' : 'barque'}, run ${time}`, async () => {
            const nodes = await up(stage.lab, { ...size, signal: stage.signal });
            try {
              const run = await deployWith(stage, nodes);
              stage.say(
                `        ready after ${seconds(secondsUntilReady(run))} (self-reported ${seconds(run.reportedReady)}, from outside ${seconds(run.ready)})`,
              );
              return run;
            } finally {
              await down(stage.lab);
            }
          }),
        );
    stage.say(`\n${formatReport(runs, times)}`);
  };

const clock = (): number => performance.timeOrigin + performance.now();

export async function deployByScript(stage: Stage, nodes: readonly LabNode[]): Promise<Run> {
  const { lab, signal } = stage;
  const spec = labSpec(nodes, { as: 'root', kubernetes: version });
  const offlineFiles = await packOfflineFiles(stage, version, await bundle(lab, version, stage.say, signal), spec);
  const script = join(import.meta.dirname, 'straight-line');
  const nodeArgs = (role: LabNode['role']) =>
    nodes.filter((node) => node.role === role).map((node) => `${node.name}=${node.addresses[0] ?? ''}`);
  const args = ['external', version, vipAddress(1), ...nodeArgs('master'), '--', ...nodeArgs('worker')];
  const ready = waitUntilReady(stage, lab);
  // it is not awaited if the deployment fails
  ready.catch(() => undefined);
  const from = clock();
  const env = { ...process.env, NET: lab.net, KEY: files.key(lab), OFFLINE_FILES: offlineFiles };
  const child = spawn(script, args, { env, stdio: ['ignore', 'pipe', 'pipe'], signal });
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
  const reportedReady = (clock() - from) / 1000;
  return { tool: 'straight-line', reportedReady, total: reportedReady, ready: ((await ready) - from) / 1000, spans };
}

export async function deployByBarque(stage: Stage, nodes: readonly LabNode[]): Promise<Run & { readonly operator: Operator }> {
  const operator = await newOperator(stage, version, labSpec(nodes, { as: 'root', kubernetes: version }));
  const ready = waitUntilReady(stage, stage.lab);
  ready.catch(() => undefined);
  const from = clock();
  const result = await operator.run('apply');
  if (result.status !== 0) throw new Error(describeExit(result));
  const isHealthCheck = (event: RunEvent) => event.type === 'step-finished' && event.step.startsWith('system-pods-ready/');
  const verifiedAt = result.events.find(isHealthCheck)?.at;
  if (verifiedAt === undefined) throw new Error('the health check of the system pods did not run');
  const spans = buildSpans(result.events, from);
  return {
    tool: 'barque',
    reportedReady: (verifiedAt - from) / 1000,
    total: result.seconds,
    ready: ((await ready) - from) / 1000,
    spans,
    operator,
  };
}

/** When the cluster was ready from outside (ms since the epoch). Measuring starts before the deployment. */
async function waitUntilReady({ signal }: Stage, lab: Lab): Promise<number> {
  // kubeadm's administrator kubeconfig, read from the local disk, to add no load on the node
  const kubeconfig = join(files.node(lab, 'm1'), 'upper/etc/kubernetes/admin.conf');
  const script = join(import.meta.dirname, 'ready-watch.ts');
  const { masters, workers } = size;
  const argv = [process.execPath, '--import', 'tsx', script, kubeconfig, String(masters), String(masters + workers)];
  return Number(await inLab(lab, argv, { signal }));
}

function formatReport(runs: readonly Run[], times: number): string {
  const runsBy = (who: Run['tool']) => runs.filter((run) => run.tool === who);
  const headers = Array.from({ length: times }, (_, i) => `run ${i + 1}`);
  const line = (what: string, who: Run['tool'], figure: (run: Run) => number) => {
    const figures = runsBy(who).map(figure);
    return row(what, ...figures.map(seconds), seconds(median(figures)));
  };
  const rows = [
    row('', ...headers, 'median'),
    line('straight-line', 'straight-line', secondsUntilReady),
    line('barque', 'barque', secondsUntilReady),
    line('barque with all health checks', 'barque', (run) => run.total),
  ];
  const ratio = median(runsBy('barque').map(secondsUntilReady)) / median(runsBy('straight-line').map(secondsUntilReady));
  const medianRun = [...runsBy('barque')].sort((a, b) => secondsUntilReady(a) - secondsUntilReady(b))[
    Math.floor((times - 1) / 2)
  ];
  return [
    table(rows),
    `ratio of the medians: ${ratio.toFixed(2)} (goal: 0.45 or less)\n`,
    medianRun ? formatStepTimes(medianRun) : '',
  ].join('\n');
}

/** Where the time of a run was spent: the duration of each step, and the critical path. */
function formatStepTimes({ spans }: Run): string {
  const criticalPath = new Set(findCriticalPath(spans, 'system-pods-ready/'));
  const rows = spans.map((span) =>
    row(`${criticalPath.has(span) ? '*' : ' '} ${span.what}`, seconds(span.from), seconds(span.to), seconds(span.to - span.from)),
  );
  return `barque, the median run (* : on the critical path)\n${table([row('', 'from', 'to', 'took'), ...rows])}`;
}
