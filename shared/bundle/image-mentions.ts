import { z } from 'zod';
import { isMapping, type KubernetesObject } from '../model/text/kubernetes-yaml.ts';
import { containersOf, withoutDigest } from './pods.ts';
import { parseImageReference, formatImageReference } from './reference.ts';

/** An image reference outside of a pod spec, which a Kubernetes operator may run later. */
export interface ImageMention {
  /** The full name with its tag, or the original text if it has no tag. */
  readonly image: string;
  /** The first object that mentions the image, such as `Deployment manager`. */
  readonly object: string;
  /** Whether it has a tag, and is in an image field or begins with a known registry. Other mentions may be false positives. */
  readonly isLikely: boolean;
  /** The original text, if it has a digest. */
  readonly withDigest?: string;
}
type Candidate = Omit<ImageMention, 'object'>;

/** Whether a key, variable or flag holds an image, unlike `imagePullPolicy` or `--image-gc-threshold`. */
const isImageKey = (name: string): boolean =>
  /image|(^|[^a-z])img($|[^a-z])/i.test(name) &&
  !/(policy|secrets?|registry|tag|version|digest|sha|prefix|suffix|path|dir|url|format|type|class|mode|namespace)$/i.test(name);
const knownRegistries =
  /^(([a-z0-9-]+\.)*((docker|quay|ghcr|gcr|nvcr|k8s)\.io|pkg\.dev|ecr\.aws|aliyuncs\.com)|(registry|harbor|mcr|cr)[.-].*)$/;
/** Longer words, such as certificates, are not image names. */
const maxNameLength = 400;

/** Parses a word as a possible image name. @param isInImageField whether the word is in an image field */
function parseCandidate(word: string, isInImageField: boolean): Candidate[] {
  if (word.length > maxNameLength || !/[:/]/.test(word)) return [];
  const [name = '', digest] = word.split('@sha256:');
  const reference = parseImageReference(name);
  if (!reference || (digest !== undefined && !/^[0-9a-f]{64}$/.test(digest))) return [];
  const hasHost = name.startsWith(`${reference.host}/`);
  const hasTag = name.endsWith(`:${reference.tag}`);
  const pinned = digest === undefined ? {} : { withDigest: word };
  if (!hasTag) return isInImageField || digest !== undefined ? [{ image: word, isLikely: false, ...pinned }] : [];
  const isLikely = isInImageField || digest !== undefined || (hasHost && knownRegistries.test(reference.host));
  // `team/tool:v1.2`, but neither `example.com/role:admin` nor `zone/a:8080`
  const isPossible = name.includes('/') && /^(latest$|v\d|\d+\.\d)/.test(reference.tag);
  // labels and taints have such keys
  const isLabel = /^(NoSchedule|NoExecute|PreferNoSchedule|true|false)$/.test(reference.tag);
  return (isLikely || isPossible) && !isLabel ? [{ image: formatImageReference(reference), isLikely, ...pinned }] : [];
}

