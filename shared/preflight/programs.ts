import { packagesForSystem } from '../bundle/os-packages.ts';
import { systemId } from '../catalog/systems/all.ts';
import { allKubeadmBinaries, packagesProviding, requiredKubeadmBinaries } from '../catalog/kubeadm-binaries.ts';
import { problem } from '../problems/problem.ts';
import { type HostCheck, refusal } from './check.ts';
import { isJoined, kubeletConf } from './joined.ts';

/**
 * Every binary that kubeadm's preflight needs is on the host or in the requested OS packages. (The check `bundle` makes sure
 * that the bundle has those packages.) Facts that list no binary come from an older probe, which did not look for binaries.
 */
export const programs: HostCheck = {
  id: 'programs',
  name: { en: 'Host tools required by kubeadm', zh: 'kubeadm 必需的程序' },
  needs: { paths: [kubeletConf], programs: allKubeadmBinaries },
  run: ({ spec, cluster, nodes }) =>
    nodes
      .filter(({ facts }) => facts.programs.length > 0 && !isJoined(facts, cluster))
      .flatMap(({ name: host, facts }) => {
        const requested = new Set(packagesForSystem(spec.packages, systemId(facts)));
        return requiredKubeadmBinaries(spec.kubernetes.version)
          .filter((program) => !facts.programs.includes(program))
          .map((program) => ({ program, packages: packagesProviding[program] ?? [] }))
          .filter(({ packages }) => !packages.some((name) => requested.has(name)))
          .map(({ program, packages }) =>
            refusal(problem('check.program', { program, packages, kubernetes: spec.kubernetes.version }, { host })),
          );
      }),
};
