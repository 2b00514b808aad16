// The files of a node that hold an address. Barque's own come from the planners of a deployment.
import type { Leaf } from '../../cluster/certificates/leaves.ts';
import { kubeletClientCertPath } from '../../cluster/certificates/leaves.ts';
import { controlPlanePods } from '../../cluster/control-plane-versions.ts';
import { checkEtcdStorage } from '../../cluster/etcd-storage.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import {
  endpointChoices,
  findChoice,
  networkChoices,
  resolveEndpoint,
  resolveNetwork,
  resolveRegistry,
  resolveRuntime,
} from '../../components/chosen.ts';
import { time } from '../../components/preparation/time/definition.ts';
import { etcdSettingsPath } from '../../health/tracked.ts';
import { manifestPath } from '../../model/host-layout.ts';
import { layout, stoppedManifestPath } from '../../model/layout.ts';
import { findExtraArgs, kubeletEnvironmentFiles } from '../../model/text/kubelet-extra-args.ts';
import { findEtcdContainer } from '../../model/text/static-pod.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { stepId } from '../../plan/step-draft.ts';
import * as core from '../../plan/steps/core.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import { nodeIps } from '../../spec/dual-stack.ts';
import { autoRenewal } from '../../templates/auto-renewal.ts';
import { buildKubeletPatch, kubeadmInit, kubeadmJoin } from '../../templates/kubeadm.ts';
import { kubeletKubeconfig } from '../../templates/kubelet.ts';
import { podResolvConf } from '../../templates/resolver.ts';
import { renewalTimers } from '../planner/auto-renewal.ts';
import { componentContext } from '../planner/component-context.ts';
import { nodeFirewallResources } from '../planner/firewall.ts';
import { formerMirrorFiles, hasPortOf, mirroredQuery, parseMirrored } from '../planner/former-mirrors.ts';
import { finalCleanupSteps } from '../planner/handover.ts';
import { kubeletFiles, kubeletHealthProbe, kubeletHost } from '../planner/kubelet.ts';
import { leafCertificateFiles, renewedClientCertificatePath } from '../planner/leaf-files.ts';
import { prepare, serviceRouteResources } from '../planner/prepare.ts';
import { controlPlaneConfigPath, etcdConfigPath } from '../planner/reconfigure/kubeadm-manifests.ts';
import type { StepDraft } from '../planner/step.ts';
import { nodeSshSteps } from '../planner/trust.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import { registryResources } from '../renew/resources.ts';

import {
  parseBoundAddresses,
  parseEtcdAddress,
  parseNodeIps,
  readdressApiServer,
  readdressCniManifest,
  readdressEtcd,
  readdressKubeletFlags,
  withResolvConf,
} from './kubeadm-files.ts';
import { etcdNodes } from '../../spec/roles.ts';
import { etcdBalancerMembers } from '../planner/etcd-balancer.ts';

const readQuery = ({ name }: SiteNode, path: string): HostQuery => ({ host: name, argv: ['cat', path] });

/** The move has no bundle that would name the mirrored registries. */
const mirroredQueries = (spec: Site['spec'], { name: host }: SiteNode): HostQuery[] => {
  const argv = mirroredQuery(spec);
  return argv ? [{ host, argv }] : [];
};

/** Where a master has the manifest of a CNI that Barque configures, if it has applied it. */
const cniManifestPaths = ({ network: { plugin } }: Site['spec']): string[] =>
  resolveNetwork(plugin).daemonSet === undefined
    ? []
    : findChoice(networkChoices, plugin.kind).steps.map(({ title }) => `${layout.manifests}/${title}.yaml`);

const endpointManifestPaths = ({ endpoint }: Site['spec']): string[] =>
  [findChoice(endpointChoices, endpoint.kind).pod ?? []].flat().map((pod) => manifestPath(layout, pod));

/** The files that are changed in place, so that manual edits stay. */
export const listEditedInPlace = (spec: Site['spec'], { master, etcd }: SiteNode): string[] => [
  layout.kubeletFlags,
  layout.kubeletConfig,
  ...(master ? [manifestPath(layout, 'kube-apiserver')] : []),
  ...(etcd ? [etcdSettingsPath(spec, layout)] : []),
];

