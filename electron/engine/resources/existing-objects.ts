import {
  classesQuery,
  type Existing,
  existingIn,
  type ExistingObject,
  isDefaultClass,
  isShared,
  objectsQuery,
  typeOf,
  undefinedKindIn,
} from '../../../shared/cluster/ownership.ts';
import type { KubernetesObject } from '../../../shared/model/text/kubernetes-yaml.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import type { Node } from '../node/node.ts';
import { type CommandResult, run } from '../node/verbs.ts';

/** How many objects one kubectl asks for: it sends a request for each, five a second. */
const AT_ONCE = 50;

/** A query that failed, or whose answer cannot be read. */
export interface Unanswered {
  readonly failed: CommandResult;
}

/** Asks a master what its cluster has in the place of these objects. Changes nothing, and needs no file on the host. */
export async function askExisting(
  node: Node,
  wanted: readonly KubernetesObject[],
  signal: AbortSignal,
): Promise<Existing | Unanswered> {
  const ask = async (query: readonly string[]): Promise<{ ran: CommandResult; found: ExistingObject[] | undefined }> => {
    const [ran] = await node.ask([run(40, kubectl(node.layout, ...query))], signal);
    return { ran, found: ran.status === 0 ? existingIn(ran.output) : undefined };
  };
  const objects: ExistingObject[] = [];
  const guarded = wanted.filter((object) => !isShared(object));
  const batches = batchesOf(guarded, ({ metadata }) => metadata.namespace ?? '');
  for (let batch = batches.shift(); batch !== undefined; batch = batches.shift()) {
    const { ran, found } = await ask(objectsQuery(batch));
    objects.push(...(found ?? []));
    if (found) continue;
    // one kind whose definition is still to come fails the whole query
    const kind = undefinedKindIn(ran.errors, batch);
    if (kind === undefined) return { failed: ran };
    const parts = batchesOf(batch, (object) => (object.kind === kind ? typeOf(object) : ''));
    if (parts.length > 1) batches.push(...parts);
  }
  const classes: ExistingObject[] = [];
  for (const type of new Set(wanted.filter(isDefaultClass).map(typeOf))) {
    const { ran, found } = await ask(classesQuery(type));
    if (!found) return { failed: ran };
    classes.push(...found);
  }
  return { objects, classes };
}

/** Objects with the same key, at most `AT_ONCE` in a batch. */
function batchesOf(objects: readonly KubernetesObject[], keyOf: (object: KubernetesObject) => string): KubernetesObject[][] {
  return [...new Set(objects.map(keyOf))].flatMap((key) => {
    const same = objects.filter((object) => keyOf(object) === key);
    return Array.from({ length: Math.ceil(same.length / AT_ONCE) }, (_, i) => same.slice(i * AT_ONCE, (i + 1) * AT_ONCE));
  });
}
