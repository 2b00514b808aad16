import { labUnavailableStatus } from '../lab/round.ts';
import { type Counts, findCounts, formatCounts } from './counts.ts';

// The stages of .ci/run, and their share of the time. Nothing here starts a process.

/** How a command ended. */
export interface Ended {
  /** Undefined if it was stopped. */
  readonly status: number | undefined;
  /** The end of its standard output. */
  readonly output: string;
}

export interface Machine {
  /** Runs `npm run -s` with these arguments, and stops it after the limit. */
  readonly run: (args: readonly string[], limitSeconds: number) => Promise<Ended>;
  /** Since the start of .ci/run. */
  readonly elapsedSeconds: () => number;
}

export interface StageResult {
  readonly name: string;
  readonly seconds: number;
  readonly verdict: string;
  readonly counts: Counts;
}

const minutes = 60;
/** The time of a whole run, without building the lab. */
const goalSeconds = 30 * minutes;
const coldGoalSeconds = 70 * minutes;
/** Whatever still runs then is stopped, and fails. */
const limitSeconds = 78 * minutes;
/** What a stage that ends itself in time may need to clean up. */
const cleanUpSeconds = 3 * minutes;
/** What the slow tests and the scenarios get together even if the earlier stages were slow. */
const leastSeconds = 5 * minutes;
/** The slow tests' part of that time; the scenarios get the rest. */
const slowTestsShare = 0.6;
/** Nearly every change makes some scenario outdated, so without a limit every run would take the whole time. */
const mostScenarioSeconds = 10 * minutes;

interface Stage {
  readonly name: string;
  /** The arguments of `npm run`. */
  readonly args: readonly string[];
  /** The time limit, or the part of the remaining time that the command is told to stay within. */
  readonly time: { readonly limit: number } | { readonly share: (hasLab: boolean) => number; readonly most?: number };
  /** What its output must report, besides exit status 0. */
  readonly expects?: (counts: Counts) => boolean;
  readonly lab?: 'builds' | 'needs';
}

const stages: readonly Stage[] = [
  { name: 'check', args: ['check'], time: { limit: 15 * minutes } },
  { name: 'quick tests', args: ['test'], time: { limit: 15 * minutes }, expects: ({ passed }) => passed > 0 },
  { name: 'lab build', args: ['test:lab', '--', '--prepare'], time: { limit: 60 * minutes }, lab: 'builds' },
  {
    name: 'smoke',
    args: ['test:lab', '--', 'smoke'],
    time: { limit: 15 * minutes },
    expects: ({ passed, skipped }) => passed > 0 && skipped === 0,
    lab: 'needs',
  },
  {
    name: 'slow tests',
    args: ['test:changed', '--'],
    time: { share: (hasLab) => (hasLab ? slowTestsShare : 1) },
    expects: () => true,
  },
  {
    name: 'lab scenarios',
    args: ['test:lab', '--', '--skip-unable'],
    time: { share: () => 1, most: mostScenarioSeconds },
    expects: () => true,
    lab: 'needs',
  },
];

const none: Counts = { passed: 0, failed: 0, skipped: 0 };
const noLab = 'NOT RUN: this machine cannot run the lab, so no real node was tested';

function judge({ expects }: Stage, { status, output }: Ended): Pick<StageResult, 'verdict' | 'counts'> {
  const reported = expects && findCounts(output);
  const counts = reported ?? none;
  const failure = (why: string) => ({ verdict: `FAILED: ${why}`, counts: { ...counts, failed: Math.max(1, counts.failed) } });
  if (status === undefined) return failure('stopped before its end');
  if (counts.failed > 0) return failure(formatCounts(counts));
  if (status !== 0) return failure(`exit status ${status}`);
  if (!expects) return { verdict: 'passed', counts };
  if (!reported || !expects(reported)) return failure('it did not run');
  if (counts.skipped > 0) return { verdict: `INCOMPLETE: ${formatCounts(counts)} (named above)`, counts };
  return { verdict: counts.passed > 0 ? formatCounts(counts) : 'nothing to run', counts };
}

/** Runs the stages until one fails. */
export async function runStages({ run, elapsedSeconds }: Machine): Promise<StageResult[]> {
  const results: StageResult[] = [];
  let hasLab = true;
  let endSeconds = goalSeconds;
  for (const stage of stages) {
    const { name, time } = stage;
    const hasFailed = results.some(({ counts }) => counts.failed > 0);
    if (hasFailed || (stage.lab === 'needs' && !hasLab)) {
      const verdict = hasFailed ? 'NOT RUN: an earlier stage failed' : noLab;
      results.push({ name, seconds: 0, verdict, counts: { ...none, skipped: 1 } });
      continue;
    }
    const began = elapsedSeconds();
    let ended: Ended;
    if ('limit' in time) {
      ended = await run(stage.args, Math.min(time.limit, limitSeconds - began));
      if (stage.lab === 'builds') endSeconds = Math.min(goalSeconds + elapsedSeconds() - began, coldGoalSeconds);
      endSeconds = Math.min(Math.max(endSeconds, elapsedSeconds() + leastSeconds), limitSeconds - cleanUpSeconds);
    } else {
      const within = Math.min(Math.floor(Math.max(0, endSeconds - began) * time.share(hasLab)), time.most ?? Infinity);
      ended = await run([...stage.args, '--within', String(within)], Math.min(within + cleanUpSeconds, limitSeconds - began));
    }
    if (stage.lab === 'builds') hasLab = ended.status !== labUnavailableStatus;
    const outcome = stage.lab === 'builds' && !hasLab ? { verdict: noLab, counts: none } : judge(stage, ended);
    results.push({ name, seconds: elapsedSeconds() - began, ...outcome });
  }
  return results;
}

export function totalCounts(results: readonly StageResult[]): Counts {
  const sum = (key: keyof Counts): number => results.reduce((total, { counts }) => total + counts[key], 0);
  return { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') };
}

/** The closing table, and the counts of all stages as the last line. */
export function formatResults(results: readonly StageResult[], totalSeconds: number): string[] {
  const row = (name: string, seconds: number, verdict = ''): string => {
    const whole = Math.round(seconds);
    const time = `${Math.floor(whole / minutes)}:${String(whole % minutes).padStart(2, '0')}`;
    return `${name.padEnd(14)} ${time.padStart(6)}  ${verdict}`.trimEnd();
  };
  return [
    ...results.map(({ name, seconds, verdict }) => row(name, seconds, verdict)),
    row('in all', totalSeconds),
    formatCounts(totalCounts(results)),
  ];
}
