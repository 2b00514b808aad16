import * as renewalKinds from '../../plan/steps/renewal.ts';
import { type Leaf, type LeafCluster, type LeafGroup, leavesOf } from '../../cluster/certificates/leaves.ts';
import type { Plan } from '../../plan/plan.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { step, stepId } from '../../plan/step-draft.ts';
import { filesOf } from '../planner/leaf-files.ts';
import { rollingUpdate } from '../planner/rolling-update.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { apiServerResources, controlPlaneLeaves, kubeletStep, registryResources } from './resources.ts';
import { isServing, of, type RenewalSite, withEtcdRestart } from '../planner/restart.ts';
import { allAtOnceStep } from './all-at-once.ts';
import { renewalStrategies } from '../../cluster/certificates/leaf-groups.ts';

/** What to renew. The certificates are made before the renewal starts. */
export interface Renewal {
  readonly groups: readonly LeafGroup[];
  /** The nodes, by their names in the spec. */
  readonly nodes: readonly string[];
}

export type RenewalStrategy = (typeof renewalStrategies)[number];

/**
 * The leaf certificates that a renewal replaces. One that is on several nodes (the API servers' client certificate for an
 * external etcd) is renewed only with all of them, and the operator's own only with all nodes.
 */
export function renewedLeaves({ spec, nodes }: LeafCluster, renewal: Renewal): Leaf[] {
  const leaves = leavesOf({ spec, nodes }).filter((leaf) => renewal.groups.includes(leaf.group));
  const hostsOf = (leaf: Leaf) =>
    leaves.flatMap(({ names, on }) => (names.certificate === leaf.names.certificate && on ? [on.host] : []));
  const allNodes = nodes.every((node) => renewal.nodes.includes(node.name));
  return leaves.filter((leaf) =>
    leaf.on === undefined ? allNodes : hostsOf(leaf).every((host) => renewal.nodes.includes(host)),
  );
}

/**
 * The plan of a renewal. It uses the same kinds of steps and resources as a deployment: one master after the other is taken out
 * of service, gets its new certificates, restarts the programs that use them, is tested, and returns to service. Then the
 * kubelets follow. With `together` all masters are changed at once. Pure: an interrupted renewal continues by making the same
 * plan again and comparing it with the hosts.
 */
export function planRenewal(site: RenewalSite, renewal: Renewal, manner: RenewalStrategy = 'in-turns'): Plan {
  const { spec, nodes, masters, first } = site;
  const leaves = renewedLeaves(site, renewal);
  const turn = masters.filter((node) => renewal.nodes.includes(node.name) && controlPlaneLeaves(leaves, node).length > 0);
  const controlPlane =
    manner === 'together'
      ? turn.map((node) => allAtOnceStep(site, node, leaves))
      : rollingUpdate(
          site,
          turn,
          { phase: 'certificates', kind: renewalKinds.renew, back: renewalKinds.takePart, needs: [] },
          (node) => ({
            // kubeconfigs alone do not affect the endpoint
            releasesVip: isServing(leaves, node),
            ...withEtcdRestart(site, node, of(leaves, node, 'etcd').flatMap(filesOf), [
              ...apiServerResources(site, node, leaves),
              ...registryResources(site, node, leaves),
            ]),
          }),
        );
  const last = turn.at(-1);
  const after =
    manner === 'together'
      ? controlPlane.map(({ node }) => stepId(renewalKinds.renew, node))
      : last
        ? [stepId(renewalKinds.takePart, last)]
        : [];
  const hasKubelet = (node: SiteNode) => leaves.some((leaf) => leaf.group === 'kubelet' && leaf.on?.host === node.name);
  const kubelets = nodes
    .filter((node) => hasKubelet(node) && !(manner === 'together' && turn.includes(node)))
    .map((node) => kubeletStep(site, node, leaves, after));
  const steps = [...controlPlane, ...kubelets];
  const drafts = steps.length === 0 ? [] : [...steps, ...healthChecksAfter(site, steps)];
  return {
    cluster: spec.name,
    kubernetes: spec.kubernetes.version,
    steps: drafts.map((draft) => step(draft, draft.node === first ? 2 : 1)),
  };
}
