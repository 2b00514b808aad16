import { z } from 'zod';
import type { KubernetesObject } from '../model/text/kubernetes-yaml.ts';
import { readReference, referenceName } from './reference.ts';

// a key without a value, as templates leave it, is null
const container = z.looseObject({
  name: z.string(),
  image: z.string(),
  args: z.array(z.string().nullable()).nullish(),
  env: z.array(z.looseObject({ name: z.string() })).nullish(),
});
const podSpec = z.looseObject({ initContainers: z.array(container).nullish(), containers: z.array(container) });
const template = z.looseObject({ spec: podSpec });
/** A DaemonSet, a Deployment or another object that makes pods. */
export const workload = z.looseObject({ spec: z.looseObject({ template }) });

const pod = z.object({ spec: podSpec }).transform(({ spec }) => spec);
const cronJob = z
  .object({ spec: z.object({ jobTemplate: z.object({ spec: z.object({ template }) }) }) })
  .transform(({ spec }) => spec.jobTemplate.spec.template.spec);
const anyPod = z.union([workload.transform(({ spec }) => spec.template.spec), cronJob, pod]);

/** The form of each kind of Kubernetes' own that makes pods. */
const forms = new Map<string, z.ZodType>([
  ['v1 Pod', pod],
  ['v1 ReplicationController', workload],
  ['batch/v1 Job', workload],
  ['batch/v1 CronJob', cronJob],
  ...['Deployment', 'DaemonSet', 'StatefulSet', 'ReplicaSet'].map((kind) => [`apps/v1 ${kind}`, workload] as const),
]);
/** The form that an object must have for its pods to be found; undefined if its kind makes none, or is not Kubernetes' own. */
export const formOf = ({ apiVersion, kind }: KubernetesObject): z.ZodType | undefined => forms.get(`${apiVersion} ${kind}`);

/** The containers of an object that makes pods. */
export function containersOf(object: KubernetesObject): readonly z.infer<typeof container>[] {
  const { data } = anyPod.safeParse(object);
  return data ? [...(data.initContainers ?? []), ...data.containers] : [];
}

/** What the pods of a manifest need: their images, and the namespaces that they are in. */
export interface Pods {
  /** Full names, as containerd stores them. */
  readonly images: readonly string[];
  /** Names that no image in a bundle can have: a digest without a tag, or a variable of a template. */
  readonly unknown: readonly string[];
  readonly namespaces: readonly string[];
  /** What has pods that are to run all the time. */
  readonly workloads: readonly { readonly namespace: string; readonly name: string }[];
}

const isForAll = (labels: Readonly<Record<string, string>>): boolean =>
  Object.entries(labels).every(([key, value]) => key === 'kubernetes.io/os' && value === 'linux');
const forSomeNodes = z.union([
  z.object({ nodeSelector: z.record(z.string(), z.string()).refine((labels) => !isForAll(labels)) }),
  z.object({ affinity: z.object({ nodeAffinity: z.looseObject({}) }) }),
]);
/** A workload that may rightly have no pods: it has no replicas, or is only for certain nodes. */
const none = z.union([
  z.object({ spec: z.object({ replicas: z.literal(0) }) }),
  z.object({ kind: z.literal('DaemonSet'), spec: z.object({ template: z.object({ spec: forSomeNodes }) }) }),
]);

const lasting = ['Deployment', 'DaemonSet', 'StatefulSet'];

export function podsOf(objects: readonly KubernetesObject[]): Pods {
  const found = objects.flatMap((object) => {
    const { data } = anyPod.safeParse(object);
    const { name, namespace = 'default' } = object.metadata;
    const isOff = none.safeParse(object).success;
    return data ? [{ kind: isOff ? 'none' : object.kind, name, namespace, of: data }] : [];
  });
  const named = new Set(found.flatMap(({ of }) => [...(of.initContainers ?? []), ...of.containers].map(({ image }) => image)));
  const references = [...named].map((name) => ({ name, reference: readReference(withoutDigest(name)) }));
  return {
    images: [...new Set(references.flatMap(({ reference }) => (reference ? [referenceName(reference)] : [])))],
    unknown: references.flatMap(({ name, reference }) => (reference ? [] : [name])),
    namespaces: [...new Set(found.map(({ namespace }) => namespace))],
    workloads: found.flatMap(({ kind, namespace, name }) => (lasting.includes(kind) ? [{ namespace, name }] : [])),
  };
}

/** `a/b:1@sha256:…` as `a/b:1`. The bundle vouches for the image's content, and nodes know it by its tag. */
export const withoutDigest = (image: string): string => image.replace(/^([^@]*\/?[^@/]*:[^@/:]+)@sha256:[0-9a-f]{64}$/, '$1');
