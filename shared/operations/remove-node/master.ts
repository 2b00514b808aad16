import { isServing } from '../../cluster/state.ts';
import { endpointOf } from '../../components/chosen.ts';
import { chronyd } from '../../components/preparation/time/definition.ts';
import type { StepId } from '../../plan/plan.ts';
import { etcdClientPkiOf } from '../planner/etcd.ts';
import { api, healthCheck } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import * as leaving from '../../plan/steps/leaving.ts';
import { stepId } from '../../plan/step-draft.ts';
import { memberName } from '../../templates/etcd.ts';
import type { FoundCluster } from '../operation.ts';
import type { LeaveRequest } from './request.ts';
import { layout } from '../../model/layout.ts';

/** Refuses a removal after which too few masters would remain for a majority. */
export function lostQuorum({ record, observed }: FoundCluster, { nodes }: LeaveRequest): Problem[] {
  const memberOf = (name: string) => observed.hosts.find(({ host }) => host === name)?.etcd;
  const listed = observed.hosts.find(({ etcd }) => isServing(etcd) && etcd?.members)?.etcd?.members;
  // a restore leaves lost masters out of etcd, and one that is still to join has no vote
  const masters = record.nodes.filter(
    ({ master, joined, name, nodeAddress }) =>
      master &&
      (listed?.some(({ peerAddresses, learner }) => !learner && peerAddresses.includes(nodeAddress)) ??
        (joined || memberOf(name) !== undefined)),
  );
  const staying = masters.filter(({ name }) => !nodes.includes(name));
  const left = staying.filter(({ name }) => isServing(memberOf(name))).length;
  return left > staying.length / 2 ? [] : [problem('leave.quorum', { masters: masters.length, left })];
}

/** Another master gives the nodes their time then, and has to have the program for it. */
export const withoutTime = ({ spec: { time }, first }: Site): Problem[] =>
  time.source === 'first-master' && !first.facts.present.includes(chronyd)
    ? [problem('check.time-program', { program: chronyd, source: time.source }, { host: first.name })]
    : [];

/** An external load balancer still sends requests to a master that has left. */
export function stillBalanced({ spec }: FoundCluster, { name, nodeAddress }: NamedNode): Problem[] {
  const { balancer } = endpointOf(spec.endpoint);
  return balancer === undefined ? [] : [problem('leave.balanced', { balancer, address: nodeAddress }, { host: name })];
}

/**
 * Before a master's host is cleaned: others have the endpoint's address and the lead of etcd, and its member has no vote any more.
 * @param host undefined where it is gone
 */
export function masterSteps(
  cluster: FoundCluster,
  site: Site,
  of: NamedNode,
  host: SiteNode | undefined,
  needs: readonly StepId[],
): StepDraft[] {
  const pki = etcdClientPkiOf(site.spec, layout);
  const step = { phase: 'leave', of } as const;
  const { aside } = endpointOf(site.spec.endpoint);
  // after an interrupted run, a cleaned master has no leadership to give away
  const leads = cluster.observed.hosts.some(({ host: name, etcd }) => name === of.name && etcd !== undefined);
  const asides: StepDraft[] =
    host === undefined || !leads
      ? []
      : [
          {
            ...{ ...step, kind: leaving.releaseVip, node: host, needs },
            resources: [
              healthCheck({ name: 'api-servers-ready', servers: site.masters.map((one) => api(site, one)) }, 120),
              ...(aside ? [healthCheck(aside.proof, 60)] : []),
              healthCheck({ name: 'follows', pki }, 60),
            ],
          },
        ];
  return [
    ...asides,
    {
      ...{ ...step, kind: leaving.leaveEtcd, node: site.first, risk: 'irreversible' as const },
      needs: asides.length > 0 ? [stepId(leaving.releaseVip, of)] : needs,
      resources: [{ kind: 'etcd-member', member: memberName(of), wanted: 'absent', pki, timeoutSeconds: 120 }],
    },
  ];
}
