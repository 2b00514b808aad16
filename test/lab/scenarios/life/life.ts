import assert from 'node:assert/strict';
import { defaultVersion, kubeadmTags, findRelease } from '../../../../shared/catalog/releases.ts';
import { removals } from '../../../../shared/catalog/removals.ts';
import { minorOf } from '../../../../shared/catalog/upgrade-path.ts';
import { runEpisodes } from '../../../life/episodes.ts';
import { Life } from '../../../life/life.ts';
import { eachKindOnce, type Episode, generateStory, parseStory, rareKinds } from '../../../life/story.ts';
import { hasKits } from '../../kit/kit.ts';
import { previousVersion } from '../../kit/recipes.ts';
import { labSpec } from '../../lab.ts';
import { prepareLab, expectSuccess } from '../deploy.ts';
import type { Scenario, Stage } from '../stage.ts';
import { upgradeBundle } from '../upgrade/bundle.ts';
import { labSite } from './site.ts';

const [from, to] = [previousVersion, defaultVersion];
const [operations, masters, etcd] = [25, 3, 'stacked'] as const;
/** It produces every kind of disruption. */
const seed = Number(process.env['BARQUE_SEED'] ?? 2);

export const labStory = async (): Promise<Episode[]> =>
  eachKindOnce(await generateStory(seed, { operations, masters, upgrades: true, adds: rareKinds, disruptionEvery: 4 }), masters);

function chosenStory(): Promise<Episode[]> | undefined {
  const text = process.env['BARQUE_LAB_CASES'];
  return text === undefined ? undefined : parseStory(text, seed);
}

export const lifeStacked: Scenario = {
  name: 'life-stacked',
  shows:
    'a year in the life of a cluster in use: each kind of operation once, with kills, power cuts and faults; three masters, stacked etcd, an upgrade by one minor version',
  minutes: 150,
  expectedSeconds: 3600,
  isCached: hasKits(from, to),
  run: async (stage) => runLife(stage, await (chosenStory() ?? labStory())),
};

async function runLife(stage: Stage, story: readonly Episode[]): Promise<void> {
  const { step, say } = stage;
  const next = await step(`build an upgrade bundle from ${from} to ${to}`, () => upgradeBundle(stage, from, to));
  const cluster = await prepareLab(stage, { masters, workers: 3, etcd, version: from, choose: (nodes) => nodes.slice(0, -1) });
  const { operator, nodes } = cluster;
  await operator.writeSpec(labSpec(nodes, { etcd, kubernetes: from }));
  await step('apply', () => expectSuccess(operator.run('apply')));
  const life = new Life(await labSite(stage, cluster, next, (line) => stage.progress(`        ${line}`)));
  await step("deploy the site's workloads and manual edits", () => life.setUp());
  await step(`run the operations of seed ${seed}`, async () => {
    for (const episode of story) {
      if (episode.kind === 'upgrade') await checkDryRun(stage, life);
      await runEpisodes(life, [episode]);
      if (episode.kind === 'upgrade') await checkUpgraded(stage, life);
    }
  });
  const tally = [...life.operator.counts].map(([what, times]) => `${what} ${times}`);
  say(
    `        seed ${seed}: ${life.operations} operations, ${life.client.total} acknowledged writes; ${tally.sort().join(', ')}`,
  );
}

const checkDryRun = ({ check }: Stage, { site, operator }: Life): Promise<void> =>
  check('a removed feature gate in KUBELET_EXTRA_ARGS is refused, and the crashing pod is named', async () => {
    const args = await operator.prepareUpgrade(['upgrade', '-b', site.bundles.next]);
    const dryRun = () => site.barque([...args, '--dry-run']).ended;
    const gate = removals.find(({ minor }) => minor === minorOf(to))?.gates[0] ?? assert.fail(`${to} removes no feature gate`);
    await site.writeFile('w2', '/etc/default/kubelet', `KUBELET_EXTRA_ARGS=--feature-gates=${gate}=true\n`);
    const { problems } = await dryRun().finally(() => site.writeFile('w2', '/etc/default/kubelet'));
    assert.deepEqual(
      problems.map(({ code, host }) => [code, host]),
      [['upgrade.kubelet-extra-args', 'w2']],
    );
    assert.match(JSON.stringify((await dryRun()).warnings), /cluster\.unready-pods.*kube-system\/crashing-/);
  });

const checkUpgraded = ({ check }: Stage, { site }: Life): Promise<void> =>
  check("CoreDNS has its new image, and no node still has Barque's drain markers", async () => {
    const image = await site.kubectl(
      'get',
      '-n',
      'kube-system',
      'deployment/coredns',
      '-o',
      'jsonpath={.spec.template.spec.containers[0].image}',
    );
    assert.ok(image.endsWith(`:${kubeadmTags(findRelease(to) ?? assert.fail(to)).coredns}`), image);
    assert.doesNotMatch(await site.kubectl('get', 'nodes', '-o', 'jsonpath={.items[*].metadata}'), /barque-(evicted|cordoned)/);
  });
