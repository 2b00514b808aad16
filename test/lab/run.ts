// npm run test:lab: tests on real nodes. README.md describes rounds.
import { parseArgs } from 'node:util';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import { bundle } from './bundle/bundle.ts';
import { claimLab } from './claim.ts';
import { commitHere, commitsOfThisProduct, commitsSince } from './commits.ts';
import { changedSince, findOutdatedReason } from './covered.ts';
import { labDriver, logFile } from './driver.ts';
import { hasKits } from './kit/kit.ts';
import { down, installNeeds, labFromEnvironment, list } from './lab.ts';
import { listMissingPrerequisites, listUninstallable, type ScenarioOutcome, say, terminationSignal } from './play.ts';
import { duration, type Result } from './result.ts';
import { describeRound, readResults, readRound, record, recordRound } from './results.ts';
import { hasFileSystems, nodeTree } from './rootfs.ts';
import {
  candidatesWithin,
  chooseRound,
  estimateSeconds,
  hasHung,
  hasPassedUnattended,
  inPlayingOrder,
  labUnavailableStatus,
  neededSeconds,
  remainingAt,
  roundLimitSeconds,
  totalSeconds,
  withoutPassAt,
} from './round.ts';
import { areas, forRelease, rotating, scenarios, findScenarios } from './scenarios/all.ts';
import type { SharingScenario } from './scenarios/shared-cluster.ts';
import type { Scenario } from './scenarios/stage.ts';
import { runSequence } from './sequence.ts';

const usage = `npm run test:lab -- [OPTION...] [SCENARIO...]     a round, unless scenarios are named; it is recorded, and can be resumed

  --release         what a release must pass, in about six hours; a pass counts until the product changes
  --all             every scenario and variant; recorded and resumed like a round
  --within SECONDS  the scenarios whose code has changed since they passed, except smoke, as far as they fit into this time
  --base COMMIT     with --within: changed since this commit; with --all: not passed at this commit or a later one
  --prepare         install and build what smoke needs, and start nothing; exit status ${labUnavailableStatus} if this machine cannot run the lab
  --list            print what would be played, and start nothing
  --record          also record the results of named scenarios, or of --within
  --keep            leave the nodes of a scenario that failed running, and end there
  --skip-unable     where this machine cannot run a scenario, skip it instead of failing

${scenarios.map(({ name, shows }) => `  ${name.padEnd(34)} ${shows}`).join('\n')}
`;

const [flag, text] = [{ type: 'boolean', default: false }, { type: 'string' }] as const;
const options = {
  release: flag,
  all: flag,
  within: text,
  base: text,
  prepare: flag,
  list: flag,
  record: flag,
  keep: flag,
  'skip-unable': flag,
};

const lab = labFromEnvironment();

/** The round of this commit: the one that was begun, or a new one of the scenarios that this machine can run. */
async function roundAt(commit: string): Promise<SharingScenario[]> {
  const begun = readRound();
  if (begun?.commit === commit) return begun.scenarios.flatMap((name) => scenarios.filter((one) => one.name === name));
  const unable = new Set<Scenario>();
  for (const scenario of rotating) {
    const what = await scenario.lacks?.();
    if (what === undefined) continue;
    say(`left out ${scenario.name}: this machine has no ${what}`);
    unable.add(scenario);
  }
  const able = Object.entries(areas).map(
    ([area, behaviours]) => [area, behaviours.map((variants) => variants.filter((one) => !unable.has(one)))] as const,
  );
  return chooseRound(Object.fromEntries(able), readResults());
}

