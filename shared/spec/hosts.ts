import { z } from 'zod';
import { access, type ClusterSpec, endpoint, nodeSpec, registry } from './cluster-spec.ts';
import { ProblemError } from '../problems/problem.ts';
import { isSizeLimitProblem, parseSpec, specYaml } from './parse.ts';
import { tryParseYaml } from '../model/text/yaml.ts';

/** The part of a spec that is needed to connect to its hosts and probe them. */
export interface SpecHosts extends Pick<ClusterSpec, 'access' | 'nodes' | 'storage'> {
  readonly endpoint: ClusterSpec['endpoint'] | undefined;
  readonly registry?: ClusterSpec['registry'];
}

const partialSpec = z.object({
  access,
  nodes: z.array(z.unknown()),
  endpoint: endpoint.optional().catch(undefined),
  registry: registry.optional().catch(undefined),
});

/**
 * Parses the hosts of a spec that may be incomplete: all valid nodes, provided that it has a login.
 * @throws {ProblemError} `spec.*`, if no host can be derived from it
 */
export function parseSpecHosts(text: string): SpecHosts {
  const parsed = parseSpec(text);
  if ('spec' in parsed) return parsed.spec;
  if (isSizeLimitProblem(parsed.problems[0])) throw new ProblemError(parsed.problems[0]);
  const partial = partialSpec.safeParse(tryParseYaml(specYaml(text)));
  const nodes = partial.success
    ? partial.data.nodes.flatMap((row) => {
        const node = nodeSpec.safeParse(row);
        return node.success ? [node.data] : [];
      })
    : [];
  if (partial.success && nodes.length > 0) {
    const { access, endpoint, registry } = partial.data;
    return { access, endpoint, registry, nodes, storage: {} };
  }
  const [first, ...more] = parsed.problems;
  throw new ProblemError(first, ...more);
}
