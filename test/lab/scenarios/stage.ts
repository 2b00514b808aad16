import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { labFromEnvironment, type Lab } from '../lab.ts';

/** A test on real nodes. It starts its own lab, which the runner removes. */
export interface Scenario {
  /** Scenarios with a common subject are named `GROUP/NAME`. */
  readonly name: string;
  /** What it tests, in one line. It stands beside old results, so it names no version that follows the catalogue. */
  readonly shows: string;
  /** The time limit against hangs. With two cores and a filled cache it needs a third of it. */
  readonly minutes: number;
  /** How long it is estimated to take, until a pass is recorded. */
  readonly expectedSeconds?: number;
  /** Whether the programs that it needs besides those of the default version are already built. */
  readonly isCached?: (lab: Lab) => Promise<boolean>;
  /** Names an additional prerequisite that is missing on this machine; undefined if there is none. */
  readonly lacks?: () => Promise<string | undefined>;
  readonly run: (stage: Stage) => Promise<void>;
}

/** The context of a running scenario: its lab, its steps and checks, and its output. */
export interface Stage {
  readonly lab: Lab;
  readonly signal: AbortSignal;
  /** Prints a measurement, which is recorded in results.json. */
  readonly say: (line: string) => void;
  /** Prints a line that is not recorded. */
  readonly progress: (line: string) => void;
  /** Creates a directory that is removed afterwards. */
  readonly directory: () => Promise<string>;
  /** A step that later steps need: a failure ends the scenario. */
  readonly step: <T>(title: string, work: () => Promise<T>) => Promise<T>;
  /** An independent check: a failure is reported, and the scenario continues. */
  readonly check: (title: string, work: () => Promise<void>) => Promise<void>;
  /** Compares a downtime or a duration with its budget. A miss is recorded, and does not fail the scenario. */
  readonly budget: (what: string, measuredMs: number, limitMs: number) => void;
}

/** Thrown after a failure that was already reported. */
export class ReportedFailure extends Error {
  override readonly name = 'Told';
}

export interface OpenStage extends Stage {
  /** The titles of the steps and checks that failed. */
  readonly failures: () => readonly string[];
  /** The budgets that were exceeded. */
  readonly missed: () => readonly string[];
  readonly close: () => Promise<void>;
}

/**
 * @param print receives the outcome of each step
 * @param say receives the scenario's measurements
 */
export function openStage(signal: AbortSignal, print: (line: string) => void, say = print): OpenStage {
  const directories: string[] = [];
  const missed: string[] = [];
  const failures: string[] = [];
  const runStep = async <T>(title: string, work: () => Promise<T>): Promise<T> => {
    const from = performance.now();
    const seconds = () => `${((performance.now() - from) / 1000).toFixed(1)} s`;
    try {
      signal.throwIfAborted();
      const result = await work();
      print(`  ok    ${title} (${seconds()})`);
      return result;
    } catch (error) {
      failures.push(title);
      print(`  FAIL  ${title} (${seconds()})`);
      for (const line of formatCauses(error).split('\n').slice(0, 60)) print(`        ${line.slice(0, 400)}`);
      throw new ReportedFailure(title, { cause: error });
    }
  };
  return {
    lab: labFromEnvironment(),
    signal,
    say,
    progress: print,
    step: runStep,
    check: async (title, work) => {
      await runStep(title, work).catch((error: unknown) => {
        if (!(error instanceof ReportedFailure) || signal.aborted) throw error;
      });
    },
    directory: async () => {
      const path = await mkdtemp(join(tmpdir(), 'barque-lab-'));
      directories.push(path);
      return path;
    },
    budget: (what, measuredMs, limitMs) => {
      const line = `${what}: ${measuredMs.toFixed(0)} ms, budget ${limitMs} ms`;
      const isMet = measuredMs <= limitMs;
      if (!isMet) missed.push(line);
      print(`  ${isMet ? 'ok   ' : 'MISS '} ${line}`);
    },
    failures: () => failures,
    missed: () => missed,
    close: async () => {
      await Promise.all(directories.map((path) => rm(path, { recursive: true, force: true })));
    },
  };
}

/** The message of an error and of its causes, without a stack trace: the cluster failed, not this program. */
function formatCauses(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause === undefined ? error.message : `${error.message}\n${formatCauses(error.cause)}`;
}
