import { defaultVersion, newestOf, releases } from '../../../shared/catalog/releases.ts';
import { hasKits, lacksConda } from '../kit/kit.ts';
import { condaForge } from '../kit/recipes.ts';
import { applyAgain, deploy } from './deploy.ts';
import { proveFromOutside } from './proofs.ts';
import type { Scenario } from './stage.ts';

/** The three minor versions that upstream supports at a time, but for the default, which `smoke` deploys. */
const supported = releases
  .slice(-3)
  .map(newestOf)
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
    ...(isConda && { lacks: lacksConda }),
    run: async (stage) => {
      const cluster = await deploy(stage, { version, etcd });
      stage.say(`        deployed ${version} in ${cluster.ended.seconds.toFixed(0)} s`);
      await proveFromOutside(stage, cluster);
      await applyAgain(stage, cluster.operator);
    },
  };
});
