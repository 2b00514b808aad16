import { resolveEndpoint, resolveNetwork, resolveRegistry } from '../../components/chosen.ts';
import { listCertificateLocations } from '../../cluster/certificates/inventory.ts';
import { expectedValidityDays } from '../../cluster/certificates/validity.ts';
import { endpoint, stepIds, network } from './components.ts';
import * as healthChecks from '../../plan/steps/health-checks.ts';
import * as core from '../../plan/steps/core.ts';
import { repositories } from '../../catalog/repositories.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { type CertificateLocation, type HealthCheck, healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Site } from '../../cluster/site.ts';
import { etcdClientPki } from './etcd.ts';
import { archOf, requireImage } from '../../bundle/resources.ts';
import { componentContext } from './component-context.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';
import { reconcileEndpointHosts, verifyEndpointHosts } from './endpoint-hosts.ts';
import { barqueFiles } from '../../model/layout.ts';
import { healthCheck } from './restart.ts';
import { etcdNodes } from '../../spec/roles.ts';

/**
 * The workloads that Barque installs in kube-system. The user's own may be broken for reasons that no run can fix. Undefined with
 * a user-provided CNI, whose workload names are unknown.
 */
export function systemWorkloads({ network: { plugin } }: Site['spec']): string[] | undefined {
  const { namespaces, daemonSet, apiWatchers: cniWorkloads } = resolveNetwork(plugin);
  return namespaces.length === 0 && cniWorkloads === undefined
    ? undefined
    : [
        'kube-proxy',
        'coredns',
        ...(cniWorkloads ? new Set([...(daemonSet === undefined ? [] : [daemonSet]), ...cniWorkloads]) : []),
      ];
}

/** Every system pod is Ready, except those on nodes that are offline. */
export const systemPodsReady = ({
  spec,
  nodes,
  unreachable,
}: Pick<Site, 'spec' | 'nodes' | 'unreachable'>): Extract<HealthCheck, { name: 'system-pods-ready' }> => ({
  name: 'system-pods-ready',
  namespaces: ['kube-system', ...resolveNetwork(spec.network.plugin).namespaces],
  only: systemWorkloads(spec),
  hosts: healthCheckHosts(nodes),
  ...(unreachable.length > 0 && { unreachableNodes: unreachable.map(({ hostname }) => hostname) }),
});

/** The certificate files on the nodes, with their expected validity. */
const certificateLocations = (site: Site): CertificateLocation[] =>
  listCertificateLocations(site).map(({ host, path, as: format, ...purpose }) => {
    const days = expectedValidityDays(purpose, site.spec.certificates);
    return { host, path, as: format, ...(days !== undefined && { days }) };
  });

/**
 * Checks that the load balancer (Barque's dedicated endpoint hosts, or an external one) passes TLS through, routes to ready API
 * servers, and can route a master to itself (hairpin), which many cannot. Each master sends enough requests to hit every backend.
 * Skipped in an apply that adds no master, and while a master is unreachable: a balancer without health checks would then fail.
 */
function balancerChecks({ spec, masters, unreachable, scope }: Site, needs: readonly string[]): StepDraft[] {
  const { virtualService, balancer = virtualService?.address } = resolveEndpoint(spec.endpoint);
  const hasNewMaster = scope.kind === 'create' || masters.some(({ name }) => scope.joining.has(name));
  if (balancer === undefined || !hasNewMaster || unreachable.some(({ master }) => master)) return [];
  const servers = new Array<string>(3 * masters.length).fill(`https://${balancer}:${spec.endpoint.port}`);
  const resources = [healthCheck({ name: 'api-servers-ready', servers }, 90)];
  return masters.map((node) => ({
    phase: 'verify',
    kind: healthChecks.balancerServes,
    node,
    needs,
    risk: 'read-only',
    resources,
  }));
}

/** Phase 14: the health checks of the cluster, run on the first master. */
export function verify(site: Site): StepDraft[] {
  const { spec, nodes, masters, first: firstMaster } = site;
  const { vip } = resolveEndpoint(spec.endpoint);
  const { vxlanPort, hook } = resolveNetwork(spec.network.plugin);
  const joined = nodes.map((node) => stepId(core.kubelet, node));
  const checkStep = (kind: StepKind, check: HealthCheck, needs: readonly string[], timeoutSeconds = 240): StepDraft => ({
    phase: 'verify',
    kind,
    node: firstMaster,
    needs,
    risk: 'read-only',
    resources: [healthCheck(check, timeoutSeconds)],
  });
  // only in a new cluster: nodes that join later restart nothing elsewhere
  const spreadsDns = site.scope.kind === 'create' && nodes.length > 1;
  const restartsCni = site.scope.kind === 'create' || site.scope.joining.size > 0 ? hook : undefined;
  const nodesReady: HealthCheck = { name: 'nodes-ready', nodes: healthCheckHosts(nodes), ...(restartsCni && { restartsCni }) };
  const ready = [stepId(healthChecks.nodesReady, firstMaster)];
  return [
    {
      ...checkStep(healthChecks.nodesReady, nodesReady, [
        ...joined,
        ...stepIds(endpoint(site).filter(({ node }) => node !== firstMaster)),
        ...stepIds(reconcileEndpointHosts(site)),
        ...stepIds(network(site)),
      ]),
      ...(restartsCni && { risk: 'reversible' }),
    },
    checkStep(healthChecks.systemPodsReady, systemPodsReady(site), ready),
    checkStep(
      healthChecks.etcdHealth,
      { name: 'etcd-quorum', members: etcdNodes(site).length, pki: etcdClientPki(spec, firstMaster.layout) },
      ready,
      60,
    ),
    ...(vip === undefined
      ? []
      : [checkStep(healthChecks.singleVip, { name: 'single-vip', address: vip, hosts: masters.map((m) => m.name) }, ready, 60)]),
    ...verifyEndpointHosts(site, ready),
    ...balancerChecks(site, ready),
    // in clusters from an earlier Barque version, some certificates are valid for a year regardless of the spec; `certs list`
    // shows them
    ...(site.scope.kind === 'create'
      ? [checkStep(healthChecks.certificateValidity, { name: 'certificate-validity', places: certificateLocations(site) }, ready)]
      : []),
    ...resolveRegistry(spec.registry).healthChecks(componentContext(site)),
    {
      phase: 'verify',
      kind: healthChecks.podNetwork,
      node: firstMaster,
      needs: [stepId(healthChecks.systemPodsReady, firstMaster)],
      resources: [
        // reschedules a CoreDNS pod if all are on one node
        ...(spreadsDns ? [healthCheck({ name: 'dns-spread' }, 60)] : []),
        healthCheck(
          {
            name: 'pod-network',
            nodes: nodes.map((n) => n.hostname),
            image: requireImage(site.bundle, archOf(site.first), repositories.busybox).name,
            dnsDomain: spec.network.dnsDomain,
            ...(vxlanPort !== undefined && nodes.length > 1 && { vxlanPort }),
            ...(spec.network.dualStack === true && { dualStack: true }),
          },
          120,
        ),
        // waits until no CoreDNS pod is starting or terminating
        ...(spreadsDns ? [healthCheck({ name: 'dns-settled' }, 120)] : []),
        // records that the pod network test passed; it starts pods, so it is not repeated until the node list changes
        { kind: 'file', path: `${barqueFiles.state}/proven`, mode: 0o600, content: nodes.map((n) => `${n.hostname}\n`).join('') },
      ],
    },
  ];
}
