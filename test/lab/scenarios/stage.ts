import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { labFromEnvironment, type Lab } from '../lab.ts';

/** A test on real nodes. It starts its own lab, which the runner removes. */
export interface Scenario {
  readonly name: string;
  /** What it tests, in one line. */
  readonly shows: string;
  /** The time limit against hangs. With two cores and a filled cache it needs a third of it. */
  readonly minutes: number;
  /** How long it is estimated to take, until a pass is recorded. */
  readonly expectedSeconds?: number;
  /** Shorter scenarios, named `NAME/PART`, that together have its checks. Rounds play these in its place. */
  readonly parts?: readonly Scenario[];
  /** Whether the programs that it needs besides those of the default version are already built. */
  readonly isCached?: (lab: Lab) => Promise<boolean>;
  /** What is missing on this machine besides the requirements for nodes and the kit; undefined if everything is there. */
  readonly lacks?: () => Promise<string | undefined>;
  readonly run: (stage: Stage) => Promise<void>;
}

/** What a scenario uses to report its results. */
export interface Stage {
  readonly lab: Lab;
  readonly signal: AbortSignal;
  /** Reports what was measured. */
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
export class Told extends Error {
  override readonly name = 'Told';
}

export interface OpenStage extends Stage {
  /** The number of failed checks. */
  readonly failures: () => number;
  /** The budgets that were exceeded. */
  readonly missed: () => readonly string[];
  readonly close: () => Promise<void>;
}

/** @param tell is told how each step ended; `say` of the stage is told what the scenario measured. */
export function openStage(signal: AbortSignal, tell: (line: string) => void, say = tell): OpenStage {
  const directories: string[] = [];
  const missed: string[] = [];
  let failures = 0;
  const timed = async <T>(title: string, work: () => Promise<T>): Promise<T> => {
    const from = performance.now();
    const seconds = () => `${((performance.now() - from) / 1000).toFixed(1)} s`;
    try {
      signal.throwIfAborted();
      const result = await work();
      tell(`  ok    ${title} (${seconds()})`);
      return result;
    } catch (error) {
      failures++;
      tell(`  FAIL  ${title} (${seconds()})`);
      for (const line of reasonOf(error).split('\n').slice(0, 60)) tell(`        ${line.slice(0, 400)}`);
      throw new Told(title, { cause: error });
    }
  };
  return {
    lab: labFromEnvironment(),
    signal,
    say,
    progress: tell,
    step: timed,
    check: async (title, work) => {
      await timed(title, work).catch((error: unknown) => {
        if (!(error instanceof Told) || signal.aborted) throw error;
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
      tell(`  ${isMet ? 'ok   ' : 'MISS '} ${line}`);
    },
    failures: () => failures,
    missed: () => missed,
    close: async () => {
      await Promise.all(directories.map((path) => rm(path, { recursive: true, force: true })));
    },
  };
}

/** The message of an error and of its causes, without a stack trace: the cluster failed, not this program. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause === undefined ? error.message : `${error.message}\n${reasonOf(error.cause)}`;
}
