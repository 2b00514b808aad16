// Finds what the operator has to change after a move: settings and Kubernetes objects that still name an old address.
import { z } from 'zod';
import type { SiteNode } from '../../cluster/site.ts';
import { contains, networkCidr, toNumber } from '../../model/cidr.ts';
import { tryParseJson } from '../../model/text/json.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { changesNodeAddress, type Targets } from './targets.ts';

export interface OldAddresses {
  /** An extended regular expression that matches at least the texts with an old address. */
  readonly pattern: string;
  readonly find: (text: string) => string[];
}

/**
 * The old addresses, and their networks if no node is left there: a load balancer's pool and an NFS server have moved too. An old
 * network is assumed to be as large as the new one, and at most a /16.
 */
export function findOldAddresses(
  { nodes }: { readonly nodes: readonly Pick<SiteNode, 'name' | 'prefix'>[] },
  { hosts, endpoint }: Targets,
): OldAddresses | undefined {
  const current = [endpoint.to, ...hosts.flatMap(({ to }) => [to.nodeAddress, to.address])];
  const prefixes = new Map(nodes.map(({ name, prefix }) => [name, Math.max(16, prefix)]));
  const ranges = [
    ...hosts.filter(changesNodeAddress).map(({ name, from }) => [from.nodeAddress, prefixes.get(name) ?? 32] as const),
    ...(Number.isNaN(toNumber(endpoint.from)) ? [] : [[endpoint.from, 32] as const]),
  ].flatMap(([address, prefix]) =>
    [networkCidr(`${address}/${prefix}`), `${address}/32`]
      .filter((range) => !current.some((one) => contains(range, one)))
      .slice(0, 1),
  );
  const distinct = [...new Set(ranges)];
  if (distinct.length === 0) return undefined;
  const starts = distinct.map((range) =>
    range
      .split('.')
      .slice(0, Number(range.split('/')[1]) >= 24 ? 3 : 2)
      .join('[.]'),
  );
  return {
    pattern: `(${[...new Set(starts)].join('|')})[.]`,
    find: (text) => [
      ...new Set(
        text
          .match(/(?<![\d.])\d+(?:\.\d+){3}(?!\.?\d)/g)
          ?.filter((address) => distinct.some((range) => contains(range, address))),
      ),
    ],
  };
}

/** The settings of the moved spec that name an old address, each as `PATH: ADDRESSES`. */
export const listOldSettings = (spec: ClusterSpec, { find }: OldAddresses): string[] =>
  Object.entries(spec).flatMap(([name, value]) => {
    const found = find(JSON.stringify(value ?? ''));
    return found.length > 0 ? [`${name}: ${found.join(', ')}`] : [];
  });

/** Not searched: Secrets, history, and what controllers derive from other objects. */
const ignoredTypes =
  /^(secrets|events|componentstatuses|controllerrevisions|replicasets|endpointslices|leases|customresourcedefinitions)(\.|$)|\.metrics\.k8s\.io$/;

/** Selects the types to search from the output of `kubectl api-resources -o name`. */
export const selectSearchedTypes = (output: string): string[] =>
  output.split('\n').filter((type) => /^[a-z][a-z\d.-]*$/.test(type) && !ignoredTypes.test(type));

const object = z.looseObject({
  kind: z.string().regex(/^\w{1,63}$/),
  metadata: z.object({
    name: z.string().regex(/^[\w.:@-]{1,253}$/),
    namespace: z
      .string()
      .regex(/^[\w-]{1,63}$/)
      .optional(),
    annotations: z.record(z.string(), z.string()).default({}),
    ownerReferences: z.array(z.unknown()).default([]),
  }),
  subsets: z.array(z.record(z.string(), z.array(z.looseObject({ targetRef: z.unknown().optional() })))).default([]),
});

/** Lists the objects that name an old address, as `KIND NAMESPACE/NAME: ADDRESSES`. @param output one object per line, as JSON */
export const listOldObjects = (output: string, { find }: OldAddresses): string[] =>
  output.split('\n').flatMap((line) => {
    const { data } = object.safeParse(tryParseJson(line));
    if (data === undefined) return [];
    const { kind, metadata, subsets, status, ...rest } = data;
    if (kind === 'Pod' && metadata.ownerReferences.length > 0) return [];
    const { 'kubectl.kubernetes.io/last-applied-configuration': _, ...annotations } = metadata.annotations;
    // the endpoints of pods follow their pods
    const manualEndpoints = subsets.flatMap((subset) => Object.values(subset).flat()).filter(({ targetRef }) => !targetRef);
    const found = find(JSON.stringify([annotations, manualEndpoints, rest, kind === 'Pod' ? undefined : status]));
    const name = metadata.namespace === undefined ? metadata.name : `${metadata.namespace}/${metadata.name}`;
    return found.length > 0 ? [`${kind} ${name}: ${found.slice(0, 5).join(', ')}`] : [];
  });
