import {
  classesQuery,
  type ExistingObjectsAndClasses,
  parseExistingObjects,
  type ExistingObject,
  isDefaultClass,
  isExemptFromOwnership,
  objectsQuery,
  kubectlResourceType,
  findUndefinedKind,
} from '../../../shared/cluster/ownership.ts';
import type { KubernetesObject } from '../../../shared/model/text/kubernetes-yaml.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import type { Node } from '../node/node.ts';
import { type CommandResult, run } from '../node/verbs.ts';

/** How many objects one kubectl call gets: it sends one request per object, five per second. */
const BATCH_SIZE = 50;

/** A query that failed, or whose output cannot be parsed. */
export interface FailedQuery {
  readonly failed: CommandResult;
}

/**
 * Queries a master for existing objects with the same names as the desired ones, and for the existing StorageClasses or
 * IngressClasses if a desired one is to be the default. Changes nothing, and needs no file on the host.
 */
export async function queryExistingObjects(
  node: Node,
  desired: readonly KubernetesObject[],
  signal: AbortSignal,
): Promise<ExistingObjectsAndClasses | FailedQuery> {
  const runQuery = async (query: readonly string[]): Promise<{ result: CommandResult; found: ExistingObject[] | undefined }> => {
    const [result] = await node.request([run(40, kubectl(node.layout, ...query))], signal);
    return { result, found: result.status === 0 ? parseExistingObjects(result.output) : undefined };
  };
  const objects: ExistingObject[] = [];
  // shared objects (namespaces, and what kubeadm creates) may be changed whoever owns them
  const exclusive = desired.filter((object) => !isExemptFromOwnership(object));
  const batches = splitIntoBatches(exclusive, ({ metadata }) => metadata.namespace ?? '');
  for (let batch = batches.shift(); batch !== undefined; batch = batches.shift()) {
    const { result, found } = await runQuery(objectsQuery(batch));
    objects.push(...(found ?? []));
    if (found) continue;
    // one kind whose CRD is not installed yet fails the whole query
    const kind = findUndefinedKind(result.errors, batch);
    if (kind === undefined) return { failed: result };
    const parts = splitIntoBatches(batch, (object) => (object.kind === kind ? kubectlResourceType(object) : ''));
    if (parts.length > 1) batches.push(...parts);
  }
  const classes: ExistingObject[] = [];
  for (const type of new Set(desired.filter(isDefaultClass).map(kubectlResourceType))) {
    const { result, found } = await runQuery(classesQuery(type));
    if (!found) return { failed: result };
    classes.push(...found);
  }
  return { objects, classes };
}

/** Groups objects by key, into batches of at most `BATCH_SIZE`. */
function splitIntoBatches(
  objects: readonly KubernetesObject[],
  keyOf: (object: KubernetesObject) => string,
): KubernetesObject[][] {
  return [...new Set(objects.map(keyOf))].flatMap((key) => {
    const group = objects.filter((object) => keyOf(object) === key);
    return Array.from({ length: Math.ceil(group.length / BATCH_SIZE) }, (_, i) =>
      group.slice(i * BATCH_SIZE, (i + 1) * BATCH_SIZE),
    );
  });
}
