import { z } from 'zod';
import { labelArguments, type LabelsResource, taintArguments, taintName } from '../../../shared/plan/resources/labels.ts';
import { tryParseJson } from '../../../shared/model/text/json.ts';
import { type HostLayout, kubectl } from '../../../shared/model/host-layout.ts';
import { run } from '../node/verbs.ts';
import type { Difference } from './context.ts';
import { differs, type DiffInput, type BatchedHandler } from './kind.ts';
import { queryKey, type ResourceQuery } from './probes.ts';

const nodeQuery = ({ node }: LabelsResource, layout: HostLayout): ResourceQuery => ({
  seconds: 20,
  argv: kubectl(layout, 'get', 'node', node, '-o', 'json'),
});

const kubeNode = z.object({
  metadata: z.object({ labels: z.record(z.string(), z.string()).default({}) }),
  spec: z
    .object({ taints: z.array(z.object({ key: z.string(), value: z.string().default(''), effect: z.string() })).default([]) })
    .prefault({}),
});

/** Parses a node's current labels and taints; undefined if the API did not respond. */
function parseLabelsAndTaints(resource: LabelsResource, { layout, observed }: DiffInput) {
  const result = observed.runs.get(queryKey(nodeQuery(resource, layout).argv));
  const node = result?.status === 0 ? kubeNode.safeParse(tryParseJson(result.output)).data : undefined;
  if (node === undefined) return undefined;
  const taints = new Map(node.spec.taints.map((taint) => [taintName(taint), taint.value]));
  return { labels: new Map(Object.entries(node.metadata.labels)), taints };
}

const missing = 'missing';

function diffLabels(resource: LabelsResource, current: DiffInput): Difference[] {
  const actual = parseLabelsAndTaints(resource, current);
  if (actual === undefined) return [{ aspect: 'node', found: 'no answer', wanted: 'an answer' }];
  const { labels, taints, unwanted } = resource;
  return [
    ...Object.entries(labels).flatMap(([key, value]) => differs(key, actual.labels.get(key) ?? missing, value)),
    ...unwanted.labels.flatMap((key) => differs(key, actual.labels.get(key) ?? missing, missing)),
    ...taints.flatMap((taint) => differs(taintName(taint), actual.taints.get(taintName(taint)) ?? missing, taint.value)),
    ...unwanted.taints.flatMap((taint) => differs(taintName(taint), actual.taints.get(taintName(taint)) ?? missing, missing)),
  ];
}

/** Sets and removes a Node's labels and taints. `probes` lists the read-only commands (`runs`) that observe them. */
export const labels: BatchedHandler<LabelsResource> = {
  probes: (resource, layout) => ({ runs: [nodeQuery(resource, layout)] }),
  differences: diffLabels,
  changes: (resource, current) => {
    const existingTaints = parseLabelsAndTaints(resource, current)?.taints;
    // kubectl refuses to remove a taint that is not there
    const taints = resource.unwanted.taints.filter((taint) => existingTaints?.has(taintName(taint)) === true);
    const present = { ...resource, unwanted: { ...resource.unwanted, taints } };
    return [labelArguments(present), taintArguments(present)].flatMap((args) =>
      args ? [run(20, kubectl(current.layout, ...args))] : [],
    );
  },
};
