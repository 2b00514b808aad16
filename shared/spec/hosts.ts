import { load } from 'js-yaml';
import { z } from 'zod';
import { access, type ClusterSpec, endpoint, nodeSpec, registry } from './cluster-spec.ts';
import { ProblemError } from '../problems/problem.ts';
import { isPastLimit, parseSpec, specYaml } from './parse.ts';

/** The part of a spec that is needed to connect to its hosts and probe them. */
export interface SpecHosts extends Pick<ClusterSpec, 'access' | 'nodes' | 'storage'> {
  readonly endpoint: ClusterSpec['endpoint'] | undefined;
  readonly registry?: ClusterSpec['registry'];
}

const rows = z.object({
  access,
  nodes: z.array(z.unknown()),
  endpoint: endpoint.optional().catch(undefined),
  registry: registry.optional().catch(undefined),
});

/**
 * The hosts of a spec that may be incomplete: all valid nodes, as long as it says how to log in.
 * @throws {ProblemError} `spec.*`, if no host can be derived from it
 */
export function hostsOf(text: string): SpecHosts {
  const parsed = parseSpec(text);
  if ('spec' in parsed) return parsed.spec;
  if (isPastLimit(parsed.problems[0])) throw new ProblemError(parsed.problems[0]);
  const read = rows.safeParse(documentIn(specYaml(text)));
  const nodes = read.success
    ? read.data.nodes.flatMap((row) => {
        const node = nodeSpec.safeParse(row);
        return node.success ? [node.data] : [];
      })
    : [];
  if (read.success && nodes.length > 0) {
    const { access, endpoint, registry } = read.data;
    return { access, endpoint, registry, nodes, storage: {} };
  }
  const [first, ...more] = parsed.problems;
  throw new ProblemError(first, ...more);
}

function documentIn(text: string): unknown {
  try {
    return load(text, { maxAliases: 0, maxDepth: 50 });
  } catch {
    return undefined;
  }
}
