import { clusterSpec, type ClusterSpec } from '../cluster-spec.ts';
import type { Json } from '../../model/scalars.ts';
import { isObject, type JsonObject } from '../../model/merge.ts';
import { formatSpecPath } from '../shape.ts';
import { endpointHostsKey } from '../endpoint-hosts.ts';
import { endpointHostTypes, placeholderEndpoint } from '../../components/chosen.ts';

/** A partly valid document: a spec in which placeholders replace the invalid parts. */
export interface ValidPart {
  readonly spec: ClusterSpec;
  /** The paths of the placeholders; findings about them are meaningless. */
  readonly placeholderPaths: ReadonlySet<string>;
}

type Path = readonly PropertyKey[];

/**
 * Removes what the schema rejected, so that the rest can still be checked: duplicates and overlaps are reported even while the
 * wizard's node table is incomplete.
 * @param issues the schema's errors: the path of an invalid value, or of an object with the unknown `keys`
 */
export function extractValidPart(
  document: JsonObject,
  issues: readonly { readonly path: Path; readonly keys?: readonly string[] }[],
): ValidPart | undefined {
  const invalidPaths = issues
    .flatMap(({ path, keys }) => (keys ? keys.map((key) => [...path, key]) : [path]))
    .map(truncateToField);
  const rest = invalidPaths.reduce<Json>(removePath, document);
  if (!isObject(rest) || !Array.isArray(rest['nodes'])) return undefined;
  const parsed = clusterSpec.safeParse(fillPlaceholders(rest, rest['nodes']));
  return parsed.success ? { spec: parsed.data, placeholderPaths: new Set(invalidPaths.map(formatSpecPath)) } : undefined;
}

/** The spec of a document, with placeholders for invalid parts; undefined if that is impossible. */
export function validSpec(document: JsonObject): ClusterSpec | undefined {
  const parsed = clusterSpec.safeParse(document);
  return parsed.success ? parsed.data : extractValidPart(document, parsed.error.issues)?.spec;
}

/** Truncates a path to its field, so that the whole field is removed. */
const truncateToField = (path: Path): Path =>
  path.slice(0, path[0] === 'nodes' ? 3 : ['access', 'time', 'registry', endpointHostsKey].includes(String(path[0])) ? 1 : 2);

function removePath(value: Json, [key, ...rest]: Path): Json {
  if (key === undefined) return value;
  if (Array.isArray(value)) return value.map((item, i) => (i === key ? (rest.length === 0 ? {} : removePath(item, rest)) : item));
  if (!isObject(value) || !Object.hasOwn(value, key)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([k, child]) => {
      if (k !== key) return [[k, child]];
      return rest.length === 0 ? [] : [[k, removePath(child, rest)]];
    }),
  );
}

/** Placeholders for required values: names, and addresses from a network that is never used (240.0.0.0/4). */
const fillPlaceholders = (rest: JsonObject, nodes: readonly Json[]): JsonObject => {
  const endpoint = isObject(rest['endpoint']) ? rest['endpoint'] : {};
  return {
    ...rest,
    apiVersion: 'barque/v1',
    kind: 'Cluster',
    kubernetes: { version: '1.99.0', ...(isObject(rest['kubernetes']) ? rest['kubernetes'] : {}) },
    access: rest['access'] ?? { auth: { kind: 'agent' } },
    endpoint:
      'address' in endpoint && 'kind' in endpoint
        ? endpoint
        : {
            ...(endpointHostsKey in rest
              ? { kind: endpointHostTypes[0].kind, address: '240.255.255.1' }
              : { kind: placeholderEndpoint, address: 'unknown.invalid' }),
            ...('port' in endpoint ? { port: endpoint['port'] ?? null } : {}),
          },
    nodes: nodes.map((node, i) => ({
      name: `unnamed-${i}`,
      address: `240.${Math.floor(i / 65_536)}.${Math.floor(i / 256) % 256}.${i % 256}`,
      roles: ['worker'],
      ...(isObject(node) ? node : {}),
    })),
  };
};
