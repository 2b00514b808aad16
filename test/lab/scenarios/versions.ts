import { defaultVersion, latestPatchVersion, releases } from '../../../shared/catalog/releases.ts';
import { hasKits, findMissingConda } from '../kit/kit.ts';
import { condaForge } from '../kit/recipes.ts';
import { checkReapplyIsNoOp, deploy } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';

/** The three minor versions that upstream supports at a time, but for the default, which `smoke` deploys. */
const supported = releases
  .slice(-3)
  .map(latestPatchVersion)
  .filter((version) => version !== defaultVersion);

/** A deployment of each supported version, and of the oldest one, which is for old kernels. */
export const versions: readonly Scenario[] = [condaForge.kubernetes, ...supported].map((version, index) => {
  const etcd = index % 2 === 0 ? 'stacked' : 'external';
  const isConda = version === condaForge.kubernetes;
  return {
    name: `version-${version.slice(0, version.lastIndexOf('.'))}`,
    shows: `three masters and a worker, ${etcd} etcd, ${version}${isConda ? " in conda-forge's build" : ''}`,
    minutes: 45,
    isCached: hasKits(version),
    ...(isConda && { lacks: findMissingConda }),
    run: async (stage) => {
      const cluster = await deploy(stage, { version, etcd });
      stage.say(`        deployed ${version} in ${cluster.ended.seconds.toFixed(0)} s`);
      await verifyClusterExternally(stage, cluster);
      await checkReapplyIsNoOp(stage, cluster.operator);
    },
  };
});
