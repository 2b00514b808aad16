import { type Problem, problem } from '../problems/problem.ts';
import { digestAnnotation, fieldManager } from '../plan/resources/manifest.ts';
import type { KubernetesObject } from '../model/text/kubernetes-yaml.ts';

// Facts: https://kubernetes.io/docs/reference/using-api/server-side-apply/, https://kubernetes.io/docs/concepts/storage/storage-classes/#default-storageclass

/** An object that a cluster has. */
export interface ExistingObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** Whether Barque or its runbook applied it, or a person has handed it over. */
  readonly isOwn: boolean;
  /** Whether it is a class that is marked as the default. */
  readonly isDefault: boolean;
}

const ofKubeadm = ['coredns', 'kube-dns', 'kube-proxy', 'kubeadm-config', 'kubelet-config'];

/** Whether a manifest may change an object whoever made it: a namespace, and what kubeadm or Kubernetes put into every cluster. */
export const isShared = ({ kind, metadata: { name, namespace } }: KubernetesObject): boolean =>
  kind === 'Namespace' ||
  (kind === 'ServiceAccount' && name === 'default') ||
  name === 'system:coredns' ||
  (namespace === 'kube-system' && ofKubeadm.includes(name));

const defaultMarks = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
  'ingressclass.kubernetes.io/is-default-class',
];

/** Whether an object is to be the default StorageClass or IngressClass. */
export const isDefaultClass = ({ kind, metadata }: KubernetesObject): boolean =>
  ['StorageClass', 'IngressClass'].includes(kind) && defaultMarks.some((mark) => metadata.annotations?.[mark] === 'true');

/** The type of an object for kubectl. It has no version: the cluster may serve another. */
export const typeOf = ({ kind, apiVersion }: KubernetesObject): string =>
  apiVersion.includes('/') ? `${kind}.${apiVersion.slice(0, apiVersion.indexOf('/'))}` : kind;

const annotation = (key: string): string => `{.metadata.annotations.${key.replaceAll('.', '\\.')}}`;
const fields = [
  ...['{.kind}', '{.metadata.namespace}', '{.metadata.name}', annotation(digestAnnotation)],
  ...['{.metadata.managedFields[*].manager}', defaultMarks.map(annotation).join('{" "}')],
];
const line = `${fields.join('{"\\t"}')}{"\\n"}`;
/** kubectl prints one object as it is, and several in a List. */
const output = ['-o', `jsonpath=${line}{range .items[*]}${line}{end}`];

/** Prints those of these objects that exist. They must be of one namespace. */
export function objectsQuery(objects: readonly KubernetesObject[]): string[] {
  const namespace = objects[0]?.metadata.namespace ?? '';
  const names = objects.map((object) => `${typeOf(object)}/${object.metadata.name}`);
  return ['get', '--ignore-not-found', ...(namespace === '' ? [] : [`--namespace=${namespace}`]), ...output, '--', ...names];
}

/** Prints all classes of a type. */
export const classesQuery = (type: string): string[] => ['get', ...output, '--', type];

/** The objects in an answer to one of these queries; undefined if a line cannot be read. */
export function existingIn(answer: string): ExistingObject[] | undefined {
  const rows = answer.split('\n').flatMap((row) => (row === '' ? [] : [row.split('\t')]));
  if (rows.some(({ length }) => length !== fields.length)) return undefined;
  return rows
    .filter(([, , name]) => name !== '')
    .map(([kind = '', namespace = '', name = '', digest, managers = '', marks = '']) => ({
      ...{ kind: plain(kind), namespace: plain(namespace), name: plain(name) },
      isOwn: digest !== '' || managers.split(' ').includes(fieldManager),
      isDefault: marks.split(' ').includes('true'),
    }));
}

const plain = (said: string): string => said.slice(0, 253).replaceAll(/[^\w.:@-]/g, '?');

/**
 * The kind that kubectl has not found, if that is why it failed and the cluster has no such objects therefore. It says the same when it could
 * not read the list of an API group.
 */
export function undefinedKindIn(errors: string, objects: readonly KubernetesObject[]): string | undefined {
  const [, kind] = /the server doesn't have a resource type "(\w+)"/.exec(errors) ?? [];
  const versions = objects.filter((object) => object.kind === kind).map(({ apiVersion }) => apiVersion.replace(/\/.*/, '/'));
  const isUnread = errors.includes('API group list') || versions.some((one) => errors.includes(`resource list for ${one}`));
  return versions.length === 0 || isUnread ? undefined : kind;
}

/** What a cluster has of the objects that are to be applied, and its classes of the kinds of which one is to be the default. */
export interface Existing {
  readonly objects: readonly ExistingObject[];
  readonly classes: readonly ExistingObject[];
}

/** How many objects a problem names. */
const NAMED = 30;

/** Why these objects must not be applied: they would replace those of others, or add a second default class. */
export function conflictsOf(wanted: readonly KubernetesObject[], { objects, classes }: Existing): Problem[] {
  const foreign = objects
    .filter(({ isOwn }) => !isOwn)
    .map(({ kind, namespace, name }) => `${kind}/${name}${namespace === '' ? '' : ` (${namespace})`}`);
  const defaults = wanted.filter(isDefaultClass);
  const seconds = [...new Set(defaults.map(({ kind }) => kind))].flatMap((kind): Problem[] => {
    const namesIn = (some: readonly KubernetesObject[]) =>
      some.filter((one) => one.kind === kind).map((one) => one.metadata.name);
    const present = classes.filter((one) => one.kind === kind && one.isDefault).map(({ name }) => name);
    const names = [...new Set([...present.filter((name) => !namesIn(wanted).includes(name)), ...namesIn(defaults)])];
    // two that are defaults already are the site's decision
    const isNew = names.some((name) => !present.includes(name));
    return names.length > 1 && isNew ? [problem('manifest.second-default', { kind, names: names.slice(-NAMED) })] : [];
  });
  const notOwned = problem('manifest.not-owned', { objects: foreign.slice(0, NAMED), count: foreign.length });
  return [...(foreign.length > 0 ? [notOwned] : []), ...seconds];
}
