import { z } from 'zod';
import { isObject } from '../../../../shared/model/merge.ts';
import { type Json, json } from '../../../../shared/model/scalars.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import type { Call } from '../program/program.ts';
import type { KubeView } from './kube-view.ts';
import type { KubectlArgs } from './kubectl-args.ts';
import { cordonTaint, isCordoned } from './pods.ts';

const jsonPatchSchema = z.array(z.object({ op: z.string(), path: z.string(), value: z.unknown().optional() }));
const labelPath = '/metadata/labels/';

/** `patch node NAME --type=json`, for cordons and labels; `patch daemonset|deployment NAME`, as a strategic merge patch. */
export function patch(
  { print, printError }: Call,
  { cluster, etcd: { store } }: KubeView,
  args: KubectlArgs,
  [type = '', name = '']: readonly string[],
): number {
  const body = tryParseJson(args.option('--patch') ?? '');
  const refuse = (reason: string): number => (printError(`Error from server: ${reason}\n`), 1);
  if (type !== 'node') {
    const stored = store.object(type, args.option('--namespace'), name);
    if (!stored) return refuse(`${type}s "${name}" not found`);
    const spec = strategicMerge(json.parse(stored.object.spec ?? {}), z.object({ spec: json }).parse(body).spec);
    store.put({ ...stored.object, spec }, cluster.clock.now());
  } else {
    const node = store.nodes.get(name);
    if (!node) return refuse(`nodes "${name}" not found`);
    const labels = new Map(Object.entries(node.labels));
    let { taints } = node;
    for (const { op, path, value } of jsonPatchSchema.parse(body)) {
      if (op === 'test') {
        if (isCordoned(node)) return refuse('the server rejected our request due to an error in our request');
      } else if (!path.startsWith(labelPath))
        taints = [...taints.filter(({ key }) => key !== cordonTaint.key), ...(value === true ? [cordonTaint] : [])];
      else if (op === 'add') labels.set(path.slice(labelPath.length), String(value));
      else if (!labels.delete(path.slice(labelPath.length))) return refuse('unable to remove a nonexistent key');
    }
    const changed = { ...node, taints, labels: Object.fromEntries(labels) };
    const { drained } = node;
    const isUncordoned = drained && drained.until === undefined && !isCordoned(changed);
    store.putNode(isUncordoned ? { ...changed, drained: { ...drained, until: cluster.clock.now() } } : changed);
  }
  cluster.notify();
  print(`${type}/${name} patched\n`);
  return 0;
}

const readName = (item: Json): Json | undefined => (isObject(item) ? item['name'] : undefined);

/** Maps are merged, and lists by the names of their items. */
function strategicMerge(before: Json | undefined, change: Json): Json {
  if (Array.isArray(before) && Array.isArray(change) && change.every((item) => readName(item) !== undefined)) {
    const items = new Map(before.map((item) => [readName(item), item]));
    for (const item of change) items.set(readName(item), strategicMerge(items.get(readName(item)), item));
    return [...items.values()];
  }
  if (!isObject(before) || !isObject(change)) return change;
  return {
    ...before,
    ...Object.fromEntries(Object.entries(change).map(([key, value]) => [key, strategicMerge(before[key], value)])),
  };
}
