import { setMaxListeners } from 'node:events';
import { down, labFromEnvironment, findMissingNeeds, installNeeds } from './lab.ts';
import { hasCommand } from './needs.ts';
import { openStage, type Scenario, ReportedFailure } from './scenarios/stage.ts';

/** How a scenario ended. */
export interface ScenarioOutcome {
  /** Whether all checks passed. */
  readonly passed: boolean;
  /** Whether the scenario was aborted before any check had failed. */
  readonly interrupted: boolean;
  readonly seconds: number;
  /** For how long it had printed nothing when it was aborted; 0 if it was not. */
  readonly silentSeconds: number;
  /** The titles of the steps and checks that failed. */
  readonly failed: readonly string[];
  /** The time budgets that it exceeded. */
  readonly missed: readonly string[];
  /** The measurements that it reported. */
  readonly measured: readonly string[];
}

export interface ScenarioOptions {
  /** Keeps the scenario's directories after a failure. */
  readonly keep: boolean;
  readonly signal: AbortSignal;
  readonly print?: (line: string) => void;
  /** Called while its nodes and directories still exist. */
  readonly onFailure?: () => Promise<void>;
}

/** How long a scenario may take to end after its signal was aborted. Then it is abandoned. */
const graceMs = 30_000;

/** Runs a scenario, and leaves its nodes as they are. */
export async function runScenario({ name, shows, minutes, run }: Scenario, options: ScenarioOptions): Promise<ScenarioOutcome> {
  const { keep, onFailure } = options;
  const startedAt = performance.now();
  let printedAt = startedAt;
  const print = (line: string): void => {
    printedAt = performance.now();
    (options.print ?? say)(line);
  };
  print(`${name}: ${shows}`);
  const timeout = AbortSignal.timeout(minutes * 60_000);
  const failure = new AbortController();
  const signal = AbortSignal.any([options.signal, timeout, failure.signal]);
  setMaxListeners(0, signal);
  const measured: string[] = [];
  const stage = openStage(signal, print, (line) => {
    measured.push(line.trim());
    print(line);
  });
  let passed = false;
  const stop = { isClean: false, silentSeconds: 0 };
  const noteInterruption = (): void => {
    stop.isClean = stage.failures().length === 0;
    stop.silentSeconds = (performance.now() - printedAt) / 1000;
  };
  options.signal.addEventListener('abort', noteInterruption, { once: true });
  let abandon = (): void => undefined;
  let grace: NodeJS.Timeout | undefined;
  const abandoned = new Promise<never>((_, reject) => {
    abandon = () => void (grace = setTimeout(() => reject(new Error('it did not end when it was aborted')), graceMs));
  });
  signal.addEventListener('abort', abandon, { once: true });
  try {
    await Promise.race([run(stage), abandoned]);
    passed = stage.failures().length === 0;
  } catch (error) {
    if (!(error instanceof ReportedFailure))
      print(`  FAIL  ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    if (timeout.aborted) print(`  FAIL  not done within ${minutes} min`);
  }
  const interrupted = !passed && stop.isClean;
  options.signal.removeEventListener('abort', noteInterruption);
  signal.removeEventListener('abort', abandon);
  clearTimeout(grace);
  const seconds = Math.round((performance.now() - startedAt) / 1000);
  if (!passed && !options.signal.aborted) await onFailure?.();
  if (passed || !keep) {
    // ends the processes that a failed scenario has left running
    if (!passed) failure.abort(new Error(`${name} has failed`));
    await stage.close().catch((error: unknown) => print(`  its directories were not removed: ${String(error)}`));
  }
  const outcome = passed ? 'passed' : interrupted ? 'interrupted' : 'FAILED';
  print(`${outcome} ${name} (${seconds} s)\n`);
  const { silentSeconds } = stop;
  return { passed, interrupted, seconds, silentSeconds, failed: stage.failures(), missed: stage.missed(), measured };
}

/** Runs a scenario and removes its lab afterwards; with `keep`, a lab with a failure stays. */
export async function runAndCleanUp(scenario: Scenario, options: ScenarioOptions): Promise<ScenarioOutcome> {
  const played = await runScenario(scenario, options);
  if (played.passed || !options.keep) await down(labFromEnvironment());
  return played;
}

/** Installs missing Debian packages if possible, and lists the prerequisites that are still missing. */
export async function listMissingPrerequisites(signal: AbortSignal): Promise<string[]> {
  const listMissing = async () =>
    (await findMissingNeeds()).map(({ what, for: purpose }) => `${what} (for ${purpose === 'kit' ? 'the kit' : 'nodes'})`);
  if ((await listMissing()).length === 0) return [];
  await installNeeds(['nodes', 'kit'], signal).catch(() => undefined);
  return await listMissing();
}

/** The missing prerequisites that the lab cannot install. With any of them, this machine cannot run the lab. */
export async function listUninstallable(): Promise<string[]> {
  const canInstall = process.getuid?.() === 0 && (await hasCommand('apt-get'));
  return (await findMissingNeeds()).filter((need) => !canInstall || need.package === undefined).map(({ what }) => what);
}

export const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** Returns a signal that is aborted on SIGINT or SIGTERM. */
export function terminationSignal(): AbortSignal {
  const abort = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM'] as const) process.once(name, () => abort.abort(new Error(`ended by ${name}`)));
  setMaxListeners(0, abort.signal);
  return abort.signal;
}
