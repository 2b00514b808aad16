import { z } from 'zod';
import { fullName, mentionsIn } from '../bundle/image-mentions.ts';
import { type Pods, podsOf, withoutDigest, workload } from '../bundle/pods.ts';
import type { BundleManifest, FilePart } from '../model/bundle.ts';
import { type Problem, problem, ProblemError } from '../problems/problem.ts';
import { type KubernetesObject, objectsIn } from '../model/text/kubernetes-yaml.ts';
import { ManifestError } from '../model/text/yaml-documents.ts';
import { yaml } from '../model/text/yaml.ts';
import type { Place } from './component.ts';

/** A manifest that comes with the bundle: upstream's, or the operator's own. */
export interface BundledManifest<Where = Pick<Place, 'endpoint' | 'podSubnet' | 'nodes'>> {
  /** Its name in the bundle. */
  readonly file: string;
  /** Whether nodes pull its images from a registry. They are then left as it names them. */
  readonly pull?: boolean | undefined;
  /** What a cluster changes in it; everything else stays as it is. */
  readonly changes: (place: Where) => readonly Change[];
}

type Objects = readonly KubernetesObject[];
/** @throws {Unfit} if the manifest lacks what is to be changed */
export type Change = (objects: Objects) => Objects;

/** The manifest lacks something that is to be changed. */
class Unfit extends Error {
  override readonly name = 'Unfit';
}

/** Adds an object before all others, which may need it. */
export const added =
  (object: KubernetesObject): Change =>
  (objects) => [object, ...objects];

/** Without internet, nodes can only run the images that they have from the bundle, by their tags. */
const withImagesOfBundle: Change = (objects) =>
  objects.map((object) => {
    if (object.kind === 'Pod') return { ...object, ...ofBundle({ spec: { template: object } }).spec.template };
    const cron = cronJob.safeParse(object).data;
    if (cron) return { ...object, spec: { ...cron.spec, jobTemplate: ofBundle(cron.spec.jobTemplate) } };
    return ofBundle(object);
  });

const cronJob = z.looseObject({ spec: z.looseObject({ jobTemplate: z.looseObject({}) }) });

/** The same object with the images of its pods as the nodes have them. */
function ofBundle<One extends object>(object: One): One {
  const { data } = workload.safeParse(object);
  if (!data) return object;
  const { initContainers, containers, ...pod } = data.spec.template.spec;
  const had = <One extends { image: string }>(all: readonly One[]) =>
    all.map((one) => ({ ...one, image: withoutDigest(one.image), imagePullPolicy: 'IfNotPresent' }));
  const spec = { ...pod, ...(initContainers && { initContainers: had(initContainers) }), containers: had(containers) };
  return { ...object, spec: { ...data.spec, template: { ...data.spec.template, spec } } };
}

/** Changes one object, which must have this form. */
const changed =
  <Schema extends z.ZodObject>(kind: string, name: string, form: Schema, change: (object: z.infer<Schema>) => object): Change =>
  (objects) => {
    const isIt = (object: KubernetesObject) => object.kind === kind && object.metadata.name === name;
    const found = form.safeParse(objects.find(isIt));
    if (!found.success) throw new Unfit(`${kind} ${name}`);
    return objects.map((object) => (isIt(object) ? { ...object, ...change(found.data) } : object));
  };

const configMap = z.looseObject({ data: z.record(z.string(), z.string()) });
/** Sets values of a ConfigMap. */
export const withData = (name: string, values: Readonly<Record<string, string>>): Change =>
  changed('ConfigMap', name, configMap, ({ data }) => ({ data: { ...data, ...values } }));

/** Sets the image of the one container of a pod whose YAML is a value of a ConfigMap. */
export const withPodImage = (name: string, key: string, image: string): Change =>
  changed('ConfigMap', name, configMap, ({ data }) => {
    const { data: pod } = podOfOne.safeParse(yamlIn(data[key] ?? ''));
    if (pod === undefined) throw new Unfit(`ConfigMap ${name}, ${key}`);
    const containers = [{ ...pod.spec.containers[0], image }];
    return { data: { ...data, [key]: yaml({ ...pod, spec: { ...pod.spec, containers } }) } };
  });

const podOfOne = z.looseObject({ spec: z.looseObject({ containers: z.tuple([z.looseObject({ image: z.string() })]) }) });

function yamlIn(text: string): unknown {
  try {
    return objectsIn(text)[0];
  } catch {
    return undefined;
  }
}

const marks = z.record(z.string(), z.string()).nullish();
const marked = z.looseObject({ metadata: z.looseObject({ labels: marks, annotations: marks }) });
/** Sets labels or annotations of an object. */
export const withMetadata = (
  kind: string,
  name: string,
  which: 'labels' | 'annotations',
  values: Readonly<Record<string, string>>,
): Change =>
  changed(kind, name, marked, ({ metadata }) => ({ metadata: { ...metadata, [which]: { ...metadata[which], ...values } } }));