const staticPods = [...controlPlanePods, 'etcd'];

/** kubeadm writes no node address into these manifests. */
const controllerManifests = ({ master }: SiteNode): string[] =>
  master ? ['kube-controller-manager', 'kube-scheduler'].map((pod) => manifestPath(layout, pod)) : [];

export const nodeFileQueries = ({ spec }: Pick<Site, 'spec'>, node: SiteNode): HostQuery[] => [
  ...[
    ...listEditedInPlace(spec, node),
    ...kubeletEnvironmentFiles,
    ...controllerManifests(node),
    ...(node.master ? staticPods.map(stoppedManifestPath) : []),
    ...(node.master ? [...cniManifestPaths(spec), ...endpointManifestPaths(spec)] : []),
  ].map((path) => readQuery(node, path)),
  ...mirroredQueries(spec, node),
];

/** Reads a file of `nodeFileQueries`. A static pod's manifest may have been moved, to stop the pod. */
function readFile(node: SiteNode, wanted: string, answerTo: QueryResultLookup): { readonly path: string; readonly text: string } {
  const pod = staticPods.find((name) => manifestPath(layout, name) === wanted);
  const paths = [wanted, ...(pod === undefined ? [] : [stoppedManifestPath(pod)])];
  const path = paths.find((one) => answerTo(readQuery(node, one)).status === 0);
  return path === undefined ? { path: wanted, text: '' } : { path, text: answerTo(readQuery(node, path)).output };
}

/** Whether a member's settings still have another address than the recorded one. */
export function hasOldEtcdAddress({ spec }: Site, node: SiteNode, recorded: string, answerTo: QueryResultLookup): boolean {
  const address = parseEtcdAddress(readFile(node, etcdSettingsPath(spec, layout), answerTo).text);
  return address !== undefined && address !== recorded;
}

/** A member's settings with its new address; empty if `readdressFiles` refuses them. */
export const readdressedEtcdSettings = ({ spec, nodes }: Site, node: SiteNode, answerTo: QueryResultLookup): string =>
  readdressEtcd(readFile(node, etcdSettingsPath(spec, layout), answerTo).text, node, etcdNodes({ nodes })) ?? '';

/** Refuses a master whose member would not start from its new data. */
export const checkMemberStorage = ({ spec }: Site, node: SiteNode, answerTo: QueryResultLookup): Problem[] =>
  checkEtcdStorage(spec, node, readFile(node, etcdSettingsPath(spec, layout), answerTo));

export const findEtcdImage = (node: SiteNode, answerTo: QueryResultLookup): string | undefined =>
  findEtcdContainer(readFile(node, manifestPath(layout, 'etcd'), answerTo).text)?.image || undefined;

/** Refuses the site's own settings that bind a component to an address which the node gives up. */
function checkBoundAddresses(node: SiteNode, answerTo: QueryResultLookup): Problem[] {
  const read = (path: string) => readFile(node, path, answerTo);
  const extra = findExtraArgs((path) => read(path).text);
  const files = [
    ...[layout.kubeletConfig, ...controllerManifests(node)].map(read),
    ...(extra ? [{ path: extra.path, text: extra.args }] : []),
  ];
  const oldAddresses = parseNodeIps(read(layout.kubeletFlags).text);
  return nodeIps(node).flatMap((to, family) => {
    const from = oldAddresses[family] ?? to;
    return files
      .filter(({ text }) => from !== to && parseBoundAddresses(text).includes(from))
      .map(({ path }) => problem('move.bound-address', { path, from, to }, { host: node.name }));
  });
}

