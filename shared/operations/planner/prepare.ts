import {
  findChoice,
  endpointChoices,
  networkChoices,
  resolveHardening,
  resolveNetwork,
  resolveRuntime,
} from '../../components/chosen.ts';
import { disableChecksumOffload, usesVmxnet3 } from '../../components/network/vmware.ts';
import * as core from '../../plan/steps/core.ts';
import { layout } from '../../model/layout.ts';
import { replaceTimeSettings, undoTimeSettings } from '../../components/preparation/time/definition.ts';
import * as preparations from '../../components/preparations.ts';
import type { StepId } from '../../plan/plan.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { hostLines, hostsTemplates } from '../../templates/hosts.ts';
import { modules, modulesFile } from '../../templates/modules.ts';
import { noProxyDropIn } from '../../templates/no-proxy.ts';
import { unmanagedNics } from '../../templates/unmanaged-nics.ts';
import { serviceRoute } from '../../templates/ipv6-service-route.ts';
import { ipv6Networks } from '../../spec/dual-stack.ts';
import {
  changedSysctls,
  networkSysctls,
  laterSysctlFiles,
  oldKernelSysctls,
  raisedLimits,
  sysctlFile,
  sysctls,
} from '../../templates/sysctl.ts';
import { stepId } from '../../plan/step-draft.ts';
import { nodeFirewallResources } from './firewall.ts';
import { disableOtherCnis } from './other-cni.ts';
import { componentContext } from './component-context.ts';
import type { StepDraft } from './step.ts';
import { newMachineIds } from '../../preflight/clones.ts';
import { modulesFromPackage } from '../../preflight/modules.ts';
import { sharedDirectories } from './owned-paths.ts';

/**
 * Phase 3: the cluster marker, host names, swap, kernel modules and sysctls; then the host's firewall. OS packages and time
 * synchronisation, if the spec enables them, are separate steps, because a cluster works without them.
 * @param site the planner's input: the spec, the hosts' facts and the bundle
 */
export function prepare(site: Site): StepDraft[] {
  // all nodes share one list of /etc/hosts lines: a copy for each would take quadratic memory
  const lines = hostLines(site.spec, [...site.nodes, ...site.unreachable]);
  const ids = newMachineIds(site);
  return site.nodes.flatMap((node) => {
    // `membership` is the part of a step that depends on which other nodes are in the cluster
    const membership = { dependsOn: 'nodes', resources: etcHostsBlocks(node, lines) } as const;
    const all: PrepareStep[] = [
      { kind: core.prepare, resources: hostResources(site, node, lines, ids.get(node.name)), membership },
      ...optionalSteps(site, node),
    ];
    return all.map((part, index): StepDraft => {
      const previous = all[index - 1];
      return { phase: 'prepare', node, needs: previous === undefined ? [] : [stepId(previous.kind, node)], ...part };
    });
  });
}

type PrepareStep = Pick<StepDraft, 'kind' | 'resources' | 'membership'>;

/** The optional preparation steps of a node, in order. They depend on the spec and on what already runs on the host. */
function optionalSteps(site: Site, node: SiteNode): PrepareStep[] {
  const { packages } = preparations;
  const context = componentContext(site);
  const rules = nodeFirewallResources(site, node);
  const setsPermissive = site.spec.selinux === 'permissive' && ['enforcing', 'permissive'].includes(node.facts.selinux);
  return [
    { kind: core.selinux, resources: setsPermissive ? [{ kind: 'selinux' } as const] : [] },
    // a joining node continues only after all other firewalls allow it
    {
      kind: core.firewall,
      resources: rules,
      membership: { dependsOn: 'nodes', resources: rules, existingNodesFirst: true },
    } as const,
    {
      kind: packages.step,
      resources: [
        ...packages.resources(site.spec.packages, context, node),
        ...(waitsForModules(site, node) ? kernelResources(site, node) : []),
      ],
    },
    timeSyncStep(site, node),
  ].filter(({ resources }) => resources.length > 0);
}

/** Applies the spec's time settings, or removes those of a previous spec. */
function timeSyncStep(site: Site, node: SiteNode): PrepareStep {
  const { spec, previousSpecs, bootstrapMaster } = site;
  const { step, resources: timeResources } = preparations.time;
  const desired = timeResources(spec.time, { ...componentContext(site), first: bootstrapMaster }, node);
  const former = node.identity && previousSpecs.find(({ time }) => time.source !== 'host' && time.source !== spec.time.source);
  return {
    kind: step,
    resources: replaceTimeSettings(former ? undoTimeSettings(former.time, bootstrapMaster, node) : [], desired),
    ...(spec.time.source === 'masters' && { membership: { dependsOn: 'masters', resources: desired } }),
  };
}

/**
 * Returns the steps that a file transfer to a node waits for: the last preparation step of that node and of the first master.
 * So no transfer starts before the first master can receive its data.
 */
export function afterPrepare(site: Site): (node: SiteNode) => StepId[] {
  const last = (node: SiteNode) => stepId(optionalSteps(site, node).at(-1)?.kind ?? core.prepare, node);
  const firstMasterStep = last(site.first);
  return (node) => [...new Set([last(node), firstMasterStep])];
}

export const etcHostsBlocks = ({ facts }: SiteNode, lines: readonly string[]): Resource[] =>
  ['/etc/hosts', ...hostsTemplates.filter((path) => facts.present.includes(path))].map((path) => ({
    kind: 'text-block',
    path,
    block: 'barque',
    lines,
  }));

