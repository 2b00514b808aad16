import { withoutDigest } from '../bundle/pods.ts';
import { parseImageReference, formatImageReference } from '../bundle/reference.ts';

const pod = '.spec.template.spec';

/** Lists the images of all DaemonSets. */
export const daemonSetImagesQuery = [
  ...['get', 'daemonsets', '--all-namespaces', '-o'],
  `jsonpath={range .items[*]}{${pod}.initContainers[*].image}{" "}{${pod}.containers[*].image}{"\\n"}{end}`,
] as const;

/** Parses the output of `daemonSetImagesQuery` into distinct, fully qualified image names. */
export function parseRunningImages(answer: string): string[] {
  const names = new Set(answer.split(/\s+/).filter((name) => name !== '' && name.length <= 300));
  const found = [...names].slice(0, 500).flatMap((name) => {
    const reference = parseImageReference(withoutDigest(name));
    return reference ? [formatImageReference(reference)] : [];
  });
  return [...new Set(found)];
}
