import { resolveEndpoint } from '../../components/chosen.ts';
import { healthCheckHosts, type HealthCheck } from '../../plan/resources/health-check.ts';
import type { Site } from '../../cluster/site.ts';
import * as healthCheckKinds from '../../plan/steps/health-checks.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { etcdClientPki } from './etcd.ts';
import type { StepDraft } from './step.ts';
import { systemPodsReady } from './verify.ts';
import { verifyEndpointHosts } from './endpoint-hosts.ts';
import { healthCheck } from './restart.ts';
import { etcdNodes } from '../../spec/roles.ts';

/**
 * Plans the health checks that follow `steps`: nodes, system pods, etcd, the VIP and endpoint hosts (dedicated load balancers).
 * They run on a reachable master. The etcd check is skipped while any member is unreachable.
 * @param podOptions `onlyOnHosts` if nodes that joined without Barque may lose the API
 */
export function healthChecksAfter(
  {
    spec,
    nodes,
    masters,
    first: firstMaster,
    unreachable,
    endpointHosts,
  }: Pick<Site, 'spec' | 'nodes' | 'masters' | 'first' | 'unreachable' | 'endpointHosts'>,
  steps: readonly StepDraft[],
  podOptions: { readonly onlyOnHosts?: true } = {},
  members: number = etcdNodes({ nodes }).length,
): StepDraft[] {
  const { vip } = resolveEndpoint(spec.endpoint);
  const needs = steps.map(({ kind, node, target = node }) => stepId(kind, target));
  const checkStep = (kind: StepKind, check: HealthCheck, timeoutSeconds: number): StepDraft => ({
    phase: 'verify',
    kind,
    node: firstMaster,
    needs,
    risk: 'read-only',
    resources: [healthCheck(check, timeoutSeconds)],
  });
  return [
    checkStep(healthCheckKinds.nodesReady, { name: 'nodes-ready', nodes: healthCheckHosts(nodes) }, 240),
    checkStep(healthCheckKinds.systemPodsReady, { ...systemPodsReady({ spec, nodes, unreachable }), ...podOptions }, 240),
    ...(unreachable.some(({ etcd }) => etcd)
      ? []
      : [
          checkStep(
            healthCheckKinds.etcdHealth,
            { name: 'etcd-quorum', members, pki: etcdClientPki(spec, firstMaster.layout) },
            60,
          ),
        ]),
    ...(vip === undefined
      ? []
      : [checkStep(healthCheckKinds.singleVip, { name: 'single-vip', address: vip, hosts: masters.map((m) => m.name) }, 60)]),
    ...verifyEndpointHosts({ spec, masters, first: firstMaster, endpointHosts }, needs),
  ];
}
