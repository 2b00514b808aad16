import { problem } from '../problems/problem.ts';
import { systemId, systems } from '../catalog/systems/all.ts';
import { type HostCheck, warning } from './check.ts';

/** Warns of an operating system on which Barque has not been tested. */
export const testedSystem: HostCheck = {
  id: 'proven',
  name: { en: 'Operating system', zh: '操作系统' },
  run: ({ cluster, nodes }) =>
    nodes
      // skip hosts that already belong to this cluster
      .filter(({ facts }) => facts.cluster !== cluster && systems[systemId(facts)]?.isTested !== true)
      .map(({ name, facts }) => warning(problem('check.unproven', { os: facts.os.name }, { host: name }))),
};
