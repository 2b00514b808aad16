import { archOf, imageOf } from '../../../bundle/resources.ts';
import {
  isUpdatable,
  leavingEndpointHosts,
  lostEndpointHosts,
  markedEndpointHosts,
  wantedEndpointHosts,
} from '../../../cluster/endpoint-hosts.ts';
import type { EndpointHost, Site } from '../../../cluster/site.ts';
import { hardeningOf } from '../../../components/chosen.ts';
import type { VirtualService } from '../../../components/endpoint/endpoint.ts';
import { repository } from '../../../components/endpoint/keepalived/repository.ts';
import { directorSteps } from '../../../components/endpoint/lvs/definition.ts';
import {
  directorConfiguration,
  directorScript,
  directorSysctls,
  directorUnitText,
  type Members,
} from '../../../components/endpoint/lvs/director.ts';
import type { Rule } from '../../../components/firewall/firewall.ts';
import { firewallPaths, firewallUnit, opened } from '../../../components/firewall/opened.ts';
import { networksOf } from '../../../model/cidr.ts';
import { layout, unitPath } from '../../../model/layout.ts';
import type { StepId } from '../../../plan/plan.ts';
import type { HealthCheck } from '../../../plan/resources/health-check.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import { stepId } from '../../../plan/step-draft.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import { endpointHostAddresses } from '../../../spec/endpoint-hosts.ts';
import { type Owned, partial, statePaths } from '../owned-paths.ts';
import type { EndpointHostPlanner, StepDraft } from '../step.ts';
import { directorPaths, directorUnit } from '../../../components/endpoint/lvs/hosts.ts';

/**
 * Reconciles the directors of LVS, one at a time. A director that hears no other takes the VIP. So the running ones get to know a new
 * one before it starts, and forget a leaving one only after it has stopped. Every apply has these steps: that repairs a director
 * that was off or reinstalled.
 */
function reconcile(site: Site): StepDraft[] {
  const { cluster } = site;
  const [wanted, leaving] = [wantedEndpointHosts(site), leavingEndpointHosts(site)];
  const running = [...leaving, ...wanted].filter((one) => isUpdatable(one, cluster));
  const joining = wanted.filter((one) => !running.includes(one));
  const step = (kind: StepKind, node: EndpointHost, resources: readonly Resource[]): StepDraft => ({
    ...{ phase: 'endpoint', kind, node, resources },
    names: { whom: 'always', resources },
  });
  return inOrder([
    ...joining.map((node) => step(directorSteps.prepare, node, marked(cluster))),
    ...running.map((node) => step(directorSteps.configure, node, configured(site, node, leaving))),
    ...joining.map((node) => step(directorSteps.configure, node, [...installed(site, node), ...configured(site, node, leaving)])),
    ...leaving.map((node) => step(directorSteps.remove, node, removed)),
    ...(leaving.length === 0 ? [] : wanted).map((node) => step(directorSteps.updatePeers, node, configured(site, node, []))),
  ]);
}

const update = (site: Site, needs: readonly StepId[]): StepDraft[] =>
  (site.endpointHosts ?? [])
    .filter((node) => isUpdatable(node, site.cluster))
    .map((node) => ({
      ...{ phase: 'leave', kind: directorSteps.configure, node, needs },
      resources: configured(site, node, leavingEndpointHosts(site)),
    }));

const reset: EndpointHostPlanner['reset'] = (site) =>
  markedEndpointHosts(site).map((node) => ({ phase: 'leave', kind: directorSteps.remove, node, resources: removed }));

function verify(site: Pick<Site, 'spec' | 'masters' | 'first' | 'endpointHosts'>, needs: readonly StepId[]): StepDraft[] {
  const { spec, masters, first } = site;
  const hosts = wantedEndpointHosts(site).map(({ name }) => name);
  if (hosts.length === 0) return [];
  const { address, port } = spec.endpoint;
  const checks: HealthCheck[] = [
    { name: 'lvs-pool', service: { address, port }, hosts, masters: masters.map(({ nodeAddress }) => nodeAddress) },
    // one that was not reached may hold it
    ...(hosts.length === endpointHostAddresses(spec).length ? [{ name: 'single-vip', address, hosts } as const] : []),
  ];
  const resources = checks.map((proof): Resource => ({ kind: 'proof', proof, timeoutSeconds: 60 }));
  return [{ phase: 'verify', kind: directorSteps.verify, node: first, needs, risk: 'read-only', resources }];
}

export const lvsPlanner: EndpointHostPlanner = { kind: 'lvs', reconcile, update, repairs: ['health.director'], verify, reset };

