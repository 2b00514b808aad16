import { archOf, requireImage } from '../../../bundle/resources.ts';
import {
  isUpdatable,
  removedEndpointHosts,
  unreachableRemovedEndpointHosts,
  ownedEndpointHosts,
  desiredEndpointHosts,
} from '../../../cluster/endpoint-hosts.ts';
import type { EndpointHost, Site } from '../../../cluster/site.ts';
import type { VirtualService } from '../../../components/endpoint/endpoint.ts';
import { repository } from '../../../components/load-balancer/repository.ts';
import { directorSteps } from '../../../components/endpoint/lvs/definition.ts';
import {
  directorConfiguration,
  directorScript,
  directorSysctls,
  directorUnitText,
  type DirectorMembers,
} from '../../../components/endpoint/lvs/director.ts';
import type { Rule } from '../../../components/firewall/firewall.ts';
import { firewallPaths, firewallUnit, firewallResources } from '../../../components/firewall/resources.ts';
import { aggregateCidrs } from '../../../model/cidr.ts';
import { layout, unitPath } from '../../../model/layout.ts';
import type { StepId } from '../../../plan/plan.ts';
import type { HealthCheck } from '../../../plan/resources/health-check.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import { stepId } from '../../../plan/step-draft.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import { endpointHostAddresses } from '../../../spec/endpoint-hosts.ts';
import { hasProtection } from '../../../spec/protections.ts';
import { type OwnedPaths, tempFilePattern, statePaths } from '../owned-paths.ts';
import type { EndpointHostPlanner, StepDraft } from '../step.ts';
import { directorPaths, directorUnit } from '../../../components/endpoint/lvs/hosts.ts';
import { healthCheck } from '../restart.ts';
import { removalPhase } from '../../../plan/phases.ts';

/**
 * Reconciles the LVS directors (dedicated load balancer hosts), one at a time. A director that receives no VRRP advertisements
 * takes the VIP. So running directors add a new peer before it starts, and drop a removed one only after it has stopped. Every
 * apply includes these steps, which repairs a director that was offline or reinstalled.
 */
function reconcile(site: Site): StepDraft[] {
  const { cluster } = site;
  const [desiredDirectors, removedDirectors] = [desiredEndpointHosts(site), removedEndpointHosts(site)];
  const running = [...removedDirectors, ...desiredDirectors].filter((host) => isUpdatable(host, cluster));
  const joining = desiredDirectors.filter((host) => !running.includes(host));
  const step = (kind: StepKind, node: EndpointHost, resources: readonly Resource[]): StepDraft => ({
    phase: 'endpoint',
    kind,
    node,
    resources,
    membership: { dependsOn: 'always', resources }, // also applied to an existing cluster
  });
  return chainSteps([
    ...joining.map((node) => step(directorSteps.prepare, node, markerResources(cluster))),
    ...running.map((node) => step(directorSteps.configure, node, configResources(site, node, removedDirectors))),
    ...joining.map((node) =>
      step(directorSteps.configure, node, [...installResources(site, node), ...configResources(site, node, removedDirectors)]),
    ),
    ...removedDirectors.map((node) => step(directorSteps.remove, node, cleanupResources)),
    ...(removedDirectors.length === 0 ? [] : desiredDirectors).map((node) =>
      step(directorSteps.updatePeers, node, configResources(site, node, [])),
    ),
  ]);
}

/** Updates the list of masters on the running directors. */
const update = (site: Site, needs: readonly StepId[]): StepDraft[] =>
  (site.endpointHosts ?? [])
    .filter((node) => isUpdatable(node, site.cluster))
    .map((node) => ({
      phase: removalPhase,
      kind: directorSteps.configure,
      node,
      needs,
      resources: configResources(site, node, removedEndpointHosts(site)),
    }));

const reset: EndpointHostPlanner['reset'] = (site) =>
  ownedEndpointHosts(site).map((node) => ({
    phase: removalPhase,
    kind: directorSteps.remove,
    node,
    resources: cleanupResources,
  }));

function verify(site: Pick<Site, 'spec' | 'masters' | 'first' | 'endpointHosts'>, needs: readonly StepId[]): StepDraft[] {
  const { spec, masters, first: firstMaster } = site;
  const hosts = desiredEndpointHosts(site).map(({ name }) => name);
  if (hosts.length === 0) return [];
  const { address, port } = spec.endpoint;
  const checks: HealthCheck[] = [
    { name: 'lvs-pool', service: { address, port }, hosts, masters: masters.map(({ nodeAddress }) => nodeAddress) },
    // an unreachable director may hold the VIP
    ...(hosts.length === endpointHostAddresses(spec).length ? [{ name: 'single-vip', address, hosts } as const] : []),
  ];
  const resources = checks.map((check) => healthCheck(check, 60));
  return [{ phase: 'verify', kind: directorSteps.verify, node: firstMaster, needs, risk: 'read-only', resources }];
}

export const lvsPlanner: EndpointHostPlanner = { kind: 'lvs', reconcile, update, repairs: ['health.director'], verify, reset };