/** Finds images in an argument, a variable or a whole configuration file. A word such as `--image` marks the next one. */
function findInText(text: string, key: string): Candidate[] {
  const isInImageField = isImageKey(key);
  // `image: busybox`
  if (/^image$/i.test(key) && /^[a-z][a-z0-9._-]*$/.test(text)) return [{ image: text, isLikely: false }];
  if (!/[:/]/.test(text)) return [];
  return text.split(/\n|\\n/).flatMap((line) => {
    if (/^\s*(#|\/\/)/.test(line)) return [];
    const words = line.split(/[\s"'`=,;[\]{}\\]+/).filter((word) => word !== '' && word !== ':');
    return words.flatMap((word, i) => {
      const previous = (words[i - 1] ?? '').replace(/:$/, '');
      return parseCandidate(word, isInImageField || (!/[:/]/.test(previous) && isImageKey(previous)));
    });
  });
}

/** Finds an image name that is split over fields: `repository`, `image` and `version`, or `registry`, `repository` and `tag`. */
function findInFields(fields: Readonly<Record<string, unknown>>, key: string): Candidate[] {
  const text = (name: string): string[] => {
    const value = fields[name];
    return (typeof value === 'string' && value !== '') || typeof value === 'number' ? [String(value)] : [];
  };
  const [image] = [...text('image'), ...text('baseImage'), ...(isImageKey(key) ? text('name') : [])];
  const [tag] = [...text('tag'), ...text('imageTag'), ...text('version')];
  if (tag === undefined || (image === undefined && !isImageKey(key)) || /:[^/]*$/.test(image ?? '')) return [];
  const name = [...text('registry'), ...text('repository'), ...(image === undefined ? [] : [image])].join('/');
  return parseCandidate(`${name}${tag.startsWith('sha256:') ? '@' : ':'}${tag}`, true);
}

/** Finds images in a value, recursively. @param key the value's key in its parent */
function findInValue(value: unknown, key: string): Candidate[] {
  if (typeof value === 'string') return findInText(value, key);
  if (Array.isArray(value))
    return value.flatMap((item: unknown, i) => {
      const previous: unknown = value[i - 1];
      return findInValue(item, typeof previous === 'string' && /^--?[\w.-]+$/.test(previous) ? previous : key);
    });
  if (!isMapping(value)) return [];
  const joined = findInFields(value, key);
  const { name } = value;
  const others = Object.entries(value).flatMap(([field, inner]) => {
    if (field === 'description' || field === 'kubectl.kubernetes.io/last-applied-configuration') return [];
    if (field === 'value' && typeof name === 'string') return findInValue(inner, name);
    // a schema's `default` and the entries of `images` are searched under their parent's key
    const inherits = field === 'default' || (/images$/i.test(key) && isImageKey(key) && typeof inner === 'string');
    return findInValue(inner, inherits ? key : field);
  });
  return joined.length > 0 ? [...joined, ...others.filter(({ isLikely }) => isLikely)] : others;
}

/**
 * Finds the images that objects mention in arguments, variables, ConfigMaps and custom resources. Secrets are not searched,
 * because the results are printed.
 * @param known the images of the objects' pods, which are skipped
 */
export function findImageMentions(objects: readonly KubernetesObject[], known: readonly string[]): ImageMention[] {
  const all = new Map<string, ImageMention>();
  for (const object of objects.filter(({ kind }) => kind !== 'Secret'))
    for (const candidate of findInValue(object, '')) {
      const previous = all.get(candidate.image);
      if (!previous || (candidate.isLikely && !previous.isLikely))
        all.set(candidate.image, { ...candidate, object: `${object.kind} ${object.metadata.name}` });
    }
  return [...all.values()].filter(({ image }) => !known.includes(normalizeImageName(image)));
}

/** All nested keys of a value, with their values. */
const nestedEntries = (value: unknown): [string, unknown][] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, inner]: [string, unknown]): [string, unknown][] => [
        [key, inner],
        ...nestedEntries(inner),
      ])
    : [];

const hasImageField = (spec: unknown): boolean =>
  nestedEntries(spec).some(([key]) => /image|^(local|private|docker|container|default)?_?registry$/i.test(key));

const crdSchema = z.object({
  kind: z.literal('CustomResourceDefinition'),
  spec: z.looseObject({ names: z.object({ kind: z.string() }) }),
});
const isCustomResource = ({ apiVersion }: KubernetesObject): boolean => /\..*(?<!k8s\.io)\//.test(apiVersion);

/**
 * Finds the custom resource kinds, defined or used by these objects, that have an image field but name no image. The default may
 * be compiled into their operator.
 */
export function findKindsWithImageFields(objects: readonly KubernetesObject[]): string[] {
  const kinds = objects.flatMap((object) => {
    const { spec } = crdSchema.safeParse(object).data ?? {};
    if (spec) return hasImageField(spec) ? [spec.names.kind] : [];
    return isCustomResource(object) && hasImageField(object['spec']) && findImageMentions([object], []).length === 0
      ? [object.kind]
      : [];
  });
  return [...new Set(kinds)];
}

/**
 * Finds the objects that set the pull policy `Always` for pods that a controller creates: custom resources, CRD defaults and
 * ConfigMaps.
 */
export const findAlwaysPullObjects = (objects: readonly KubernetesObject[]): string[] =>
  objects
    .filter((object) => object.kind !== 'Secret' && containersOf(object).length === 0)
    .filter((object) =>
      nestedEntries(object).some(([key, value]) =>
        /pull_?policy$/i.test(key)
          ? (isMapping(value) ? value['default'] : value) === 'Always'
          : typeof value === 'string' && /^[^#\n]*pullPolicy"?: *["']?Always\b/im.test(value),
      ),
    )
    .map(({ kind, metadata }) => `${kind} ${metadata.name}`);

/** Normalises an image name: `nginx:1.29` becomes `docker.io/library/nginx:1.29`. An invalid name is returned unchanged. */
export function normalizeImageName(image: string): string {
  const reference = parseImageReference(withoutDigest(image));
  return reference ? formatImageReference(reference) : image;
}
