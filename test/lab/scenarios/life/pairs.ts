import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { commandLine } from '../../../../shared/model/text/shell-quoting.ts';
import { clusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { nameOf, type Prediction, prediction, topologies } from '../../../life/pairs/cases.ts';
import { launchJudge } from '../../../life/pairs/launch.ts';
import { runPair, tidyUp } from '../../../life/pairs/pair.ts';
import { Trial } from '../../../life/pairs/trial.ts';
import { writeSiteFiles } from '../../../life/pairs/verdict.ts';
import type { PairSite } from '../../../life/site.ts';
import { hasKits } from '../../kit/kit.ts';
import { labSpec, list, onNode } from '../../lab.ts';
import { deploy } from '../deploy.ts';
import { reinstall } from '../in-use/damage.ts';
import type { Operator } from '../operator.ts';
import type { Scenario, Stage } from '../stage.ts';
import { upgradeBundle } from '../upgrade/bundle.ts';
import { labHosts } from './site.ts';

const [from, to] = ['1.36.8', '1.37.3'];
const pairCount = 5;

/** Kubernetes calls a node NotReady after 50 s without a report. */
const settleSeconds = 55;

export const pairs: Scenario = {
  name: 'pairs',
  shows: `${pairCount} seeded pairs of operations, the first stopped by a kill or a lost master, end as the simulator predicts`,
  minutes: 120,
  expectedSeconds: 2400,
  isCached: hasKits(from, to),
  run: async (stage) => {
    const { step, check, say } = stage;
    const seed = Number(process.env['BARQUE_SEED'] ?? 1);
    const etcd = topologies[(seed + 1) % 2] ?? topologies[0];
    const prepare = async () => {
      const next = await step(`build an upgrade bundle from ${from} to ${to}`, () => upgradeBundle(stage, from, to));
      const choose = <T>(nodes: readonly T[]) => nodes.slice(0, -1);
      return { next, ...(await deploy(stage, { masters: 3, workers: 2, etcd, version: from, choose })) };
    };
    const [chain, { operator, next }] = await Promise.all([
      step(`run the pairs of seed ${seed} on the simulator`, () => predict(stage, etcd, seed)),
      prepare(),
    ]);
    const trial = new Trial(labPairSite(stage, operator, next));
    await step("write the site's own files", () => writeSiteFiles(trial));
    const pattern = new RegExp(process.env['BARQUE_LAB_CASES'] ?? '');
    for (const one of chain.filter((drawn) => pattern.test(nameOf(drawn)))) {
      const { second, codes, failure } = await step(`${nameOf(one)} ends healthy`, async () => {
        const ending = await runPair(trial, one);
        assert.ok(!['no way out', 'endless advice'].includes(ending.failure?.kind ?? ''), JSON.stringify(ending.failure));
        await tidyUp(trial);
        return ending;
      });
      await check('every promise is kept', () => Promise.resolve().then(() => assert.equal(failure, undefined)));
      say(`        ${nameOf(one)}: ${second} ${codes.join(' ')}`.trimEnd());
      await check(`its second operation has ${one.outcome === 'refused' ? 'been ' : ''}${one.outcome}, as on the simulator`, () =>
        Promise.resolve().then(() => assert.equal(second, one.outcome)),
      );
    }
  },
};

async function predict({ say, progress, signal }: Stage, topology: string, seed: number): Promise<Prediction[]> {
  let output = '';
  const status = await launchJudge(
    ['--chain', String(pairCount), '--seed', String(seed), topology],
    (text) => (output += text),
    signal,
  );
  assert.equal(status, 0, output);
  const lines = output.trim().split('\n');
  for (const line of lines.filter((one) => !one.startsWith('{'))) say(`        ${line}`);
  const chain = lines.filter((line) => line.startsWith('{')).map((line) => prediction.parse(JSON.parse(line)));
  for (const one of chain) progress(`        ${nameOf(one)}`);
  return chain;
}

function labPairSite(stage: Stage, operator: Operator, next: string): PairSite {
  const { lab, signal } = stage;
  return {
    ...labHosts(stage),
    reinstall: (host) => reinstall(stage, host, { mayBeClean: true }),
    masters: ['m1', 'm2', 'm3'],
    members: ['m1', 'm2', 'm3'],
    worker: 'w1',
    spare: 'w2',
    workspace: operator.workspace,
    bundles: { deployed: operator.bundle, next },
    say: (line) => stage.progress(line.replace(/^/gm, '        ')),
    barque: (workspace, args, options) => operator.with({ workspace }).operate(args, options),
    run: (host, argv) => onNode(lab, host, commandLine(argv), { signal }).catch(() => undefined),
    describeHost: async (host) =>
      clusterSpec.parse(labSpec(await list(lab))).nodes.find(({ name }) => name === host) ?? assert.fail(host),
    settle: () => sleep(1000 * settleSeconds, undefined, { signal }),
  };
}
