// The first import, so that all others see its clocks.
import './virtual-time.ts';
import { appendFileSync, mkdirSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { hasEtcdHosts, hashOf, nameOf, topologies, type Topology, topologyInRound, clusterKinds } from './cases.ts';
import { drawChain } from './chain.ts';
import { findInvocation, type Invocation, firstsOn } from './invocations.ts';
import { Matrix } from './matrix.ts';
import { readResults, type Result, summarize } from './results.ts';

const usage = `npm run -s pairs -- [OPTION...] [TOPOLOGY:FIRST:STOP:SECOND:COPY...]

Runs pairs of operations on the simulator: all, or those that match a pattern. In a pattern, * is any text, a comma separates
alternatives, and an empty or omitted part matches everything: stacked:relocate:kill@*::copy
The topologies etcd-hosts and etcd-moving run only if a pattern names them.

  --trace         print every command and its result; nothing is stored
  --round N       each pair of operations once; stop, workspace and topology differ from round to round
  --half N        1 or 2: every stop of each first operation, on one topology; the other half has the other
  --shard K/N     only the Kth of N parts
  --share N       only N first operations, chosen by the round
  --every-step    also stop at every kind of step
  --results FILE  coverage/pairs.jsonl by default; cases that it has are not run again
  --again WHICH   run again those that "failed", or "all"
  --chain N       print N cases for one cluster as JSON, with their outcomes, for the lab; --seed N chooses others
  --summary       only print the summary of the stored results
`;

const text = { type: 'string' } as const;
const flag = { type: 'boolean', default: false } as const;
const { values: options, positionals: patterns } = parseArgs({
  allowPositionals: true,
  options: {
    trace: flag,
    'every-step': flag,
    summary: flag,
    help: flag,
    shard: text,
    share: text,
    round: text,
    half: text,
    seed: text,
    again: text,
    chain: text,
    results: { ...text, default: 'coverage/pairs.jsonl' },
  },
});

const print = (line: string): void => void writeSync(1, `${line}\n`);

const matchesPart = (pattern: string | undefined, part: string): boolean =>
  !pattern || new RegExp(`^(${pattern.replaceAll('*', '.*').replaceAll(',', '|')})$`).test(part);
/** Whether a case, or the beginning of its name, matches a pattern. */
const isWanted = (name: string): boolean =>
  patterns.length === 0 || patterns.some((one) => name.split(':').every((part, at) => matchesPart(one.split(':')[at], part)));

const [shard = 1, shards = 1] = options.shard?.split('/').map(Number) ?? [];
const round = options.round === undefined ? undefined : Number(options.round);
if (options.half !== undefined && !['1', '2'].includes(options.half)) throw new Error('--half must be 1 or 2');
const half = options.half === undefined ? round : Number(options.half);

/** The first operations that this process runs on a topology. */
function listFirsts(topology: Topology): Invocation[] {
  const isNamed = patterns.some((one) => one.split(':')[0]?.includes('etcd'));
  const all = hasEtcdHosts(topology) && !isNamed ? [] : firstsOn(topology);
  const takesTurns = topologies.some((one) => one === topology);
  const shuffled = all.toSorted((a, b) => hashOf(`${round} ${a.name}`) - hashOf(`${round} ${b.name}`));
  const share = shuffled.slice(0, Number(options.share ?? Infinity));
  return all.filter(
    (first, at) =>
      at % shards === shard - 1 &&
      share.includes(first) &&
      isWanted(`${topology}:${first.name}`) &&
      (half === undefined || !takesTurns || topologyInRound(first.name, half) === topology),
  );
}

const stored = options.trace ? new Map<string, Result>() : readResults(options.results);
const isDue = (name: string): boolean =>
  options.again === 'failed' ? stored.get(name)?.failure !== undefined : options.again === 'all' || !stored.has(name);

let usedMs = 0;
/** The processor time since the previous call. */
function takeMs(): number {
  const { user, system } = process.cpuUsage();
  const before = usedMs;
  usedMs = Math.round((user + system) / 1000);
  return usedMs - before;
}

const selected = new Set<string>();
/** The first operations that fail undisturbed, and so have no cases. */
const failedAlone: string[] = [];

async function runCases(matrix: Matrix): Promise<void> {
  const { topology } = matrix;
  for (const first of listFirsts(topology)) {
    const prefix = `${topology}:${first.name}`;
    if (options.again === 'failed' && ![...stored.keys()].some((name) => name.startsWith(`${prefix}:`) && isDue(name))) continue;
    const results: Result[] = [];
    const stopsAtEveryStep = options['every-step'] || patterns.some((one) => one.includes('/'));
    const survey = await matrix.survey(first, stopsAtEveryStep).catch((error: unknown) => print(`${prefix}: ${String(error)}`));
    if (!survey) {
      failedAlone.push(prefix);
      continue;
    }
    const { stops, reach } = survey;
    for (const stop of stops) {
      const group = `${prefix}:${stop.name}`;
      const cases = matrix
        .listCases(first, stop, round === undefined ? undefined : { number: round, stops })
        .filter((one) => isWanted(nameOf(one)));
      for (const one of cases) selected.add(nameOf(one));
      const due = cases.filter((one) => isDue(nameOf(one)));
      if (due.length === 0) continue;
      if (options.trace) print(`\n=== ${group}`);
      const runCase = matrix.continueFrom(await reach(stop));
      for (const one of due) {
        if (options.trace) print(`\n=== ${nameOf(one)}`);
        const result = { name: nameOf(one), ...(await runCase(findInvocation(one.second), one.copy)), ms: takeMs() };
        if (!options.trace) appendFileSync(options.results, `${JSON.stringify(result)}\n`);
        stored.set(result.name, result);
        results.push(result);
      }
    }
    if (results.length > 0) print(`${prefix}: ${summarize(results).at(-1)}`);
  }
}

if (options.help) {
  print(usage);
  process.exit(0);
}
// most errors are problems or missing files, and their stacks take a tenth of the time
Error.stackTraceLimit = options.trace ? 20 : 0;
if (options.chain !== undefined) {
  const matrix = await Matrix.deploy(topologies.find(isWanted) ?? topologies[0], options.trace ? print : () => undefined);
  for await (const line of drawChain(matrix, Number(options.chain), options.seed ?? '1'))
    print(typeof line === 'string' ? line : JSON.stringify(line));
  process.exit(0);
}
mkdirSync(dirname(options.results), { recursive: true });
if (!options.summary)
  for (const topology of clusterKinds.filter((one) => listFirsts(one).length > 0))
    await runCases(await Matrix.deploy(topology, options.trace ? print : () => undefined));
const results = [...stored.values()].filter(({ name }) =>
  options.summary || options.again === 'failed' ? isWanted(name) : selected.has(name),
);
print(summarize(results).join('\n'));
if (failedAlone.length > 0) print(`Failed undisturbed: ${failedAlone.join(', ')}`);
process.exit(results.length === 0 || failedAlone.length > 0 || results.some(({ failure }) => failure) ? 1 : 0);