/** Gives the files that kubeadm wrote, and etcd's settings, the new addresses. `refused` has those that need the operator. */
export function readdressFiles(
  site: Site,
  node: SiteNode,
  answerTo: QueryResultLookup,
): { files: FileResource[]; refused: Problem[] } {
  const { spec } = site;
  const [files, refused]: [FileResource[], Problem[]] = [[], checkBoundAddresses(node, answerTo)];
  const edit = (wanted: string, mode: number, change: (text: string) => string | undefined) => {
    const { path, text } = readFile(node, wanted, answerTo);
    const content = text === '' ? undefined : change(text);
    if (content === undefined) refused.push(problem('move.file-unreadable', { path }, { host: node.name }));
    else if (content !== text) files.push({ kind: 'file', path, mode, content });
  };
  edit(layout.kubeletFlags, 0o644, (text) => readdressKubeletFlags(text, node));
  // the new site may have no nameserver, and CoreDNS does not start without one
  const { resolvConf } = buildKubeletPatch(spec, node, kubeletHost(node));
  const chosenByBarque = [ownResolvConf, '/etc/resolv.conf', '/run/systemd/resolve/resolv.conf'];
  edit(layout.kubeletConfig, 0o644, (text) =>
    typeof resolvConf === 'string' ? withResolvConf(text, resolvConf, chosenByBarque) : text,
  );
  if (node.master) edit(manifestPath(layout, 'kube-apiserver'), 0o600, (text) => readdressApiServer(text, node));
  const isStacked = spec.etcd.topology === 'stacked';
  // a stacked member's data is recovered by the binary in its image
  if (node.etcd)
    edit(etcdSettingsPath(spec, layout), isStacked ? 0o600 : 0o644, (text) =>
      isStacked && findEtcdContainer(text) === undefined ? undefined : readdressEtcd(text, node, etcdNodes(site)),
    );
  if (!node.master) return { files, refused };
  for (const path of cniManifestPaths(spec))
    if (readFile(node, path, answerTo).text !== '')
      edit(path, 0o600, (text) => readdressCniManifest(text, spec.endpoint.address));
  // the first release's pod lacks a directory that today's configuration needs, and a new pod needs an image from a bundle
  const revisionDirectory = findChoice(endpointChoices, spec.endpoint.kind).revisionFile?.replace(/\/[^/]+$/, '') ?? '';
  for (const path of endpointManifestPaths(spec)) {
    const { text } = readFile(node, path, answerTo);
    if (text !== '' && !text.includes(revisionDirectory))
      refused.push(problem('move.unsupported', { reason: 'old-endpoint' }, { host: node.name }));
  }
  return { files, refused };
}

const ownResolvConf = `${layout.config}/resolv.conf`;

