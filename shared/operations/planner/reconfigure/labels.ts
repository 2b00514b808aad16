import { type LabelsResource, taintName } from '../../../plan/resources/labels.ts';
import type { NodeSpec } from '../../../spec/cluster-spec.ts';
import type { Site } from '../../../cluster/site.ts';
import type { NamedNode } from '../../../spec/resolve.ts';
import type { StepId } from '../../../plan/plan.ts';
import * as core from '../../../plan/steps/core.ts';
import * as kinds from '../../../plan/steps/settings.ts';
import { stepId } from '../../../plan/step-draft.ts';
import { isSetByKubelet } from '../../../templates/kubeadm.ts';
import type { StepDraft } from '../step.ts';

/**
 * Sets the spec's labels and taints, and removes those of previous specs. Labels and taints set by others are preserved. The
 * steps run kubectl on a responsive master (`site.first`), so they work for offline nodes too.
 */
export function changeLabels(site: Site, nodes: readonly NamedNode[], needs: readonly StepId[]): StepDraft[] {
  return nodes.flatMap((node): StepDraft[] => {
    const previous = site.previousSpecs.flatMap((spec) => spec.nodes.filter(({ name }) => name === node.name));
    const resource = buildLabelsResource(node, previous);
    if (previous.every((nodeSpec) => hasSameLabelsAndTaints(nodeSpec, node))) return [];
    const phase = node.master ? 'control-plane' : 'workers';
    return [{ phase, kind: kinds.changeLabels, node: site.first, target: node, needs, resources: [resource] }];
  });
}

/** The label that shows the role `etcd` in `kubectl get nodes`. A kubelet may not set it. */
export const etcdRoleLabel = ({ roles }: Pick<NodeSpec, 'roles'>): Record<string, string> =>
  roles.includes('etcd') ? { 'node-role.kubernetes.io/etcd': '' } : {};

/** Sets the topology, instance type and role labels of new nodes through the API. They are never passed as kubelet flags. */
export const topologyLabels = ({ nodes, first: firstMaster }: Site): StepDraft[] =>
  nodes.flatMap((node): StepDraft[] => {
    const labels = {
      ...Object.fromEntries(Object.entries(node.labels).filter(([label]) => isSetByKubelet(label))),
      ...etcdRoleLabel(node),
    };
    if (Object.keys(labels).length === 0) return [];
    const noTaintsOrRemovals = { taints: [], unwanted: { labels: [], taints: [] } };
    return [
      {
        phase: node.master ? 'control-plane' : 'workers',
        kind: kinds.changeLabels,
        node: firstMaster,
        target: node,
        needs: [stepId(node === firstMaster ? core.init : core.join, node)],
        resources: [{ kind: 'labels', node: node.hostname, labels, ...noTaintsOrRemovals }],
      },
    ];
  });

type Labelled = Pick<NodeSpec, 'labels' | 'taints'>;

function buildLabelsResource({ hostname, labels, taints }: NamedNode, previous: readonly Labelled[]): LabelsResource {
  const wanted = new Set(taints.map(taintName));
  const unwanted = new Map(previous.flatMap((nodeSpec) => nodeSpec.taints.map((taint) => [taintName(taint), taint] as const)));
  const keys = new Set(previous.flatMap((nodeSpec) => Object.keys(nodeSpec.labels)));
  return {
    kind: 'labels',
    node: hostname,
    labels,
    taints,
    unwanted: {
      labels: [...keys].filter((key) => !Object.hasOwn(labels, key)),
      taints: [...unwanted].flatMap(([name, taint]) => (wanted.has(name) ? [] : [taint])),
    },
  };
}

const hasSameLabelsAndTaints = (a: Labelled, b: Labelled): boolean => serialize(a) === serialize(b);
const serialize = ({ labels, taints }: Labelled): string =>
  JSON.stringify([Object.entries(labels).sort(), taints.map(({ key, value, effect }) => [key, value, effect]).sort()]);
