import { modulesPackageOf, packagesOfHost } from '../bundle/os-packages.ts';
import { networkOf } from '../components/chosen.ts';
import type { HostFacts } from '../model/facts.ts';
import { modules as always } from '../templates/modules.ts';
import { problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { systemOf } from '../catalog/systems/all.ts';
import { type HostCheck, refusal } from './check.ts';

/** What the package with more modules is called where nothing is known of the system. */
const usual = ['kernel-modules-extra', 'linux-modules-extra'];

const missingOn = (spec: ClusterSpec, { missingModules = [] }: HostFacts): string[] =>
  [...always, ...networkOf(spec.network.plugin).modules].filter((module) => missingModules.includes(module));

/** The requested OS package that brings modules which a host lacks. The check `bundle` makes sure that the bundle has it. */
export function modulesFromPackage(spec: ClusterSpec, facts: HostFacts): string | undefined {
  if (missingOn(spec, facts).length === 0) return undefined;
  const own = modulesPackageOf(facts);
  return packagesOfHost(spec.packages, facts).find((name) => name === own);
}

/** The kernel has every module that the cluster needs, or gets them: some distributions leave them to a package of their own. */
export const modules: HostCheck = {
  id: 'modules',
  name: { en: 'Kernel modules', zh: '内核模块' },
  run: ({ spec, nodes }) =>
    nodes.flatMap(({ name: host, facts }) => {
      const missing = missingOn(spec, facts);
      if (missing.length === 0 || modulesFromPackage(spec, facts) !== undefined) return [];
      const { kernel } = facts;
      const own = modulesPackageOf(facts);
      const packages = own === undefined ? usual.map((name) => `${name}-${kernel}`) : [own];
      const choice = own === undefined ? {} : { choice: `${systemOf(facts)}/${own}` };
      return [refusal(problem('check.modules', { missing, kernel, packages, ...choice }, { host }))];
    }),
};
