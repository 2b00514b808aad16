import { play } from '../../../life/episodes.ts';
import { Life } from '../../../life/life.ts';
import { type Episode, storyOf } from '../../../life/story.ts';
import { labSpec } from '../../lab.ts';
import { prepare, succeeded } from '../deploy.ts';
import type { Scenario } from '../stage.ts';
import { upgradeBundle } from '../upgrade/bundle.ts';
import { labSite } from './site.ts';

const [from, to] = ['1.36.8', '1.37.3'];
const operations = 25;

/** Together these seeds draw every episode but going back. */
export const labLives = [
  { name: 'stacked', etcd: 'stacked', masters: 3, seed: 2 },
  { name: 'single', etcd: 'stacked', masters: 1, seed: 3 },
  { name: 'single-external', etcd: 'external', masters: 1, seed: 1 },
] as const;

export const labStory = (seed: number, masters: number): Episode[] =>
  storyOf(seed, { operations, masters, upgrades: true, mishapEvery: 4 });

export const lives: readonly Scenario[] = labLives.map(({ name, etcd, masters, seed: usual }) => ({
  name: `life-${name}`,
  shows: `a year in the life of a cluster in use: ${operations} seeded operations with kills, power cuts and faults; ${masters === 1 ? 'one master' : 'three masters'}, ${etcd} etcd, ${from} to ${to}`,
  minutes: 90,
  run: async (stage) => {
    const { step, say } = stage;
    const seed = Number(process.env['BARQUE_SEED'] ?? usual);
    const next = await step(`a bundle from ${from} to ${to}`, () => upgradeBundle(stage, from, to));
    const cluster = await prepare(stage, { masters, workers: 3, etcd, version: from, choose: (nodes) => nodes.slice(0, -1) });
    const { operator, nodes } = cluster;
    await operator.writeSpec(labSpec(nodes, { etcd, kubernetes: from }));
    await step('deployed', () => succeeded(operator.run('apply')));
    const life = new Life(await labSite(stage, cluster, next, (line) => process.stdout.write(`        ${line}\n`)));
    await step("the site's workloads and edits", () => life.begin());
    await step(`seed ${seed}`, () => play(life, labStory(seed, masters)));
    const tally = [...life.operator.tally].map(([what, times]) => `${what} ${times}`);
    say(
      `        seed ${seed}: ${life.operations} operations, ${life.client.total} acknowledged writes; ${tally.sort().join(', ')}`,
    );
  },
}));