/** What a container gets: environment variables (a text, or a field of its pod) in place of those with the same names, and arguments. */
interface Given {
  readonly variables: Readonly<Record<string, string | { readonly field: string }>>;
  readonly args?: readonly string[];
}

/** Changes a container or an init container of a DaemonSet. */
export const withContainer = (daemonSet: string, name: string, { variables, args = [] }: Given): Change =>
  changed('DaemonSet', daemonSet, workload, ({ spec }) => {
    const pod = spec.template.spec;
    const list = pod.containers.some((found) => found.name === name) ? 'containers' : 'initContainers';
    const containers = pod[list] ?? [];
    const one = containers.find((found) => found.name === name);
    if (one === undefined) throw new Unfit(`DaemonSet ${daemonSet}, container ${name}`);
    const set = Object.entries(variables).map(([variable, value]) =>
      typeof value === 'string'
        ? { name: variable, value }
        : { name: variable, valueFrom: { fieldRef: { fieldPath: value.field } } },
    );
    const given = {
      ...one,
      ...(args.length > 0 && { args: [...(one.args ?? []), ...args] }),
      env: [...(one.env ?? []).filter((variable) => !Object.hasOwn(variables, variable.name)), ...set],
    };
    const all = containers.map((found) => (found === one ? given : found));
    return { spec: { ...spec, template: { ...spec.template, spec: { ...pod, [list]: all } } } };
  });

/** Manifests have thousands of lines, and are asked for once for every node. */
const read = new WeakMap<FilePart, { readonly parts: BundleManifest['parts']; readonly objects: Objects; readonly pods: Pods }>();

const unfit = (file: string, lacks: string) => new ProblemError(problem('bundle.manifest-unfit', { file, lacks }));

/** @throws {ProblemError} `bundle.manifest-lacking`, `bundle.manifest-unfit` */
function contentOf({ parts }: BundleManifest, file: string): { readonly objects: Objects; readonly pods: Pods } {
  const held = parts.filter((part) => part.kind === 'file').filter((part) => part.text !== undefined);
  const part = held.find(({ name }) => name === file);
  if (part?.text === undefined)
    throw new ProblemError(problem('bundle.manifest-lacking', { file, held: held.map(({ name }) => name) }));
  const known = read.get(part);
  if (known?.parts === parts) return known;
  try {
    const objects = objectsIn(part.text);
    const pods = podsOf(objects);
    // the operator's own manifest also needs what it names elsewhere, as far as the bundle has it
    const mentioned = part.source === undefined ? mentionsIn(objects, pods.images).map(({ image }) => fullName(image)) : [];
    const bundled = mentioned.filter((image) => parts.some(({ kind, name }) => kind === 'image' && name === image));
    const content = { objects, pods: { ...pods, images: [...new Set([...pods.images, ...bundled])] } };
    read.set(part, { ...content, parts });
    return content;
  } catch (error) {
    throw error instanceof ManifestError ? unfit(file, 'apiVersion, kind, metadata.name') : error;
  }
}

/** The objects of a manifest in the bundle, unchanged. @throws {ProblemError} `bundle.manifest-lacking`, `bundle.manifest-unfit` */
export const objectsOf = (bundle: BundleManifest, file: string): Objects => contentOf(bundle, file).objects;

/** The manifest with its changes. @throws {ProblemError} `bundle.manifest-lacking`, `bundle.manifest-unfit` */
export function manifestFor<Where>(place: Where & Pick<Place, 'bundle'>, of: BundledManifest<Where>): string {
  const { objects } = contentOf(place.bundle, of.file);
  try {
    return yaml(
      ...[...(of.pull === true ? [] : [withImagesOfBundle]), ...of.changes(place)].reduce((all, change) => change(all), objects),
    );
  } catch (error) {
    throw error instanceof Unfit ? unfit(of.file, error.message) : error;
  }
}

/** What the pods of a manifest in the bundle need. @throws {ProblemError} `bundle.manifest-lacking`, `bundle.manifest-unfit` */
export function podsIn(bundle: BundleManifest, { file, pull }: Pick<BundledManifest, 'file' | 'pull'>): Pods {
  const { pods } = contentOf(bundle, file);
  if (pull === true) return { ...pods, images: [], unknown: [] };
  const [image] = pods.unknown;
  if (image !== undefined) throw unfit(file, `image: ${image}`);
  return pods;
}

/** Why a manifest in the bundle cannot be used; empty if it can. */
export function manifestFaults<Where>(place: Where & Pick<Place, 'bundle'>, of: BundledManifest<Where>): readonly Problem[] {
  try {
    manifestFor(place, of);
    podsIn(place.bundle, of);
    return [];
  } catch (error) {
    if (error instanceof ProblemError) return error.problems;
    throw error;
  }
}
