import { kernelModulesPackage, packagesForHost } from '../bundle/os-packages.ts';
import { resolveNetwork } from '../components/chosen.ts';
import type { HostFacts } from '../model/facts.ts';
import { modules as baseModules } from '../templates/modules.ts';
import { problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { systemId } from '../catalog/systems/all.ts';
import { type HostCheck, refusal } from './check.ts';

/** The names of the extra modules package on an unknown distribution. */
const defaultPackages = ['kernel-modules-extra', 'linux-modules-extra'];

const findMissingModules = (spec: ClusterSpec, { missingModules = [] }: HostFacts): string[] =>
  [...baseModules, ...resolveNetwork(spec.network.plugin).modules].filter((module) => missingModules.includes(module));

/** The requested OS package that provides a host's missing modules. The `bundle` check makes sure that the bundle has it. */
export function modulesFromPackage(spec: ClusterSpec, facts: HostFacts): string | undefined {
  if (findMissingModules(spec, facts).length === 0) return undefined;
  const modulesPackage = kernelModulesPackage(facts);
  return packagesForHost(spec.packages, facts).find((name) => name === modulesPackage);
}

/** Checks that each host has the required kernel modules, or will install the separate OS package that contains them. */
export const modules: HostCheck = {
  id: 'modules',
  name: { en: 'Kernel modules', zh: '内核模块' },
  run: ({ spec, nodes }) =>
    nodes.flatMap(({ name: host, facts }) => {
      const missing = findMissingModules(spec, facts);
      if (missing.length === 0 || modulesFromPackage(spec, facts) !== undefined) return [];
      const { kernel } = facts;
      const modulesPackage = kernelModulesPackage(facts);
      const packages = modulesPackage === undefined ? defaultPackages.map((name) => `${name}-${kernel}`) : [modulesPackage];
      // the entry to add to the spec's `packages`
      const choice = modulesPackage === undefined ? {} : { choice: `${systemId(facts)}/${modulesPackage}` };
      return [refusal(problem('check.modules', { missing, kernel, packages, ...choice }, { host }))];
    }),
};
