import { hasKits, findMissingConda } from '../kit/kit.ts';
import { condaForge } from '../kit/recipes.ts';
import { checkReapplyIsNoOp, deploy } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';

const version = condaForge.kubernetes;

/** The oldest version, which is for old kernels. The upgrade scenarios deploy those between it and the default. */
export const oldestVersion: Scenario = {
  name: `version-${version.slice(0, version.lastIndexOf('.'))}`,
  shows: `three masters and a worker, stacked etcd, ${version} in conda-forge's build`,
  minutes: 45,
  isCached: hasKits(version),
  lacks: findMissingConda,
  run: async (stage) => {
    const cluster = await deploy(stage, { version, etcd: 'stacked' });
    stage.say(`        deployed ${version} in ${cluster.ended.seconds.toFixed(0)} s`);
    await verifyClusterExternally(stage, cluster);
    await checkReapplyIsNoOp(stage, cluster.operator);
  },
};
