import { findMissingParts } from '../bundle/find.ts';
import { findMissingPackages, requestedPackageNames } from '../bundle/os-packages.ts';
import { podImages } from '../needs/images.ts';
import { manifestProblems } from '../needs/manifests.ts';
import { requiredBundleParts } from '../needs/required-parts.ts';
import type { SiteNode } from '../cluster/site.ts';
import { type Check, refusal } from './check.ts';
import { modulesFromPackage } from './modules.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { archOf } from '../bundle/resources.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { isControlPlane } from '../spec/roles.ts';

/** The bundle was built for this Kubernetes version and has everything that the spec needs, for each host's architecture. */
export const bundle: Check = {
  id: 'bundle',
  name: { en: 'Bundle', zh: '离线包' },
  run: ({ spec, bundle: manifest, nodes, daemonSetImages }) => {
    const manifestErrors = manifestProblems(manifest, spec);
    const images = manifestErrors.length === 0 ? podImages(spec, manifest, daemonSetImages) : undefined;
    const required = requiredBundleParts(spec, images);
    const bundledArches = [...new Set(manifest.parts.filter((part) => part.kind === 'binary').map(({ arch }) => arch))];
    // a host of another architecture gets one finding, not one per part
    const isUnsupported = (node: SiteNode) => bundledArches.length > 0 && !bundledArches.includes(archOf(node));
    const arches = [...new Set(nodes.filter((node) => !isUnsupported(node)).map(archOf))];
    const missing = arches.flatMap((arch) => {
      const hasMasters = nodes.some((node) => isControlPlane(node) && archOf(node) === arch);
      return findMissingParts(manifest, { ...requiredBundleParts(spec, images, hasMasters), arch });
    });
    // each becomes a `refusal`: a blocker that the operator cannot override
    return [
      ...manifestErrors,
      ...(manifest.kubernetes === required.kubernetes ? missing : findMissingParts(manifest, required)),
      ...nodes
        .filter(isUnsupported)
        .map(({ name: host, facts }) =>
          problem('check.arch', { found: facts.arch, expected: bundledArches.join(', ') }, { host }),
        ),
      ...(arches.length > 1 && spec.registry?.kind === 'cluster' ? [problem('check.registry-arch', { arches })] : []),
      ...findMissingPackages(
        manifest,
        spec.packages,
        nodes.map(({ facts }) => facts),
      ),
      ...findMissingModulePackages(manifest, spec, nodes),
    ].map(refusal);
  },
};

/** Reports hosts with missing kernel modules whose package the bundle has only for another kernel. */
const findMissingModulePackages = (manifest: BundleManifest, spec: ClusterSpec, nodes: readonly SiteNode[]): Problem[] =>
  nodes.flatMap(({ name: host, facts }) => {
    const needed = modulesFromPackage(spec, facts);
    if (needed === undefined || requestedPackageNames(manifest, spec.packages, facts).includes(needed)) return [];
    return findMissingPackages(manifest, [needed], [facts]).map((missing) => ({ ...missing, host }));
  });
