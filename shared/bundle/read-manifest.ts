import {
  type Entry,
  parseManifestEntries,
  isMapping,
  type KubernetesObject,
  toKubernetesObject,
  parseEntry,
} from '../model/text/kubernetes-yaml.ts';
import { ManifestError } from '../model/text/yaml-documents.ts';
import { podOwnerSchema } from './pods.ts';

/** A configuration file such as a kubeconfig may have `apiVersion` and `kind` too, but no other field of an object. */
const looksLikeObject = (value: unknown): boolean =>
  isMapping(value) &&
  ['apiVersion', 'kind'].some((key) => key in value) &&
  ['metadata', 'spec', 'data', 'items'].some((key) => key in value);

/**
 * Parses a Kubernetes object and validates its pod spec. An object with an invalid pod spec would be bundled without its images,
 * and the API server would reject it.
 */
function parseObject(entry: Entry): KubernetesObject {
  const object = toKubernetesObject(entry);
  const schema = podOwnerSchema(object);
  if (schema) parseEntry(schema, entry);
  return object;
}

/** Artifacts of pasting from web pages and chats. The YAML parser reports them at another line, or with another reason. */
const pasteArtifacts: readonly (readonly [RegExp, string])[] = [
  [/^```/, 'unexpected Markdown code fence'],
  [/^[ -]*([\w./-]+:)?[\u00A0\u2007\u202F\u3000]/, 'a no-break or full-width space'],
  [/^[ -]*[\w./-]+：/, 'a full-width colon'],
  [/^[ -]*([\w./-]+: +)?\{\{/, 'unrendered template'],
];

function explainPasteError(error: ManifestError, text: string): ManifestError {
  const lines = text.split(/\r\n?|\n/);
  // search only near the error: a match further away may be part of a valid value
  for (let index = Math.max(error.line - 4, 0); index < error.line + 3; index++) {
    const [, reason] = pasteArtifacts.find(([pattern]) => pattern.test(lines[index] ?? '')) ?? [];
    if (reason !== undefined) return new ManifestError(index + 1, reason);
  }
  return error;
}

/**
 * Parses the objects of a file for a bundle; none if it is valid YAML or JSON but not a Kubernetes manifest.
 * @throws {ManifestError}
 */
export function readManifest(text: string): KubernetesObject[] {
  try {
    const entries = parseManifestEntries(text);
    // also check the raw text, because a no-break space changes the parsed keys
    const isManifest =
      entries.flatMap(({ value }) => value).some(looksLikeObject) ||
      (/^apiVersion[:：]/m.test(text) && /^metadata[:：]/m.test(text));
    return isManifest ? entries.map(parseObject) : [];
  } catch (error) {
    throw error instanceof ManifestError ? explainPasteError(error, text) : error;
  }
}

/** Parses Helm's output. Unlike `kubectl apply`, Helm accepts `generateName`. @throws {ManifestError} */
export const readRenderedChart = (text: string): KubernetesObject[] =>
  parseManifestEntries(text).map((entry) => {
    const { value } = entry;
    if (!isMapping(value) || !isMapping(value['metadata'])) return parseObject(entry);
    const { name, generateName } = value['metadata'];
    return parseObject({ ...entry, value: { ...value, metadata: { ...value['metadata'], name: name ?? generateName } } });
  });