/** Barque's configuration and binaries on a director. */
const directorOwnedPaths: readonly OwnedPaths[] = [
  [layout.config, tempFilePattern, 'firewall', 'lvs'],
  ['/opt/barque', tempFilePattern, 'lvs', 'lvs.part', 'lvs.tar.gz'],
];

/** Makes each step wait for the previous one. */
const chainSteps = (drafts: readonly StepDraft[]): StepDraft[] =>
  drafts.map((draft, index) => ({
    ...draft,
    needs: drafts.slice(Math.max(0, index - 1), index).map(({ kind, node }) => stepId(kind, node)),
  }));

/**
 * Records which files the host already has (`inventory`), and writes the cluster marker. This needs a separate step: a step
 * transfers its blobs first, and the inventory would count them as the host's own files.
 */
const markerResources = (cluster: string): Resource[] => [
  { kind: 'inventory', directories: directorOwnedPaths.map(([directory]) => directory) },
  { kind: 'file', path: layout.clusterMarker, mode: 0o600, content: `${cluster}\n` },
  // saves the original values of the sysctls
  { kind: 'saved-sysctls', settings: directorSysctls },
];

function installResources({ bundle }: Site, node: EndpointHost): Resource[] {
  const { archive, root, program } = directorPaths;
  // the director's container image has one layer and a small configuration, so the largest blob is the layer
  const layer = requireImage(bundle, archOf(node), repository).blobs.reduce((a, b) => (b.size > a.size ? b : a));
  const unpack = 'rm -rf "$1" "$1.part" && mkdir "$1.part" && tar -xzf "$0" -C "$1.part" && sync && mv "$1.part" "$1"';
  return [
    { kind: 'binary', path: archive, mode: 0o644, blob: { ...layer, compression: 'none' }, installed: layer.digest },
    {
      kind: 'command',
      unit: 'unpack-lvs',
      argv: ['sh', '-c', unpack, archive, root],
      done: ['test', '-e', program],
      timeoutSeconds: 120,
      undo: 'none-needed',
    },
  ];
}

/** A director's firewall rules, configuration and service. A change is reloaded, which keeps the VIP and the connections. */
function configResources(site: Site, node: EndpointHost, removedDirectors: readonly EndpointHost[]): Resource[] {
  const { spec, masters, unreachable, removedHostAddresses: removedAddresses = [] } = site;
  const { endpoint: virtualService } = spec;
  if (virtualService.kind !== 'lvs') return [];
  const addresses = (hosts: readonly { readonly nodeAddress: string }[]): string[] => hosts.map(({ nodeAddress }) => nodeAddress);
  const members: DirectorMembers = {
    masters: addresses([...masters, ...unreachable.filter(({ master }) => master)]),
    directors: [
      ...new Set([
        ...endpointHostAddresses(spec),
        ...addresses(removedDirectors),
        ...addresses(unreachableRemovedEndpointHosts(site)),
        ...removedAddresses,
      ]),
    ],
    peersOnly: hasProtection(spec, 'vrrpPeersOnly'),
  };
  const { config, script, revision: revisionFile } = directorPaths;
  const { text, revision } = directorConfiguration(virtualService, members, node);
  const isFirewallUnmanaged = spec.firewall === 'leave';
  return [
    ...(isFirewallUnmanaged ? [] : firewallResources(node.facts.firewalls, firewallRules(virtualService, members, node))),
    { kind: 'file', path: script, mode: 0o644, content: directorScript(virtualService, node) },
    { kind: 'file', path: config, mode: 0o644, content: text },
    { kind: 'file', path: unitPath(directorUnit), mode: 0o644, content: directorUnitText },
    {
      kind: 'service',
      unit: directorUnit,
      started: true,
      watch: [],
      readinessProbe: { argv: ['sh', script, 'ready'], restart: true, timeoutSeconds: 60 },
    },
    {
      kind: 'command',
      unit: 'reload-lvs',
      argv: ['systemctl', 'reload', directorUnit],
      done: ['cat', revisionFile],
      donePrints: revision,
      timeoutSeconds: 30,
      undo: 'none-needed',
    },
  ];
}

function firewallRules(
  { port }: VirtualService,
  { masters, directors: all }: DirectorMembers,
  { nodeAddress, facts }: EndpointHost,
): Rule[] {
  const peers = aggregateCidrs(all.filter((address) => address !== nodeAddress));
  // The director must forward the masters' replies. firewalld needs no rule for that, and a `from` rule would open every port.
  const replySources = facts.firewalls.includes('firewalld') ? [] : aggregateCidrs(masters);
  return [
    `tcp ${port} 0.0.0.0/0`,
    ...peers.map((from): Rule => `vrrp - ${from}`),
    ...replySources.map((from): Rule => `from - ${from}`),
  ];
}

/** Stops a director, and removes its firewall rules, sysctls and files. */
const cleanupResources: readonly Resource[] = [
  { kind: 'no-service', unit: directorUnit },
  { kind: 'no-leftovers', what: 'firewall', of: [firewallPaths.script] },
  { kind: 'no-service', unit: firewallUnit },
  { kind: 'no-leftovers', what: 'settings', of: [] },
  ...[...directorOwnedPaths, ...statePaths].map((ownedPath): Resource => ({ kind: 'no-leftovers', what: 'tree', of: ownedPath })),
];
