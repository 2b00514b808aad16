import assert from 'node:assert/strict';
import { join } from 'node:path';
import { signingKeys } from '../lab.ts';
import { build, formatBuildResult, startBuild } from './bundle/build.ts';
import { behindProxy } from './bundle/proxy.ts';
import { checkReapplyIsNoOp, deploy } from './deploy.ts';
import { checkHealthy } from './health/status.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

/** The shortest complete deployment, from a bundle that is built as a user builds it. */
export const smoke: Scenario = {
  name: 'smoke',
  shows:
    'the default bundle, built through a proxy; three masters and a worker, external etcd, bare nodes, a user with sudo and a password',
  minutes: 45,
  run: async (stage) => {
    const cluster = await deploy(stage, { bare: true, hasPassphrase: true, bundle: await buildDefaultBundle(stage) });
    stage.say(`        deployed ${cluster.version} in ${cluster.ended.seconds.toFixed(0)} s`);
    await verifyClusterExternally(stage, cluster);
    await checkHealthy(stage, cluster, 'bare nodes');
    await checkReapplyIsNoOp(stage, cluster.operator);
  },
};

async function buildDefaultBundle(stage: Stage): Promise<string> {
  const { lab, step, check, say, signal } = stage;
  const directory = await stage.directory();
  const out = join(directory, 'site.barque');
  const args = ['--key', (await signingKeys(lab, signal)).private, '--cache', join(directory, 'cache'), '-o', out];
  await behindProxy(stage, async ({ env, mirrors, requestedHosts }) => {
    await check('a program that differs from its pinned digest is refused, although its checksum file agrees', async () => {
      const { status, stdout } = await startBuild(args, env).ended;
      assert.notEqual(status, 0);
      assert.match(stdout, /"code":"build\.corrupt"/);
    });
    const built = await step('barque bundle build, through the proxy', () => build(stage, args, { ...env, ...mirrors }));
    say(`        ${formatBuildResult(built)}; from ${[...requestedHosts].sort().join(', ')}`);
  });
  return out;
}