/** The candidates of a run with a time limit, without those that would first have to build programs. */
async function changedAndCached(base: string | undefined): Promise<{ wanted: SharingScenario[]; cold: number }> {
  const results = readResults();
  const hasChanged = (name: string) =>
    (base === undefined ? findOutdatedReason(name, results[name]) : changedSince(name, base)) !== undefined;
  // CI has run smoke by then, whatever changed
  const candidates = candidatesWithin(
    rotating.filter(({ name }) => name !== 'smoke'),
    results,
    hasChanged,
  );
  const unproven = rotating.filter(({ name }) => !hasPassedUnattended(results[name])).map(({ name }) => name);
  if (unproven.length > 0) say(`not tried, because no pass is recorded: ${unproven.join(' ')}`);
  const isWarm = (await hasFileSystems(lab)) && (await hasKits(defaultVersion)(lab));
  const wanted: SharingScenario[] = [];
  for (const scenario of candidates) if (isWarm && ((await scenario.isCached?.(lab)) ?? true)) wanted.push(scenario);
  const cold = candidates.filter((one) => !wanted.includes(one)).map(({ name }) => name);
  if (cold.length > 0) say(`did not fit, because programs would have to be built first: ${cold.join(' ')}`);
  return { wanted, cold: cold.length };
}

/** Builds what every scenario needs, so that no scenario's time limit has to allow for it. A failed installation is an error. */
async function prepare(): Promise<number> {
  const missing = await listUninstallable();
  if (missing.length > 0) {
    say(`This machine cannot run the lab: it lacks ${missing.join(', ')}.`);
    return labUnavailableStatus;
  }
  const signal = terminationSignal();
  await installNeeds(['nodes', 'kit'], signal);
  for (const image of ['node', 'node-bare'] as const) say(await nodeTree(lab, image, signal));
  say(await bundle(lab, defaultVersion, say, signal));
  return 0;
}

type Outcome = Pick<Result, 'passed' | 'seconds'> & { readonly missed?: readonly string[] | undefined };

function printTable(wanted: readonly Scenario[], outcomes: ReadonlyMap<string, Outcome>, others: string): void {
  for (const { name } of wanted) {
    const outcome = outcomes.get(name);
    if (outcome === undefined) continue;
    const { passed, seconds, missed = [] } = outcome;
    say(`${name.padEnd(34)} ${duration(seconds).padStart(7)}  ${passed ? 'passed' : `FAILED  ${logFile(name)}`}`);
    for (const line of missed) say(`  missed: ${line}`);
  }
  const notPlayed = wanted.filter(({ name }) => !outcomes.has(name)).map(({ name }) => name);
  if (notPlayed.length > 0) say(`${others}: ${notPlayed.join(' ')}`);
  say(`${duration([...outcomes.values()].reduce((total, { seconds }) => total + seconds, 0))} in all`);
}

function resultOf(commit: string, outcome: ScenarioOutcome, reusedCluster: boolean): Result {
  const { passed, seconds, failed, missed, measured } = outcome;
  const finished = new Date().toISOString();
  return {
    commit,
    date: finished.slice(0, 10),
    finished,
    passed,
    seconds,
    ...(reusedCluster && { reusedCluster }),
    ...(failed.length > 0 && { failed: [...failed] }),
    ...(missed.length > 0 && { missed: [...missed] }),
    measured: [...measured],
  };
}

