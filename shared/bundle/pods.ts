import { z } from 'zod';
import type { KubernetesObject } from '../model/text/kubernetes-yaml.ts';
import { parseImageReference, formatImageReference } from './reference.ts';

// Helm templates may leave a key without a value, which YAML reads as null
const container = z.looseObject({
  name: z.string(),
  image: z.string(),
  args: z.array(z.string().nullable()).nullish(),
  env: z.array(z.looseObject({ name: z.string() })).nullish(),
});
const podSpec = z.looseObject({ initContainers: z.array(container).nullish(), containers: z.array(container) });
const template = z.looseObject({ spec: podSpec });
/** A DaemonSet, a Deployment or another object that creates pods. */
export const workload = z.looseObject({ spec: z.looseObject({ template }) });

const pod = z.object({ spec: podSpec }).transform(({ spec }) => spec);
const cronJob = z
  .object({ spec: z.object({ jobTemplate: z.object({ spec: z.object({ template }) }) }) })
  .transform(({ spec }) => spec.jobTemplate.spec.template.spec);
const anyPod = z.union([workload.transform(({ spec }) => spec.template.spec), cronJob, pod]);

/** The schema of each built-in kind that creates pods. */
const schemasByKind = new Map<string, z.ZodType>([
  ['v1 Pod', pod],
  ['v1 ReplicationController', workload],
  ['batch/v1 Job', workload],
  ['batch/v1 CronJob', cronJob],
  ...['Deployment', 'DaemonSet', 'StatefulSet', 'ReplicaSet'].map((kind) => [`apps/v1 ${kind}`, workload] as const),
]);
/** The schema that an object must match for its pods to be found; undefined unless it is a built-in kind that creates pods. */
export const podOwnerSchema = ({ apiVersion, kind }: KubernetesObject): z.ZodType | undefined =>
  schemasByKind.get(`${apiVersion} ${kind}`);

/** The containers of an object that creates pods. */
export function containersOf(object: KubernetesObject): readonly z.infer<typeof container>[] {
  const { data } = anyPod.safeParse(object);
  return data ? [...(data.initContainers ?? []), ...data.containers] : [];
}

/** What the pods of a manifest need: their images, and the namespaces that they are in. */
export interface PodRequirements {
  /** Full names, as containerd stores them. */
  readonly images: readonly string[];
  /** Image references that cannot be bundled: a digest without a tag, or an unexpanded template variable. */
  readonly unknown: readonly string[];
  readonly namespaces: readonly string[];
  /** The Deployments, DaemonSets and StatefulSets that are expected to have running pods. */
  readonly workloads: readonly { readonly namespace: string; readonly name: string }[];
}

const selectsAllNodes = (labels: Readonly<Record<string, string>>): boolean =>
  Object.entries(labels).every(([key, value]) => key === 'kubernetes.io/os' && value === 'linux');
const nodeRestrictedPodSpec = z.union([
  z.object({ nodeSelector: z.record(z.string(), z.string()).refine((labels) => !selectsAllNodes(labels)) }),
  z.object({ affinity: z.object({ nodeAffinity: z.looseObject({}) }) }),
]);
/** A workload that may legitimately have no pods: it has zero replicas, or selects only some nodes. */
const mayHaveNoPods = z.union([
  z.object({ spec: z.object({ replicas: z.literal(0) }) }),
  z.object({ kind: z.literal('DaemonSet'), spec: z.object({ template: z.object({ spec: nodeRestrictedPodSpec }) }) }),
]);

const longRunningKinds = ['Deployment', 'DaemonSet', 'StatefulSet'];

export function findPodRequirements(objects: readonly KubernetesObject[]): PodRequirements {
  const owners = objects.flatMap((object) => {
    const { data } = anyPod.safeParse(object);
    const { name, namespace = 'default' } = object.metadata;
    const isOptional = mayHaveNoPods.safeParse(object).success;
    return data ? [{ kind: isOptional ? 'none' : object.kind, name, namespace, spec: data }] : [];
  });
  const imageNames = new Set(
    owners.flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers].map(({ image }) => image)),
  );
  const references = [...imageNames].map((name) => ({ name, reference: parseImageReference(withoutDigest(name)) }));
  return {
    images: [...new Set(references.flatMap(({ reference }) => (reference ? [formatImageReference(reference)] : [])))],
    unknown: references.flatMap(({ name, reference }) => (reference ? [] : [name])),
    namespaces: [...new Set(owners.map(({ namespace }) => namespace))],
    workloads: owners.flatMap(({ kind, namespace, name }) => (longRunningKinds.includes(kind) ? [{ namespace, name }] : [])),
  };
}

/** Strips the digest from `a/b:1@sha256:…`. The bundle already pins the image's content, and nodes know it by its tag. */
export const withoutDigest = (image: string): string => image.replace(/^([^@]*\/?[^@/]*:[^@/:]+)@sha256:[0-9a-f]{64}$/, '$1');
