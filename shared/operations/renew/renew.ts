import * as renewalKinds from '../../plan/steps/renewal.ts';
import { type Leaf, type LeafCluster, type LeafGroup, listLeafCertificates } from '../../cluster/certificates/leaves.ts';
import type { Plan } from '../../plan/plan.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { step } from '../../plan/step-draft.ts';
import { rollingUpdate } from '../planner/rolling-update.ts';
import { inStages } from '../planner/sequence.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { controlPlaneLeaves, kubeletStep, masterChanges } from './resources.ts';
import { affectsApiServer, type RestartSite } from '../planner/restart.ts';
import { allAtOnceStep } from './all-at-once.ts';
import type { renewalStrategies } from '../../cluster/certificates/leaf-groups.ts';

/** What to renew. The certificates are issued before the run starts. */
export interface Renewal {
  readonly groups: readonly LeafGroup[];
  /** The nodes, by their names in the spec. */
  readonly nodes: readonly string[];
}

export type RenewalStrategy = (typeof renewalStrategies)[number];

/**
 * Selects the leaf certificates that a renewal replaces. A certificate shared by several nodes (the API servers' client
 * certificate for external etcd) is renewed only if all of them are selected, and the workspace's own only if all nodes are.
 */
export function renewedLeaves({ spec, nodes }: LeafCluster, renewal: Renewal): Leaf[] {
  const leaves = listLeafCertificates({ spec, nodes }).filter((leaf) => renewal.groups.includes(leaf.group));
  // `on` is where a certificate is installed; undefined if it is only in the workspace
  const hostsSharing = (leaf: Leaf) =>
    leaves.flatMap(({ names, on: location }) =>
      names.certificate === leaf.names.certificate && location ? [location.host] : [],
    );
  const selectsAllNodes = nodes.every((node) => renewal.nodes.includes(node.name));
  return leaves.filter((leaf) =>
    leaf.on === undefined ? selectsAllNodes : hostsSharing(leaf).every((host) => renewal.nodes.includes(host)),
  );
}

/**
 * Plans a renewal as a rolling update: one master at a time is taken out of service, receives its new certificates, restarts the
 * components that use them, passes its health checks, and returns to service. The kubelets follow. That is the strategy
 * `in-turns`; with `together`, all masters are updated at once (both are stored names). Pure: an interrupted renewal is resumed
 * by planning again and diffing against the hosts.
 * @param inOrder the masters and etcd hosts, in the order of their update
 */
export function planRenewal(
  site: RestartSite,
  renewal: Renewal,
  strategy: RenewalStrategy = 'in-turns',
  inOrder: readonly SiteNode[] = site.nodes,
): Plan {
  const { spec, nodes, first: firstMaster } = site;
  const leaves = renewedLeaves(site, renewal);
  const affectedMasters = inOrder.filter(
    (node) => renewal.nodes.includes(node.name) && controlPlaneLeaves(leaves, node).length > 0,
  );
  const controlPlane =
    strategy === 'together'
      ? affectedMasters.map((node) => allAtOnceStep(site, node, leaves))
      : rollingUpdate(
          site,
          affectedMasters,
          { phase: 'certificates', kind: renewalKinds.renew, returnStep: renewalKinds.returnMasterToService, needs: [] },
          (node) => ({
            // kubeconfigs alone do not affect the endpoint
            releasesVip: affectsApiServer(leaves, node),
            ...masterChanges(site, node, leaves),
          }),
        );
  const hasKubelet = (node: SiteNode) => leaves.some((leaf) => leaf.group === 'kubelet' && leaf.on?.host === node.name);
  const kubelets = nodes
    .filter((node) => hasKubelet(node) && !(strategy === 'together' && affectedMasters.includes(node)))
    .map((node) => kubeletStep(site, node, leaves));
  const steps = inStages(controlPlane, kubelets);
  const drafts = steps.length === 0 ? [] : [...steps, ...healthChecksAfter(site, steps)];
  return {
    cluster: spec.name,
    kubernetes: spec.kubernetes.version,
    steps: drafts.map((draft) => step(draft, draft.node === firstMaster ? 2 : 1)),
  };
}
