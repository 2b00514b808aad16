import { repositoryOf } from '../bundle/find.ts';
import { findPodRequirements } from '../bundle/pods.ts';
import { addOnChoices, endpointChoices, networkChoices, resolveNetwork } from '../components/chosen.ts';
import type { BundlePart } from '../model/bundle.ts';
import { isManifestName } from '../model/scalars.ts';
import { parseKubernetesObjects } from '../model/text/kubernetes-yaml.ts';
import { ManifestError } from '../model/text/yaml-documents.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/** The image repositories of the components that a cluster does not use. Its bundle may still contain them. */
export function unusedImages(
  { endpoint, network, applications }: ClusterSpec,
  parts: readonly BundlePart[],
): ReadonlySet<string> {
  const chosen = new Set<string>([endpoint.kind, network.plugin.kind, ...applications.map(({ kind }) => kind)]);
  const all = [...endpointChoices, ...networkChoices, ...addOnChoices];
  const cniManifest = resolveNetwork(network.plugin).manifest?.file;
  const isOtherCniManifest = (name: string): boolean =>
    name !== cniManifest && networkChoices.some(({ published }) => published?.url.endsWith(`/${name}`));
  const listRepositories = (isChosen: boolean): string[] => [
    ...all.filter(({ id }) => chosen.has(id) === isChosen).flatMap(({ images }) => images.map(({ repository }) => repository)),
    // only the manifests of other CNIs count as unused: any other manifest may be the user's own
    ...parts.flatMap((part) =>
      part.kind === 'file' && isManifestName(part.name) && isOtherCniManifest(part.name) !== isChosen
        ? manifestRepositories(part.text)
        : [],
    ),
  ];
  const used = new Set(listRepositories(true));
  return new Set(listRepositories(false).filter((repository) => !used.has(repository)));
}

function manifestRepositories(text = ''): string[] {
  try {
    return findPodRequirements(parseKubernetesObjects(text)).images.map(repositoryOf);
  } catch (error) {
    // an invalid manifest cannot have been applied, so none of its images is in use
    if (error instanceof ManifestError) return [];
    throw error;
  }
}
