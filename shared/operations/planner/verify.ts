import { endpointOf, networkOf, registryOf } from '../../components/chosen.ts';
import { placesOf } from '../../cluster/certificates/inventory.ts';
import { daysFor } from '../../cluster/certificates/validity.ts';
import { endpoint, idsOf, network } from './components.ts';
import * as healthChecks from '../../plan/steps/health-checks.ts';
import * as core from '../../plan/steps/core.ts';
import { repositories } from '../../catalog/repositories.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { type CertificatePlace, type HealthCheck, healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Site } from '../../cluster/site.ts';
import { etcdClientPkiOf } from './etcd.ts';
import { archOf, imageOf } from '../../bundle/resources.ts';
import { placeOf } from './place.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';
import { reconcileEndpointHosts, verifyEndpointHosts } from './endpoint-hosts.ts';
import { barqueFiles } from '../../model/layout.ts';

/**
 * The workloads that Barque has put into kube-system. The site's own may be broken for reasons that no run mends.
 * Undefined if the site's own pod network is there, whose names are not known.
 */
export function systemWorkloads({ network: { plugin } }: Site['spec']): string[] | undefined {
  const { namespaces, watching } = networkOf(plugin);
  return namespaces.length === 0 && watching === undefined
    ? undefined
    : ['kube-proxy', 'coredns', ...(watching ? ['canal', ...watching] : [])];
}

/** Every system pod is Ready, except those on nodes that are offline. */
export const systemPodsReady = ({ spec, nodes, away }: Pick<Site, 'spec' | 'nodes' | 'away'>): HealthCheck => ({
  name: 'system-pods-ready',
  namespaces: ['kube-system', ...networkOf(spec.network.plugin).namespaces],
  only: systemWorkloads(spec),
  hosts: healthCheckHosts(nodes),
  ...(away.length > 0 && { away: away.map(({ hostname }) => hostname) }),
});

/** Where the nodes have certificates, and for how long each should be valid. */
const certificatePlaces = (site: Site): CertificatePlace[] =>
  placesOf(site).map(({ host, path, as, group }) => {
    const days = daysFor(group, site.spec.certificates);
    return { host, path, as, ...(days !== undefined && { days }) };
  });

/**
 * The endpoint's own hosts or the customer's load balancer must pass TLS on, lead to API servers that are ready, and also lead a master to itself, which many cannot
 * (hairpin). Each master asks it so often that all are met. One that knows no health checks fails while a master is unreachable, so nobody asks then.
 * Nor does an apply that brings no new master.
 */
function balancerTests({ spec, masters, away, scope }: Site, needs: readonly string[]): StepDraft[] {
  const { virtualService, balancer = virtualService?.address } = endpointOf(spec.endpoint);
  const hasNew = scope.kind === 'create' || masters.some(({ name }) => scope.joining.has(name));
  if (balancer === undefined || !hasNew || away.some(({ master }) => master)) return [];
  const servers = new Array<string>(3 * masters.length).fill(`https://${balancer}:${spec.endpoint.port}`);
  const resources = [{ kind: 'proof', proof: { name: 'api-servers-ready', servers }, timeoutSeconds: 90 } as const];
  return masters.map((node) => ({
    phase: 'verify',
    kind: healthChecks.balancerServes,
    node,
    needs,
    risk: 'read-only',
    resources,
  }));
}

/** Phase 14: the tests that the cluster works, run on the first master. */
export function verify(site: Site): StepDraft[] {
  const { spec, nodes, masters, first } = site;
  const { virtualAddress } = endpointOf(spec.endpoint);
  const { vxlanPort } = networkOf(spec.network.plugin);
  const joined = nodes.map((node) => stepId(core.kubelet, node));
  const prove = (kind: StepKind, healthCheck: HealthCheck, needs: readonly string[], timeoutSeconds = 240): StepDraft => ({
    phase: 'verify',
    kind,
    node: first,
    needs,
    risk: 'read-only',
    resources: [{ kind: 'proof', proof: healthCheck, timeoutSeconds }],
  });
  // only in a new cluster: nodes that join later restart nothing elsewhere
  const spreadsDns = site.scope.kind === 'create' && nodes.length > 1;
  const ready = [stepId(healthChecks.nodesReady, first)];
  return [
    prove(healthChecks.nodesReady, { name: 'nodes-ready', nodes: healthCheckHosts(nodes) }, [
      ...joined,
      ...idsOf(endpoint(site).filter(({ node }) => node !== first)),
      ...idsOf(reconcileEndpointHosts(site)),
      ...idsOf(network(site)),
    ]),
    prove(healthChecks.systemPodsReady, systemPodsReady(site), ready),
    prove(
      healthChecks.etcdHealth,
      { name: 'etcd-quorum', members: masters.length, pki: etcdClientPkiOf(spec, first.layout) },
      ready,
      60,
    ),
    ...(virtualAddress === undefined
      ? []
      : [
          prove(
            healthChecks.singleVip,
            { name: 'single-vip', address: virtualAddress, hosts: masters.map((m) => m.name) },
            ready,
            60,
          ),
        ]),
    ...verifyEndpointHosts(site, ready),
    ...balancerTests(site, ready),
    // an earlier Barque made clusters on which some certificates are valid for a year, whatever the spec says: `certs list` shows them
    ...(site.scope.kind === 'create'
      ? [prove(healthChecks.certificateValidity, { name: 'certificate-validity', places: certificatePlaces(site) }, ready)]
      : []),
    ...registryOf(spec.registry).proofs(placeOf(site)),
    {
      phase: 'verify',
      kind: healthChecks.podNetwork,
      node: first,
      needs: [stepId(healthChecks.systemPodsReady, first)],
      resources: [
        ...(spreadsDns ? [{ kind: 'proof', proof: { name: 'dns-spread' }, timeoutSeconds: 60 } as const] : []),
        {
          kind: 'proof',
          proof: {
            name: 'pod-network',
            nodes: nodes.map((n) => n.hostname),
            image: imageOf(site.bundle, archOf(site.first), repositories.busybox).name,
            dnsDomain: spec.network.dnsDomain,
            ...(vxlanPort !== undefined && nodes.length > 1 && { vxlanPort }),
          },
          timeoutSeconds: 120,
        },
        ...(spreadsDns ? [{ kind: 'proof', proof: { name: 'dns-settled' }, timeoutSeconds: 120 } as const] : []),
        // this test runs pods, so it runs once for the same nodes; this file records that it passed
        { kind: 'file', path: `${barqueFiles.state}/proven`, mode: 0o600, content: nodes.map((n) => `${n.hostname}\n`).join('') },
      ],
    },
  ];
}