/** Plans Barque's own files. It returns functions of a node, because the planners of a deployment plan all nodes at once. */
export function planOwnFiles(
  site: Site,
  skippedSteps: readonly string[],
  answerTo: QueryResultLookup,
  firewall = (node: SiteNode): Resource[] => nodeFirewallResources(site, node),
) {
  const { spec, unreachable, bootstrapMaster } = site;
  const context = componentContext(site);
  const endpoint = resolveEndpoint(spec.endpoint);
  const byNode = (drafts: readonly StepDraft[]) => {
    const found = new Map<SiteNode, StepDraft[]>();
    for (const draft of drafts) found.set(draft.node, [...(found.get(draft.node) ?? []), draft]);
    return (node: SiteNode): StepDraft[] => found.get(node) ?? [];
  };
  const deploymentSteps = byNode([
    ...prepare(site),
    ...endpoint.steps(context),
    ...finalCleanupSteps(site),
    ...renewalTimers(site),
  ]);
  // as in a removal, the keys of unreachable nodes must not be dropped
  const sshSteps = byNode(site.nodeSshPublicKeys === undefined || unreachable.length > 0 ? [] : nodeSshSteps(site));
  const pathsWithAddress: readonly string[] = [layout.identity, autoRenewal.script, autoRenewal.kubeadmConfig];

  /** The files that list other nodes: /etc/hosts, firewall rules, the endpoint's peers, SSH trust. */
  const nodeLists = (node: SiteNode): Resource[] => [
    ...deploymentSteps(node).flatMap(({ kind, membership }) =>
      kind === core.firewall ? firewall(node) : (membership?.resources ?? []),
    ),
    ...(node.master ? (endpoint.peers?.(context, node) ?? []) : []),
    ...(node.master && !node.etcd ? etcdBalancerMembers([...site.nodes, ...site.unreachable]) : []),
    ...sshSteps(node).flatMap(({ resources }) => resources),
  ];

  /** The other files that name a master or the endpoint: kubeadm's inputs, the renewal timer, registry mirrors, the time source. */
  const settings = (node: SiteNode): Resource[] => {
    const isBootstrapMaster = node.name === bootstrapMaster.name;
    const hasTimeServer =
      spec.time.source === 'first-master' && !isBootstrapMaster && !skippedSteps.includes(stepId(time.step, node));
    return [
      {
        kind: 'file',
        path: layout.kubeadmConfig,
        mode: 0o600,
        content: (isBootstrapMaster ? kubeadmInit : kubeadmJoin)(site, node),
      },
      // inputs of earlier runs, which write them again when they need them
      ...(node.master ? [controlPlaneConfigPath, etcdConfigPath, `${layout.manifests}/kubeadm-config.yaml`] : []).map(
        (path) => ({ kind: 'absent', path }) as const,
      ),
      ...deploymentSteps(node).flatMap(({ resources }) =>
        resources.filter((one) => one.kind === 'file' && pathsWithAddress.includes(one.path)),
      ),
      ...mirrorFiles(site, node, answerTo),
      ...(hasTimeServer ? time.resources(spec.time, { ...context, first: bootstrapMaster }, node) : []),
    ];
  };

  /** All files of a node that is stopped. */
  const all = (node: SiteNode, leaves: readonly Leaf[]): Resource[] => {
    const own = leaves.filter(({ on, group }) => on?.host === node.name && group !== 'registry');
    const client = kubeletClientCertPath(layout);
    return [
      ...own.flatMap(leafCertificateFiles),
      ...(own.some(({ on }) => on?.storage.as === 'bundle')
        ? [{ kind: 'link', path: client, to: renewedClientCertificatePath(client), unlessPresent: false } as const]
        : []),
      { kind: 'file', path: layout.kubeletConf, mode: 0o600, content: kubeletKubeconfig(spec, node, layout.kubeletPki) },
      ...kubeletFiles(spec, node),
      ...serviceRouteResources(site, node),
      ...(podResolvConf(node).content === undefined ? [{ kind: 'absent', path: ownResolvConf } as const] : []),
      ...settings(node),
      ...nodeLists(node),
      ...(node.master ? (endpoint.vipRelease?.undo ?? []) : []),
      ...registryResources(site, node, leaves),
    ];
  };
  return { all, nodeLists, settings };
}

/** Starts the kubelet, or restarts it if a watched file has changed. */
export function kubeletService({ spec }: Site, node: SiteNode, watch: readonly string[]): Resource {
  const readinessProbe = kubeletHealthProbe(spec, node.layout);
  return { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch, ...(readinessProbe && { readinessProbe }) };
}

/** The runtime's mirrors, if the masters run a registry. Images that are named after the old endpoint can still be pulled. */
function mirrorFiles(site: Site, node: SiteNode, answerTo: QueryResultLookup): readonly Resource[] {
  const { registry, runtime } = site.spec;
  const context = componentContext(site);
  const { tls, mirror: buildMirror } = resolveRegistry(registry);
  const mirror = tls && buildMirror?.(context, node);
  if (mirror === undefined) return [];
  const names = mirroredQueries(site.spec, node).flatMap((query) => parseMirrored(answerTo(query).output));
  const { servers } = resolveRuntime(runtime);
  const withImagesOf = (registries: readonly string[]) => {
    const image = { kind: 'image', arch: context.arch, digest: '', size: 0, blobs: [] } as const;
    return {
      ...context,
      bundle: { ...site.bundle, parts: registries.map((name) => ({ ...image, blobs: [], name: `${name}/any:any` })) },
    };
  };
  return [
    ...servers(withImagesOf(names.filter((name) => !hasPortOf(mirror, name))), mirror),
    ...formerMirrorFiles(site, node, names),
  ];
}