async function main(args: readonly string[]): Promise<number> {
  const { values, positionals: names } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { within, keep, 'skip-unable': skipUnable } = values;
  if ([names.length > 0, values.release, values.all, values.prepare, within !== undefined].filter(Boolean).length > 1)
    throw new TypeError('give only one of --release, --all, --prepare, --within and names');
  if (within !== undefined && !/^\d{1,6}$/.test(within)) throw new TypeError(`--within: '${within}' is no number of seconds`);
  if (values.base !== undefined && within === undefined && !values.all) throw new TypeError('--base needs --within or --all');
  if (values.prepare) return await prepare();
  const isResumable = names.length === 0 && within === undefined;
  const isFiltered = process.env['BARQUE_LAB_CASES'] !== undefined;
  if (isFiltered && names.length === 0) throw new TypeError('BARQUE_LAB_CASES needs the name of a scenario');
  const commit = isResumable || (values.record && !isFiltered) ? commitHere() : undefined;
  const before = readResults();
  // the time counts from the start of this process
  const secondsLeft = () => Number(within ?? Infinity) - process.uptime();

  const round = isResumable && !values.all && !values.release && commit !== undefined ? await roundAt(commit) : undefined;
  const { wanted, cold } =
    within === undefined
      ? {
          cold: 0,
          wanted: round ?? inPlayingOrder(values.release ? forRelease : values.all ? scenarios : findScenarios(names)),
        }
      : await changedAndCached(values.base);
  const base = values.all ? values.base : undefined;
  const counted = values.release ? commitsOfThisProduct() : base === undefined ? [] : commitsSince(base);
  const due = withoutPassAt(counted, wanted, before);
  const remaining = isResumable && commit !== undefined ? remainingAt(commit, due, before) : due;
  if (values.list || isResumable) {
    for (const one of remaining) say(`${one.name.padEnd(34)} ${duration(estimateSeconds(one, before)).padStart(7)}`);
    say(`${remaining.length} of ${wanted.length} to play, in about ${duration(totalSeconds(remaining, before))}\n`);
  }
  if (values.list) return 0;

  const outcomes = new Map<string, Outcome>();
  for (const { name } of wanted.filter((one) => !remaining.includes(one))) if (before[name]) outcomes.set(name, before[name]);
  const ended = terminationSignal();
  const deadline = new AbortController();
  if (within !== undefined) setTimeout(() => deadline.abort(new Error('the time is over')), Math.max(0, secondsLeft() * 1000));
  const signal = AbortSignal.any([ended, deadline.signal]);
  const fits = (scenario: Scenario) => neededSeconds(scenario, before) <= secondsLeft();
  const missing = remaining.some(fits) ? await listMissingPrerequisites(signal) : [];
  for (const what of missing) say(`${skipUnable ? 'skipped' : 'cannot run'}: this machine has no ${what}`);
  let isUnable = missing.length > 0;

  if (!isUnable && remaining.some(fits)) {
    const release = await claimLab(lab, () => down(lab));
    if ((await list(lab).catch(() => [])).length > 0) {
      await release();
      throw new TypeError(`a lab is up in ${lab.root}: npm run lab -- down`);
    }
    if (round !== undefined && commit !== undefined) recordRound({ commit, scenarios: round.map(({ name }) => name) });
    // an error in a scenario's background work must not end the other scenarios
    process.on('uncaughtException', (error) => say(`  error in the background: ${error.stack ?? String(error)}`));
    // nor must a closed terminal: the log files have the output
    process.stdout.on('error', () => undefined);
    await runSequence(remaining, labDriver(lab, { keep, signal }), {
      keep,
      signal,
      skips: async (scenario) => {
        if (!fits(scenario)) return true;
        const what = await scenario.lacks?.();
        if (what !== undefined) say(`${skipUnable ? 'skipped' : 'cannot run'} ${scenario.name}: this machine has no ${what}`);
        isUnable ||= what !== undefined;
        return what !== undefined;
      },
      onPlayed: (scenario, played, reusedCluster) => {
        // one that is ended while it makes progress has no result
        if (played.interrupted && (ended.aborted || !hasHung(scenario, before, played.silentSeconds))) return;
        outcomes.set(scenario.name, played);
        if (commit !== undefined && !signal.aborted) record(scenario.name, resultOf(commit, played, reusedCluster));
      },
    });
    await release({ keep });
  }

  printTable(wanted, outcomes, within === undefined ? 'not played' : 'did not fit, or could not run');
  if (round !== undefined && commit !== undefined) {
    const summary = describeRound({ commit, scenarios: round.map(({ name }) => name) }, readResults());
    say(`The round: ${summary} Its limit is ${duration(roundLimitSeconds)}.`);
  }
  const failed = [...outcomes.values()].filter(({ passed }) => !passed).length;
  say(`${outcomes.size - failed} passed, ${failed} failed, ${wanted.length + cold - outcomes.size} skipped`);
  return failed > 0 || ended.aborted || (isUnable && !skipUnable) ? 1 : 0;
}

const status = await main(process.argv.slice(2)).catch((error: unknown) => {
  const isMisuse = error instanceof TypeError;
  process.stderr.write(isMisuse ? `${error.message}\n${usage}` : `${error instanceof Error ? error.stack : String(error)}\n`);
  return isMisuse ? 2 : 1;
});
// a failed scenario may have left a server or a client open
process.stdout.write('', () => process.stderr.write('', () => process.exit(status)));
