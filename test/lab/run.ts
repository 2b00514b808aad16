// npm run test:lab [-- [--skip-unable] [--keep] [--record] [SCENARIO...]]: tests on real nodes.
import { parseArgs } from 'node:util';
import { labFromEnvironment, list } from './lab.ts';
import { lacking, play, say, untilEnded } from './play.ts';
import { commitHere, record } from './results.ts';
import { scenarios } from './scenarios/all.ts';
import type { Scenario } from './scenarios/stage.ts';

const usage = `npm run test:lab -- [--skip-unable] [--keep] [--record] [SCENARIO...]     all scenarios, unless some are named
  --skip-unable   where this machine cannot run nodes, skip them instead of failing
  --keep          leave the nodes of a scenario that failed running, and end there
  --record        write the results into docs/lab-results.md
${scenarios.map(({ name, shows }) => `  ${name.padEnd(10)} ${shows}`).join('\n')}
`;

/** The scenario of this name, or else those that are its parts: `matrix` for `matrix-nginx` and the others. */
function named(name: string): Scenario[] {
  const exact = scenarios.filter((one) => one.name === name);
  return exact.length > 0 ? exact : scenarios.filter((one) => one.name.startsWith(`${name}-`));
}

function chosen(names: readonly string[]): Scenario[] {
  const unknown = names.filter((name) => named(name).length === 0);
  if (unknown.length > 0) throw new TypeError(`no scenario '${unknown.join(', ')}'`);
  const wanted = names.flatMap(named);
  return scenarios.filter((one) => names.length === 0 || wanted.includes(one));
}

async function main(args: readonly string[]): Promise<number> {
  const options = { 'skip-unable': { type: 'boolean' }, keep: { type: 'boolean' }, record: { type: 'boolean' } } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { 'skip-unable': skip = false, keep = false, record: isRecorded = false } = values;
  const commit = isRecorded ? commitHere() : undefined;
  const wanted = chosen(positionals);
  const signal = untilEnded();
  const why = await lacking(signal);
  for (const what of why) say(`${skip ? 'skipped' : 'cannot run'}: this machine has no ${what}`);
  if (why.length > 0) {
    say(`0 passed, 0 failed, ${wanted.length} skipped`);
    return skip ? 0 : 1;
  }
  const lab = labFromEnvironment();
  if ((await list(lab).catch(() => [])).length > 0) throw new TypeError(`a lab is up in ${lab.root}: npm run lab -- down`);
  let passed = 0;
  let failed = 0;
  let unable = 0;
  const isEnded = () => signal.aborted;
  for (const scenario of wanted) {
    if (isEnded()) break;
    const what = await scenario.lacks?.();
    if (what !== undefined) {
      say(`${skip ? 'skipped' : 'cannot run'} ${scenario.name}: this machine has no ${what}`);
      unable++;
    } else {
      const { measured, ...played } = await play(scenario, { keep, signal });
      if (played.passed) passed++;
      else failed++;
      const isWhole = process.env['BARQUE_LAB_CASES'] === undefined;
      if (commit !== undefined && isWhole && !isEnded())
        record(scenario.name, { commit, date: new Date().toISOString().slice(0, 10), ...played, measured: [...measured] });
    }
    // its nodes are kept for inspection
    if (keep && failed > 0) break;
  }
  say(`${passed} passed, ${failed} failed, ${wanted.length - passed - failed} skipped`);
  return passed + (skip ? unable : 0) === wanted.length ? 0 : 1;
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof TypeError)) throw error;
  process.stderr.write(`${error.message}\n${usage}`);
  process.exitCode = 2;
}
