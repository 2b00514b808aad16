import { z } from 'zod';
import { labelArguments, type LabelsResource, taintArguments, taintName } from '../../../shared/plan/resources/labels.ts';
import { jsonIn } from '../../../shared/model/text/json.ts';
import { type HostLayout, kubectl } from '../../../shared/model/host-layout.ts';
import { run } from '../node/verbs.ts';
import type { Difference } from './context.ts';
import { differs, type DiffInput, type QuickKind } from './kind.ts';
import { queryKey, type ResourceQuery } from './seen.ts';

const question = ({ node }: LabelsResource, layout: HostLayout): ResourceQuery => ({
  seconds: 20,
  argv: kubectl(layout, 'get', 'node', node, '-o', 'json'),
});

const kubeNode = z.object({
  metadata: z.object({ labels: z.record(z.string(), z.string()).default({}) }),
  spec: z
    .object({ taints: z.array(z.object({ key: z.string(), value: z.string().default(''), effect: z.string() })).default([]) })
    .prefault({}),
});

/** The labels and taints that a node has now; undefined if the API did not answer. */
function found(resource: LabelsResource, { layout, seen }: DiffInput) {
  const ran = seen.runs.get(queryKey(question(resource, layout).argv));
  const node = ran?.status === 0 ? kubeNode.safeParse(jsonIn(ran.output)).data : undefined;
  if (node === undefined) return undefined;
  const taints = new Map(node.spec.taints.map((taint) => [taintName(taint), taint.value]));
  return { labels: new Map(Object.entries(node.metadata.labels)), taints };
}

const missing = 'missing';

function differencesOf(resource: LabelsResource, known: DiffInput): Difference[] {
  const now = found(resource, known);
  if (now === undefined) return [{ aspect: 'node', found: 'no answer', wanted: 'an answer' }];
  const { labels, taints, unwanted } = resource;
  return [
    ...Object.entries(labels).flatMap(([key, value]) => differs(key, now.labels.get(key) ?? missing, value)),
    ...unwanted.labels.flatMap((key) => differs(key, now.labels.get(key) ?? missing, missing)),
    ...taints.flatMap((taint) => differs(taintName(taint), now.taints.get(taintName(taint)) ?? missing, taint.value)),
    ...unwanted.taints.flatMap((taint) => differs(taintName(taint), now.taints.get(taintName(taint)) ?? missing, missing)),
  ];
}

export const labels: QuickKind<LabelsResource> = {
  wants: (resource, layout) => ({ runs: [question(resource, layout)] }),
  differences: differencesOf,
  changes: (resource, known) => {
    const there = found(resource, known)?.taints;
    // kubectl refuses to remove a taint that is not there
    const taints = resource.unwanted.taints.filter((taint) => there?.has(taintName(taint)) === true);
    const present = { ...resource, unwanted: { ...resource.unwanted, taints } };
    return [labelArguments(present), taintArguments(present)].flatMap((args) =>
      args ? [run(20, kubectl(known.layout, ...args))] : [],
    );
  },
};
