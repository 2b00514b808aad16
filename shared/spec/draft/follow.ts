import { isObject, type JsonObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import type { ClusterSpec } from '../cluster-spec.ts';
import { asJson, draftOf } from './draft-of.ts';
import { type Draft, draft as draftSchema, type NodeDraft } from './draft.ts';

/** A draft with the changes from one spec to another. What was typed into the other fields stays. */
export function following(typed: Draft, before: ClusterSpec, after: ClusterSpec): Draft {
  const [from, to] = [draftOf(before), draftOf(after)];
  const rowIn = (nodes: readonly NodeDraft[], { name }: NodeDraft) => nodes.find((row) => row.name === name);
  const rows = typed.nodes.flatMap((row) => {
    const [was, is] = [rowIn(from.nodes, row), rowIn(to.nodes, row)];
    if (is === undefined) return was === undefined ? [asJson(row)] : [];
    return [changed(asJson(row), asJson(was && { ...was, key: row.key }), asJson({ ...is, key: row.key }))];
  });
  const keys = new Set(typed.nodes.map(({ key }) => key));
  const added = to.nodes
    .filter((row) => rowIn(from.nodes, row) === undefined && rowIn(typed.nodes, row) === undefined)
    .map((row) => ({ ...row, key: freeKey(keys) }));
  const frame = (of: Draft) => asJson({ ...of, nodes: [] });
  return draftSchema.parse({ ...changed(frame(typed), frame(from), frame(to)), nodes: [...rows, ...added] });
}

/** `typed` with the values of `to` wherever they differ from those of `from`. */
function changed(typed: JsonObject, from: JsonObject, to: JsonObject): JsonObject {
  const valueOf = (key: string): Json | undefined => {
    const [own, was, is] = [typed[key], from[key], to[key]];
    if (JSON.stringify(was) === JSON.stringify(is)) return own;
    return isObject(own) && isObject(was) && isObject(is) ? changed(own, was, is) : is;
  };
  return Object.fromEntries(
    Object.keys({ ...typed, ...to }).flatMap((key) => {
      const value = valueOf(key);
      return value === undefined ? [] : [[key, value] as const];
    }),
  );
}

/** Takes a key that no row has. */
export function freeKey(taken: Set<string>): string {
  let n = taken.size + 1;
  while (taken.has(`n${n}`)) n++;
  taken.add(`n${n}`);
  return `n${n}`;
}
