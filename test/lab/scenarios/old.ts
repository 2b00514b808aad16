import assert from 'node:assert/strict';
import { down, inLab, labSpec } from '../lab.ts';
import { program } from './barque.ts';
import { changedSteps, prepare, succeeded } from './deploy.ts';
import { scanned, scannedAsModern } from './hardening/proofs.ts';
import { kubectlOutside } from './kubectl.ts';
import { proveFromOutside } from './proofs.ts';
import { builtAt, lacksCommit, releases } from './releases.ts';
import type { Scenario, Stage } from './stage.ts';
import { putSentinel } from './standing/ground.ts';
import { lifeChanges, lifeOf } from './standing/life.ts';
import { whileWriting } from './while-writing.ts';

/** The last commit without a record of the nodes' identities. */
const commit = releases.first;
/** A version that it knew. */
const version = '1.34.4';

/** Workspaces and hosts of an earlier version continue to work without any change. */
export const old: Scenario = {
  name: 'old',
  shows: `clusters that Barque deployed at ${commit} are applied again by this one: no step changes anything, all commands work; then they are hardened`,
  minutes: 60,
  lacks: () => lacksCommit(commit),
  run: async (stage) => {
    const earlier = await builtAt(stage, commit);
    for (const etcd of ['external', 'stacked'] as const) {
      await showTakenOver(stage, etcd, earlier);
      await down(stage.lab);
    }
  },
};

async function showTakenOver(stage: Stage, etcd: 'external' | 'stacked', earlier: string): Promise<void> {
  const { lab, step, check, signal } = stage;
  const cluster = await prepare(stage, { etcd, version });
  const { operator } = cluster;
  await step(`${etcd} etcd, deployed by ${commit}`, () => succeeded(operator.run('apply', { program: earlier })));
  const kubectl = await kubectlOutside(stage, operator, cluster.version);
  const life = await step('a sentinel', () => putSentinel(stage, cluster, kubectl));
  const lives = async () => {
    assert.deepEqual(lifeChanges(life, await lifeOf(lab, [...life.keys()])), []);
  };
  // commands that only read must not need the record that an apply writes
  for (const command of [['status'], ['certs', 'list']])
    await check(`barque ${command.join(' ')}`, async () => {
      const argv = [program, ...command, '-w', operator.workspace, '--secrets', operator.secrets, '--yes'];
      await inLab(lab, [process.execPath, ...argv], { signal });
    });
  await check('barque verify', async () => {
    await succeeded(operator.startInWorkspace('verify').ended);
    await lives();
  });
  for (const time of ['first', 'second'])
    await check(`applied by this one, the ${time} time: no step changes anything`, async () => {
      assert.deepEqual(changedSteps(await succeeded(operator.run('apply'))), []);
      await lives();
    });
  await scanned(stage, cluster);
  await operator.writeSpec({ ...labSpec(cluster.nodes, { etcd, kubernetes: version }), hardening: 'standard' });
  await whileWriting(stage, cluster, `${etcd} etcd gets standard hardening`, () => succeeded(operator.run('apply')));
  await check('no listener accepts old ciphers', async () => {
    await scannedAsModern(stage, cluster);
  });
  await proveFromOutside(stage, cluster);
}
