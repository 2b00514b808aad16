// Measures, in the lab's network, how long the new nodes of a spec take to try every connection between them:
// try-connections.ts SPEC KNOWN_HOSTS SECRETS RUNS. Prints the milliseconds of each run as JSON.
import assert from 'node:assert/strict';
import { askNeighbours } from '../../electron/engine/cluster/survey/neighbours.ts';
import { survey } from '../../electron/engine/cluster/survey/survey.ts';
import { labFleet, specOfFile } from './lab-fleet.ts';

const [specFile = '', knownHosts = '', secretsFile = '', runs = ''] = process.argv.slice(2);
const { signal } = new AbortController();

const spec = await specOfFile(specFile);
const fleet = await labFleet(spec, knownHosts, secretsFile, signal);
try {
  const surveyed = await survey(spec, fleet, signal);
  const took: number[] = [];
  for (let run = 0; run < Number(runs); run++) {
    const facts = new Map(surveyed);
    const from = performance.now();
    await askNeighbours(spec, fleet, facts, signal);
    took.push(performance.now() - from);
    for (const { neighbours } of facts.values()) assert.deepEqual(neighbours?.missed, []);
  }
  process.stdout.write(`${JSON.stringify(took)}\n`);
} finally {
  await fleet.close();
}
