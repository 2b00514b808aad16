import { packagesForSystem } from '../bundle/os-packages.ts';
import { addOnChoices, resolveApplication } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import { systemId } from '../catalog/systems/all.ts';
import { blocker, type HostCheck } from './check.ts';

/** Every binary that an add-on needs is on the hosts, or in the requested OS packages, and its own checks of the nodes pass. */
export const applicationPrograms: HostCheck = {
  id: 'application-programs',
  name: { en: 'Host tools required by add-ons', zh: '附加组件必需的程序' },
  needs: {
    programs: addOnChoices.flatMap(({ probes }) => probes?.programs ?? []),
    paths: addOnChoices.flatMap(({ probes }) => probes?.paths ?? []),
  },
  appliesTo: ({ spec }) =>
    spec.applications.map(resolveApplication).some((part) => 'hostPrograms' in part || 'checkNodes' in part),
  run: ({ spec, nodes }) => {
    const required = spec.applications.flatMap((one) =>
      Object.entries(resolveApplication(one).hostPrograms ?? {}).map(([program, packages]) => ({
        program,
        packages,
        application: one.kind,
      })),
    );
    const lacking = nodes.flatMap(({ name: host, facts }) => {
      const requested = new Set(packagesForSystem(spec.packages, systemId(facts)));
      return required
        .filter(({ program, packages }) => !facts.programs.includes(program) && !packages.some((name) => requested.has(name)))
        .map((missing) => problem('check.application-program', missing, { host }));
    });
    return [...lacking, ...spec.applications.flatMap((one) => resolveApplication(one).checkNodes?.(nodes) ?? [])].map(blocker);
  },
};