const hostResources = (site: Site, node: SiteNode, lines: readonly string[], id: string | undefined): Resource[] => [
  // records the directories' existing entries, so that a reset keeps them
  { kind: 'inventory', directories: sharedDirectories(site.spec, node) },
  // before any change, so that every changed host shows which cluster it belongs to
  { kind: 'file', path: layout.clusterMarker, mode: 0o600, content: `${site.cluster}\n` },
  { kind: 'file', path: layout.identity, mode: 0o600, content: formatIdentity(node) },
  // saves the original values of the sysctls
  { kind: 'saved-sysctls', settings: sysctlsToRestore(site.spec) },
  ...(id === undefined ? [] : [{ kind: 'machine-id', id } as const]),
  ...(node.hostname === node.facts.hostname.toLowerCase() && !node.facts.transientName
    ? []
    : [{ kind: 'hostname', hostname: node.hostname } as const]),
  ...etcHostsBlocks(node, lines),
  // an earlier attempt may have left another endpoint's static pod, which the kubelet would start
  ...endpointChoices.filter(({ id }) => id !== site.spec.endpoint.kind).flatMap(({ cleanupResources: cleanup }) => cleanup),
  ...disableOtherCnis(site.spec, node),
  { kind: 'swap-off' },
  { kind: 'file', ...unmanagedNics(findChoice(networkChoices, site.spec.network.plugin.kind).nicPrefixes), mode: 0o644 },
  ...vxlanPreparation(site, node),
  ...(resolveNetwork(site.spec.network.plugin).hostFiles ?? []).map((file) => ({ kind: 'file', ...file, mode: 0o644 }) as const),
  ...noProxyDropIns(site, node),
  ...serviceRouteResources(site, node),
  ...(waitsForModules(site, node) ? [] : kernelResources(site, node)),
];

const sysctlsToRestore = (spec: Site['spec']): string[] => [
  ...changedSysctls,
  ...networkSysctls(spec).map(({ key }) => key),
  ...(resolveNetwork(spec.network.plugin).changedSysctls ?? []),
];

/** Lets the host reach IPv6 Services. Empty without dual stack. */
export function serviceRouteResources({ spec }: Pick<Site, 'spec'>, { nodeAddressV6 }: SiteNode): Resource[] {
  const networks = ipv6Networks(spec);
  return networks && nodeAddressV6 !== undefined ? serviceRoute(networks.serviceSubnet, nodeAddressV6) : [];
}

/** Disables proxies for the units even if none is set now: a proxy added later would cut the node off at its next boot. */
const noProxyDropIns = ({ spec }: Site, { etcd }: SiteNode): Resource[] =>
  [
    resolveRuntime(spec.runtime).unit,
    layout.kubeletUnit,
    ...(etcd && spec.etcd.topology === 'external' ? [layout.etcdUnit] : []),
  ].map((unit) => ({ kind: 'file', ...noProxyDropIn(unit), mode: 0o644 }));

/** Whether kernel modules come from an OS package, and so are loaded only after that package is installed. */
const waitsForModules = ({ spec }: Site, { facts }: SiteNode): boolean => modulesFromPackage(spec, facts) !== undefined;

/** Kernel modules, then sysctls: the bridge sysctls exist only once br_netfilter is loaded. */
const kernelResources = (site: Site, node: SiteNode): Resource[] => [
  { kind: 'file', ...modulesFile, mode: 0o644 },
  ...modules.map((name) => ({ kind: 'module', name }) as const),
  ...kernelSettings(site, node),
];

/** The sysctls of a node, applied now and persisted across reboots. */
export function kernelSettings(site: Site, { facts }: SiteNode): Resource[] {
  const extra = [...networkSysctls(site.spec), ...(resolveHardening(site.spec.hardening)?.sysctls ?? [])];
  const settings = [...sysctls, ...oldKernelSysctls(facts), ...extra];
  return [
    { kind: 'file', ...sysctlFile(facts, extra), mode: 0o644 },
    ...laterSysctlFiles(facts).map((path) => ({ kind: 'sysctl-conf', path, settings }) as const),
    ...settings.map(({ key, value }) => ({ kind: 'sysctl', key, value }) as const),
    ...raisedLimits(facts).map(({ key, value }) => ({ kind: 'sysctl', key, value, atLeast: true }) as const),
  ];
}

/** The node's identity file, for inspecting the host without the workspace. */
const formatIdentity = ({ name, hostname, nodeAddress, master, storage }: SiteNode): string =>
  `${JSON.stringify({ schema: 'barque-node-identity/v1', name, hostname, nodeAddress, master, storage }, undefined, 2)}\n`;

/** Prepares a host before the CNI creates its VXLAN device. It also applies to a routed backend, which can be changed later. */
function vxlanPreparation({ spec }: Site, node: SiteNode): Resource[] {
  const { vxlanDevices } = findChoice(networkChoices, spec.network.plugin.kind);
  if (vxlanDevices === undefined || !usesVmxnet3(node)) return [];
  const ipv6Devices = spec.network.dualStack === true ? resolveNetwork(spec.network.plugin).ipv6Devices : undefined;
  return disableChecksumOffload([...vxlanDevices, ...(ipv6Devices ?? [])]);
}
