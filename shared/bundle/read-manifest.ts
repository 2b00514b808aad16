import { type Entry, entriesIn, isMapping, type KubernetesObject, objectOf, parseEntry } from '../model/text/kubernetes-yaml.ts';
import { ManifestError } from '../model/text/yaml-documents.ts';
import { formOf } from './pods.ts';

/** A file of settings may have `apiVersion` and `kind` too, as a kubeconfig has, but nothing else of an object. */
const isMeantAsObject = (value: unknown): boolean =>
  isMapping(value) &&
  ['apiVersion', 'kind'].some((key) => key in value) &&
  ['metadata', 'spec', 'data', 'items'].some((key) => key in value);

/** An object whose pods cannot be found would be bundled without its images, and the API would refuse it at the site. */
function checked(entry: Entry): KubernetesObject {
  const object = objectOf(entry);
  const form = formOf(object);
  if (form) parseEntry(form, entry);
  return object;
}

/** What web pages and chats leave in a text. A parser stumbles over it elsewhere, or for another reason. */
const pasted: readonly (readonly [RegExp, string])[] = [
  [/^```/, 'a code fence of Markdown'],
  [/^[ -]*([\w./-]+:)?[\u00A0\u2007\u202F\u3000]/, 'a no-break or full-width space'],
  [/^[ -]*[\w./-]+：/, 'a full-width colon'],
  [/^[ -]*([\w./-]+: +)?\{\{/, 'a template that was not rendered'],
];

function explained(error: ManifestError, text: string): ManifestError {
  const lines = text.split(/\r\n?|\n/);
  // within a few lines: further away it may be part of a value
  for (let at = Math.max(error.line - 4, 0); at < error.line + 3; at++) {
    const [, reason] = pasted.find(([pattern]) => pattern.test(lines[at] ?? '')) ?? [];
    if (reason !== undefined) return new ManifestError(at + 1, reason);
  }
  return error;
}

/**
 * The objects of a file that goes into a bundle; none if it is valid YAML or JSON of another sort.
 * @throws {ManifestError}
 */
export function readManifest(text: string): KubernetesObject[] {
  try {
    const entries = entriesIn(text);
    // the text too: a no-break space makes other keys of these
    const isManifest =
      entries.flatMap(({ value }) => value).some(isMeantAsObject) ||
      (/^apiVersion[:：]/m.test(text) && /^metadata[:：]/m.test(text));
    return isManifest ? entries.map(checked) : [];
  } catch (error) {
    throw error instanceof ManifestError ? explained(error, text) : error;
  }
}

/** The objects that Helm has rendered. Unlike `kubectl apply`, it lets the API generate names. @throws {ManifestError} */
export const readRendered = (text: string): KubernetesObject[] =>
  entriesIn(text).map((entry) => {
    const { value } = entry;
    if (!isMapping(value) || !isMapping(value['metadata'])) return checked(entry);
    const { name, generateName } = value['metadata'];
    return checked({ ...entry, value: { ...value, metadata: { ...value['metadata'], name: name ?? generateName } } });
  });
