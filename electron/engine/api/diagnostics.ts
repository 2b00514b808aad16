import { setTimeout as sleep } from 'node:timers/promises';
import type { diagnostics } from '../../../shared/contract/diagnostics.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import { pauseAfter } from '../cluster/watch.ts';
import { openDiagnostics } from '../use-cases/diagnosed-hosts.ts';
import { listLoggedContainers, readFailures, readLog, readPod } from '../use-cases/diagnostics.ts';
import { describeTerminal, openTerminal } from '../use-cases/terminal.ts';
import { currentCluster } from '../use-cases/workspaces.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { openAnyAccess } from './operator.ts';

/** The shortest pause between two listings of all pods, in ms. */
const minPauseMs = 15_000;
const linesPerItem = 500;

/** The engine's calls for failing workloads, logs and terminals. They reuse the status poller's SSH connections. */
export function diagnosticsCalls(engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof diagnostics> {
  const open = async (dir: string, emit: Parameters<typeof openAnyAccess>[2], signal: AbortSignal) =>
    openDiagnostics(await openAnyAccess(engine, dir, emit, signal), (host) => engine.observers.get(dir)?.connectionTo(host));
  const cluster = async (dir: string) => currentCluster(await engine.clusters.get(dir));
  return {
    'diagnostics.failures': ({ dir, via }, signal) =>
      progressStream<Output<'diagnostics.failures'>>(async (emit, abort) => {
        const [access, workspace] = [await open(dir, emit, abort), await engine.clusters.getAny(dir)];
        for (;;) {
          const startedAt = performance.now();
          emit({ type: 'failures', failures: await readFailures(access, via, abort) });
          const pauseMs = pauseAfter(performance.now() - startedAt, engine.runs.find(workspace.dir) !== undefined);
          await sleep(Math.max(minPauseMs, pauseMs), undefined, { signal: abort });
        }
      }, signal),
    'diagnostics.pod': ({ dir, via, ...name }, signal) =>
      progressStream<Output<'diagnostics.pod'>>(async (emit, abort) => {
        emit({ type: 'pod', pod: await readPod(await open(dir, emit, abort), name, via, abort) });
      }, signal),
    'logs.containers': ({ dir, node }, signal) =>
      progressStream<Output<'logs.containers'>>(async (emit, abort) => {
        emit({ type: 'containers', containers: await listLoggedContainers(await open(dir, emit, abort), node, abort) });
      }, signal),
    'logs.read': ({ dir, ...request }, signal) =>
      progressStream<Output<'logs.read'>>(async (emit, abort) => {
        const emitLines = (lines: readonly string[]): void => {
          for (let from = 0; from === 0 || from < lines.length; from += linesPerItem)
            emit({ type: 'lines', lines: lines.slice(from, from + linesPerItem) });
        };
        await readLog(await open(dir, emit, abort), request, emitLines, abort);
      }, signal),
    // makes the workloads of a simulated cluster fail or recover
    'diagnostics.practise': async ({ dir, isFailing }) => {
      (await engine.practiceHosts.get(await engine.clusters.get(dir))).setFailingWorkloads(isFailing);
      return {};
    },
    'terminal.command': async ({ dir, node }) => describeTerminal(await cluster(dir), node),
    'terminal.open': async ({ dir, node }) => ({ opened: await openTerminal(await cluster(dir), node) }),
  };
}
