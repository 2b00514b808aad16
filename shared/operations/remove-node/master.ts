import { answeringMasters, isServing } from '../../cluster/state.ts';
import { resolveEndpoint } from '../../components/chosen.ts';
import { chronyd } from '../../components/preparation/time/definition.ts';
import type { StepId } from '../../plan/plan.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { apiServerUrl, healthCheck } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import { type Site, type SiteNode, firstMember } from '../../cluster/site.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import * as lifecycle from '../../plan/steps/node-lifecycle.ts';
import { stepId } from '../../plan/step-draft.ts';
import { memberName } from '../../templates/etcd.ts';
import type { ObservedCluster } from '../operation.ts';
import type { RemoveNodeRequest } from './request.ts';
import { layout } from '../../model/layout.ts';
import { removalPhase } from '../../plan/phases.ts';
import { hasEtcdRole } from '../../spec/roles.ts';

// The problem codes begin with `leave`, the stored name of the operation that removes nodes.

/** Refuses a removal that would leave the observed cluster with too few working etcd members for a quorum. */
export function checkQuorumAfterRemoval({ record, observed }: ObservedCluster, { nodes }: RemoveNodeRequest): Problem[] {
  const findEtcdView = (name: string) => observed.hosts.find(({ host }) => host === name)?.etcd;
  const members = observed.hosts.find(({ etcd }) => isServing(etcd) && etcd?.members)?.etcd?.members;
  // a restore leaves lost masters out of etcd, and a master that has not joined yet does not vote
  const masters = record.nodes.filter(
    ({ etcd, joined, name, hostname, nodeAddress }) =>
      etcd &&
      (members?.some((one) => !one.learner && (one.name === hostname || one.peerAddresses.includes(nodeAddress))) ??
        (joined || findEtcdView(name) !== undefined)),
  );
  const remaining = masters.filter(({ name }) => !nodes.includes(name));
  const healthy = remaining.filter(({ name }) => isServing(findEtcdView(name))).length;
  // `left` is the number of healthy members that would remain
  return healthy > remaining.length / 2 ? [] : [problem('leave.quorum', { masters: masters.length, left: healthy })];
}

/** etcd's quorum protects neither the last master without a member, nor the members that masters without one connect to. */
export function checkRolesRemain({ record, observed }: ObservedCluster, { nodes }: RemoveNodeRequest): Problem[] {
  const { nodes: all, spec } = record;
  const remains = ({ name }: { readonly name: string }): boolean => !nodes.includes(name);
  if (!hasEtcdRole(spec)) return [];
  const masters = all.filter((node) => node.master && remains(node));
  if (masters.length === 0) return [problem('leave.last-of-role', { role: 'master' })];
  if (!masters.some(({ name }) => answeringMasters(observed).includes(name)))
    return masters.map(({ name: host }) => problem('node.unavailable', {}, { host }));
  const needsHosts = masters.some(({ etcd }) => !etcd);
  return needsHosts && !hasEtcdRole({ nodes: spec.nodes.filter(remains) })
    ? [problem('leave.last-of-role', { role: 'etcd' })]
    : [];
}

/** Checks that the master that takes over as the nodes' NTP server has chronyd. */
export const checkNextTimeSource = ({ spec: { time }, first: firstMaster }: Site): Problem[] =>
  time.source === 'first-master' && !firstMaster.facts.present.includes(chronyd)
    ? [problem('check.time-program', { program: chronyd, source: time.source }, { host: firstMaster.name })]
    : [];

/** Warns that an external load balancer still sends requests to the removed master. */
export function loadBalancerWarnings({ spec }: ObservedCluster, { name, nodeAddress }: NamedNode): Problem[] {
  const { balancer } = resolveEndpoint(spec.endpoint);
  return balancer === undefined ? [] : [problem('leave.balanced', { balancer, address: nodeAddress }, { host: name })];
}

/**
 * Plans the steps before a master or an etcd host is cleaned: it releases the VIP and the etcd leadership, and its member is removed.
 * @param host undefined if the host is permanently lost
 */
export function removeMasterSteps(
  cluster: ObservedCluster,
  site: Site,
  target: NamedNode,
  host: SiteNode | undefined,
  needs: readonly StepId[],
): StepDraft[] {
  const pki = etcdClientPki(site.spec, layout);
  const step = { phase: removalPhase, target } as const;
  const { vipRelease } = resolveEndpoint(site.spec.endpoint);
  // an interrupted run may have cleaned the host already; it then has no etcd member that could be the leader
  const view = cluster.observed.hosts.find(({ host: name }) => name === target.name);
  const isRunning = target.etcd ? view?.etcd !== undefined : view?.api?.kind === 'answers';
  const serving = site.nodes.filter(({ name }) => cluster.observed.hosts.some((one) => one.host === name && isServing(one.etcd)));
  const releaseSteps: StepDraft[] =
    host === undefined || !isRunning
      ? []
      : [
          {
            ...step,
            kind: lifecycle.releaseVip,
            node: host,
            needs,
            resources: [
              ...(target.master
                ? [healthCheck({ name: 'api-servers-ready', servers: site.masters.map((one) => apiServerUrl(site, one)) }, 120)]
                : []),
              ...(target.master && vipRelease ? [healthCheck(vipRelease.healthCheck, 60)] : []),
              // transfers the etcd leadership if this member has it
              ...(target.etcd ? [healthCheck({ name: 'etcd-follower', pki }, 60)] : []),
            ],
          },
        ];
  if (!target.etcd) return releaseSteps;
  return [
    ...releaseSteps,
    {
      ...step,
      kind: lifecycle.removeEtcdMember,
      node: firstMember({ first: site.first, nodes: serving }),
      risk: 'irreversible' as const,
      needs: releaseSteps.length > 0 ? [stepId(lifecycle.releaseVip, target)] : needs,
      resources: [{ kind: 'etcd-member', member: memberName(target), wanted: 'absent', pki, timeoutSeconds: 120 }],
    },
  ];
}
