import { requirements } from '../bundle/find.ts';
import { lackingPackages, requestedOf } from '../bundle/os-packages.ts';
import { podImages } from '../needs/images.ts';
import { manifestProblems } from '../needs/manifests.ts';
import { wantedOf } from '../needs/wanted.ts';
import type { SiteNode } from '../cluster/site.ts';
import { type Check, refusal } from './check.ts';
import { modulesFromPackage } from './modules.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { archOf } from '../bundle/resources.ts';
import { problem, type Problem } from '../problems/problem.ts';

/** The bundle was made for this Kubernetes version and has everything that the spec needs, for the architecture of each host. */
export const bundle: Check = {
  id: 'bundle',
  name: { en: 'Bundle', zh: '离线包' },
  run: ({ spec, bundle: held, nodes, running }) => {
    const faults = manifestProblems(held, spec);
    const wanted = wantedOf(spec, faults.length === 0 ? podImages(spec, held, running) : undefined);
    const brought = [...new Set(held.parts.filter((part) => part.kind === 'binary').map(({ arch }) => arch))];
    // one finding for such a host, and not one for each part
    const isForeign = (node: SiteNode) => brought.length > 0 && !brought.includes(archOf(node));
    const arches = [...new Set(nodes.filter((node) => !isForeign(node)).map(archOf))];
    const lacking = arches.flatMap((arch) => requirements(held, { ...wanted, arch }));
    return [
      ...faults,
      ...(held.kubernetes === wanted.kubernetes ? lacking : requirements(held, wanted)),
      ...nodes
        .filter(isForeign)
        .map(({ name: host, facts }) => problem('check.arch', { found: facts.arch, expected: brought.join(', ') }, { host })),
      ...(arches.length > 1 && spec.registry?.kind === 'cluster' ? [problem('check.registry-arch', { arches })] : []),
      ...lackingPackages(
        held,
        spec.packages,
        nodes.map(({ facts }) => facts),
      ),
      ...modulesOfOtherKernels(held, spec, nodes),
    ].map(refusal);
  },
};

/** Hosts that lack modules, where the bundle has the package only for another kernel. */
const modulesOfOtherKernels = (held: BundleManifest, spec: ClusterSpec, nodes: readonly SiteNode[]): Problem[] =>
  nodes.flatMap(({ name: host, facts }) => {
    const needed = modulesFromPackage(spec, facts);
    if (needed === undefined || requestedOf(held, spec.packages, facts).includes(needed)) return [];
    return lackingPackages(held, [needed], [facts]).map((lacking) => ({ ...lacking, host }));
  });