/** Barque's configuration and programs on a director. */
const directorOwned: readonly Owned[] = [
  [layout.config, partial, 'firewall', 'lvs'],
  ['/opt/barque', partial, 'lvs', 'lvs.part', 'lvs.tar.gz'],
];

const inOrder = (drafts: readonly StepDraft[]): StepDraft[] =>
  drafts.map((draft, at) => ({
    ...draft,
    needs: drafts.slice(Math.max(0, at - 1), at).map(({ kind, node }) => stepId(kind, node)),
  }));

/** In a step of its own: a step sends its blobs first, and the inventory would take them for the host's. */
const marked = (cluster: string): Resource[] => [
  { kind: 'inventory', directories: directorOwned.map(([directory]) => directory) },
  { kind: 'file', path: layout.mark, mode: 0o600, content: `${cluster}\n` },
  { kind: 'noted', settings: directorSysctls },
];

function installed({ bundle }: Site, node: EndpointHost): Resource[] {
  const { archive, root, program } = directorPaths;
  // the image has one layer, and a small configuration
  const layer = imageOf(bundle, archOf(node), repository).blobs.reduce((a, b) => (b.size > a.size ? b : a));
  const unpack = 'rm -rf "$1" "$1.part" && mkdir "$1.part" && tar -xzf "$0" -C "$1.part" && sync && mv "$1.part" "$1"';
  return [
    { kind: 'binary', path: archive, mode: 0o644, blob: { ...layer, compression: 'none' }, installed: layer.digest },
    {
      ...{ kind: 'command', unit: 'unpack-lvs', argv: ['sh', '-c', unpack, archive, root] },
      ...{ done: ['test', '-e', program], timeoutSeconds: 120, undo: 'none-needed' },
    },
  ];
}

/** A changed configuration is reloaded, which keeps the VIP and the connections. */
function configured(site: Site, node: EndpointHost, leaving: readonly EndpointHost[]): Resource[] {
  const { spec, masters, away, gone = [] } = site;
  const { endpoint: virtualService } = spec;
  if (virtualService.kind !== 'lvs') return [];
  const addresses = (hosts: readonly { readonly nodeAddress: string }[]): string[] => hosts.map(({ nodeAddress }) => nodeAddress);
  const members: Members = {
    masters: addresses([...masters, ...away.filter(({ master }) => master)]),
    directors: [
      ...new Set([...endpointHostAddresses(spec), ...addresses(leaving), ...addresses(lostEndpointHosts(site)), ...gone]),
    ],
    peersOnly: hardeningOf(spec.hardening)?.peersOnly === true,
  };
  const { config, script, revision: noted } = directorPaths;
  const { text, revision } = directorConfiguration(virtualService, members, node);
  return [
    ...(spec.firewall === 'leave' ? [] : opened(node.facts.firewalls, rulesOf(virtualService, members, node))),
    { kind: 'file', path: script, mode: 0o644, content: directorScript(virtualService) },
    { kind: 'file', path: config, mode: 0o644, content: text },
    { kind: 'file', path: unitPath(directorUnit), mode: 0o644, content: directorUnitText },
    {
      ...{ kind: 'service', unit: directorUnit, started: true, watch: [] },
      serves: { argv: ['sh', script, 'ready'], restart: true, timeoutSeconds: 60 },
    },
    {
      ...{ kind: 'command', unit: 'reload-lvs', argv: ['systemctl', 'reload', directorUnit] },
      ...{ done: ['cat', noted], donePrints: revision, timeoutSeconds: 30, undo: 'none-needed' },
    },
  ];
}

function rulesOf({ port }: VirtualService, { masters, directors: all }: Members, { nodeAddress, facts }: EndpointHost): Rule[] {
  const peers = networksOf(all.filter((address) => address !== nodeAddress));
  // The masters' replies are forwarded. firewalld does that by itself, and would trust these sources with everything.
  const replying = facts.firewalls.includes('firewalld') ? [] : networksOf(masters);
  return [
    `tcp ${port} 0.0.0.0/0`,
    ...peers.map((from): Rule => `vrrp - ${from}`),
    ...replying.map((from): Rule => `from - ${from}`),
  ];
}

const removed: readonly Resource[] = [
  { kind: 'no-service', unit: directorUnit },
  { kind: 'cleared', what: 'firewall', of: [firewallPaths.script] },
  { kind: 'no-service', unit: firewallUnit },
  { kind: 'cleared', what: 'settings', of: [] },
  ...[...directorOwned, ...statePaths].map((of): Resource => ({ kind: 'cleared', what: 'tree', of })),
];
