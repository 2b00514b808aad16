import { repositoryOf } from '../bundle/find.ts';
import { podsOf } from '../bundle/pods.ts';
import { addOnChoices, endpointChoices, networkChoices, networkOf } from '../components/chosen.ts';
import type { BundlePart } from '../model/bundle.ts';
import { objectsIn } from '../model/text/kubernetes-yaml.ts';
import { ManifestError } from '../model/text/yaml-documents.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/** The repositories of the components that a cluster has not chosen. Its bundle may have them all the same. */
export function unusedImages(
  { endpoint, network, applications }: ClusterSpec,
  parts: readonly BundlePart[],
): ReadonlySet<string> {
  const chosen = new Set<string>([endpoint.kind, network.plugin.kind, ...applications.map(({ kind }) => kind)]);
  const all = [...endpointChoices, ...networkChoices, ...addOnChoices];
  const inUse = networkOf(network.plugin).manifest?.file;
  const isOfOtherCni = (name: string): boolean =>
    name !== inUse && networkChoices.some(({ published }) => published?.url.endsWith(`/${name}`));
  const imagesOf = (isChosen: boolean): string[] => [
    ...all.filter(({ id }) => chosen.has(id) === isChosen).flatMap(({ images }) => images.map(({ repository }) => repository)),
    // any other manifest may be the site's own
    ...parts.flatMap((part) => (part.kind === 'file' && isOfOtherCni(part.name) !== isChosen ? imagesIn(part.text) : [])),
  ];
  const used = new Set(imagesOf(true));
  return new Set(imagesOf(false).filter((repository) => !used.has(repository)));
}

function imagesIn(text = ''): string[] {
  try {
    return podsOf(objectsIn(text)).images.map(repositoryOf);
  } catch (error) {
    // it cannot have been applied either
    if (error instanceof ManifestError) return [];
    throw error;
  }
}
