import { isServing } from '../../../../shared/cluster/state.ts';
import { resolveEndpoint, resolveRegistry } from '../../../../shared/components/chosen.ts';
import { maxCopyBytes } from '../../../../shared/health/baseline.ts';
import { contentQuery, parseCorruption, publicFileOf } from '../../../../shared/health/corruption.ts';
import { baselineEntries, editedFiles, strayManifests } from '../../../../shared/health/drift.ts';
import { swapSources } from '../../../../shared/health/host.ts';
import { configuredImagesQuery, parseImageInventory, presentImagesQuery } from '../../../../shared/health/images.ts';
import * as inspection from '../../../../shared/health/inspection.ts';
import { parsePodStart, podStartQuery } from '../../../../shared/health/new-pods/node.ts';
import type { NotProbed } from '../../../../shared/health/not-probed.ts';
import type { ProbeName } from '../../../../shared/health/problems/paths.ts';
import { hostFirewallUnits, parseStartInputs, startInputsQuery } from '../../../../shared/health/restart/inputs.ts';
import { etcdSettingsPath, etcdUnitOrPod, type TrackedFile } from '../../../../shared/health/tracked.ts';
import { parseSwapUnits } from '../../../../shared/model/swap.ts';
import { modules as wantedModules } from '../../../../shared/templates/modules.ts';
import { laterSysctlFiles, requiredSysctls } from '../../../../shared/templates/sysctl.ts';
import type { Node } from '../../node/node.ts';
import { type CommandResult, queryModules, read, run, readSysctls, queryUnits } from '../../node/verbs.ts';
import { swapUnitsQuery } from '../../resources/swap-off.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { certificatesQuery } from '../certificates/inventory.ts';
import { listPublicPieces } from './public-keys.ts';
import { probeServices } from './service-probes.ts';
import { runAllowingMissingFiles, trackedFileRequests, parseTrackedFiles } from './tracked-files.ts';
import { isRotationBundle, parseCertificatePem } from '../../secrets/pki/inspect.ts';

/** A node before its inspection: the spec, the node's observed state, and the files, units and static pods to check. */
type NodeToInspect = Omit<inspection.ExaminedNode, 'inspection'>;

/**
 * Reads what the health check needs from a node. This takes two round trips, whatever the cluster's size, and more only if the
 * node shows a symptom.
 * @param shouldProbeServices false for simulated hosts, which have no network
 * @throws {ProblemError} as `Node.request`
 */
export async function inspectNode(
  target: NodeToInspect,
  host: Node,
  shouldProbeServices: boolean,
  signal: AbortSignal,
): Promise<inspection.ExaminedNode> {
  const [state, services] = await Promise.all([
    readNodeState(target, host, signal),
    shouldProbeServices ? probeServices(target.spec, target.node, host, signal) : {},
  ]);
  const examined = { ...target, inspection: { ...state, ...services } };
  const { files, logs } = selectFollowUps(examined);
  if (files.length + logs.length === 0) return examined;
  const texts = await readTexts(host, files, signal);
  const tails = await host.request(
    logs.map((component) => run(10, inspection.logQuery(component, target.node))),
    signal,
  );
  const details = {
    texts: new Map([...state.texts, ...texts]),
    logs: new Map(
      logs.map((component, index) => [component, extractEvidence(inspection.parseContainerLog(tails[index]?.output ?? ''), 400)]),
    ),
  };
  return { ...target, inspection: { ...examined.inspection, ...details } };
}

const notFoundStatus = 127;

async function readTexts(host: Node, files: readonly string[], signal: AbortSignal): Promise<[string, string][]> {
  // not `read`, which fails for a directory
  const answers = await host.request(
    files.map((path) => run(10, ['head', '-c', String(maxCopyBytes), path])),
    signal,
  );
  return files.flatMap((path, index) => (answers[index]?.status === 0 ? [[path, answers[index].output]] : []));
}

async function readNodeState(target: NodeToInspect, host: Node, signal: AbortSignal): Promise<inspection.Inspection> {
  const { spec, node, tracked } = target;
  const accountKeyFile = `${node.layout.kubernetesPki}/sa.pub`;
  const { facts, nodeAddress, hostname } = node;
  const unitNames = [...tracked.units, ...hostFirewallUnits];
  const wantedSysctls = requiredSysctls(spec);
  const mountUnits = inspection.possibleMountUnits(node).map(({ file }) => file);
  // untracked files whose existence or size reveals the host's state
  const indicatorPaths = [
    ...Object.values(inspection.stateMarkerFiles),
    ...mountUnits,
    inspection.etcdDatabase(node),
    inspection.etcdWalDirectory(node),
  ];
  const pathsWithCertificate = (format: TrackedFile['certificate']): string[] =>
    tracked.files.flatMap(({ path, certificate }) => (certificate === format ? [path] : []));
  const [pemWithKey = ''] = pathsWithCertificate('with-key');
  const smallFiles = [
    inspection.fstab,
    inspection.hostnameFile,
    ...laterSysctlFiles(facts)
      .filter((path) => path.endsWith('.conf'))
      .slice(-10),
  ];
  const endpointName = resolveEndpoint(spec.endpoint).isNodeLocal ? spec.endpoint.address : undefined;
  const searches = [
    // read only the certificate from each kubeconfig, so that the private key stays on the host
    ...(node.master ? [['grep', '-H', 'client-certificate-data:', ...pathsWithCertificate('kubeconfig')]] : []),
    ...(endpointName === undefined ? [] : [['grep', '-H', `^[^#]* ${endpointName}`, '/etc/hosts']]),
  ];
  const [
    baseline,
    sizes,
    digests,
    manifests,
    unitStates,
    running,
    texts,
    clientPem,
    moduleStates,
    sysctlValues,
    swap,
    mounts,
    address,
    podStart,
    ...searchOutputs
  ] = await host.request(
    [
      ...trackedFileRequests(tracked.files, indicatorPaths),
      runAllowingMissingFiles(['ls', node.layout.staticPods]),
      queryUnits(unitNames),
      runAllowingMissingFiles(inspection.runningContainersQuery(node.layout)),
      // one grep for all these files, because each request costs the host several processes
      runAllowingMissingFiles([
        'grep',
        '-H',
        '.',
        ...pathsWithCertificate('pem'),
        ...smallFiles,
        ...(node.master ? [accountKeyFile] : []),
      ]),
      runAllowingMissingFiles(certificatesQuery(pemWithKey)),
      queryModules(wantedModules),
      readSysctls(wantedSysctls.map(({ key }) => key)),
      run(swapUnitsQuery.seconds, swapUnitsQuery.argv),
      read('/proc/mounts', 4 * maxCopyBytes),
      run(5, ['ip', '-o', '-4', 'address', 'show', 'to', `${nodeAddress}/32`]),
      run(15, podStartQuery(target)),
      ...searches.map(runAllowingMissingFiles),
    ] as const,
    signal,
  );
  const stored = parseTrackedFiles(tracked.files, [baseline, sizes, digests]);
  const linesOfFile = (grepOutput: string, path: string): string[] =>
    grepOutput.split('\n').flatMap((line) => (line.startsWith(`${path}:`) ? [line.slice(path.length + 1)] : []));
  const certificates = [
    ...pathsWithCertificate('pem').map((path) => [path, linesOfFile(texts, path).join('\n')] as const),
    [pemWithKey, clientPem] as const,
    // a kubeconfig that refers to a certificate file instead of embedding it is managed by the operator
    ...pathsWithCertificate('kubeconfig').flatMap((path) =>
      linesOfFile(searchOutputs.join('\n'), path)
        .slice(0, 1)
        .map((line) => [path, Buffer.from(line.replace(/^.*: */, '').replaceAll('"', ''), 'base64').toString('latin1')] as const),
    ),
  ];
  const publicTexts = new Map([...certificates, [accountKeyFile, linesOfFile(texts, accountKeyFile).join('\n')]]);
  const pieces = new Map(
    tracked.files
      .flatMap((file) => publicFileOf(file) ?? [])
      .map((path) => [path, listPublicPieces(publicTexts.get(path) ?? '')]),
  );
  const entries = baselineEntries({ tracked, inspection: stored });
  // certificates were read, and other configuration is read if it differs from the baseline
  const unread = tracked.files.filter(({ kind, certificate, path }) =>
    kind === 'config' ? entries[path]?.digest === undefined : kind === 'credential' && certificate !== 'pem',
  );
  const units = new Map(unitNames.flatMap((unit, index) => (unitStates[index] ? [[unit, unitStates[index]] as const] : [])));
  // a registry may have a missing image, and an emptied ctr succeeds without listing any
  const listsImages =
    !resolveRegistry(spec.registry).mirror &&
    inspection.isActive({ units }, node.layout.containerdUnit) &&
    stored.files.get(node.layout.ctr)?.size !== 0;
  const imageQueries = listsImages ? [presentImagesQuery(node.layout), configuredImagesQuery(target)] : [];
  const inputsQuery = startInputsQuery(target, (path) => entries[path]?.text);
  const [contents, inputs, present, configured] = await host.request(
    [run(15, contentQuery(unread, pieces)), run(15, inputsQuery), ...imageQueries.map((query) => run(10, query))] as const,
    signal,
  );
  // grep exits with 2 if a manifest is missing, which has its own finding
  const images =
    present?.status === 0 && configured && configured.status <= 2 && parseImageInventory(present.output, configured.output);
  const [corrupt, start] = [parseCorruption(contents.output), parsePodStart(podStart.output)];
  const startInputs = parseStartInputs(inputs.output);
  const skipped = (probe: ProbeName, { status }: Pick<CommandResult, 'status'>): NotProbed[] => [
    { probe, reason: status === notFoundStatus ? 'no-tool' : 'failed', host: node.name },
  ];
  return {
    ...stored,
    ...(corrupt && { corrupt }),
    ...(images && { images }),
    ...(startInputs && { startInputs }),
    ...(start && { obstacles: start.obstacles }),
    ...(start?.canEnterPods && { sandboxes: start.sandboxes }),
    accountKeys: pieces.get(accountKeyFile) ?? [],
    notProbed: [
      ...(corrupt ? [] : skipped('keys', contents)),
      ...(present && !images ? skipped('images', present) : []),
      ...(startInputs ? [] : skipped('start-inputs', inputs)),
      ...(start ? [] : skipped('pod-start', podStart)),
      ...(start?.canEnterPods === false ? skipped('pod-paths', { status: notFoundStatus }) : []),
    ],
    manifests: manifests.split('\n').filter((name) => name !== ''),
    units,
    running: inspection.parseRunningStaticPods(running, hostname),
    certificates: new Map(certificates.map(([path, pem]) => [path, parseExpiry(pem)])),
    ...(isRotationBundle(linesOfFile(texts, `${node.layout.kubernetesPki}/ca.crt`).join('\n')) && { isRotatingCa: true }),
    texts: new Map(smallFiles.map((path) => [path, linesOfFile(texts, path).join('\n')])),
    logs: new Map(),
    // without the list of built-in modules, a module that has no parameters cannot be detected
    unloadedModules: wantedModules.filter((name, index) => moduleStates[index] === 'missing' && name !== 'nf_conntrack'),
    disabledSysctls: wantedSysctls.flatMap(({ key, value }, index) =>
      sysctlValues[index] === value || (key.includes('ip6') && sysctlValues[index] === undefined) ? [] : [key],
    ),
    swapUnits: parseSwapUnits(swap.output).map(({ name }) => name),
    mounted: new Set((mounts?.toString('utf8') ?? '').split('\n').flatMap((line) => line.split(' ')[1] ?? [])),
    isAddressDynamic: / dynamic /.test(address.output),
    // false if the API endpoint's name needs an entry in /etc/hosts and has none
    canResolveEndpoint: endpointName === undefined || linesOfFile(searchOutputs.join('\n'), '/etc/hosts').length > 0,
  };
}

function parseExpiry(pem: string): number {
  try {
    return Date.parse(parseCertificatePem(pem).validTo);
  } catch {
    return NaN;
  }
}

/** Selects the files and logs that may explain a node's symptoms. */
function selectFollowUps(examined: inspection.ExaminedNode): { readonly files: string[]; readonly logs: string[] } {
  const { spec, node, view, tracked, inspection: inspected } = examined;
  const isEtcdMemberHealthy =
    !node.etcd ||
    (isServing(view.etcd) &&
      (view.etcd?.members?.length ?? 0) > 1 &&
      (inspected.files.get(inspection.etcdDatabase(node))?.size ?? 0) > 0);
  const files = [
    ...strayManifests(node.layout, tracked, inspected),
    ...editedFiles(examined).map(({ path }) => path),
    ...(swapSources(examined).length > 0 ? [node.layout.kubeletConfig, node.layout.kubeletFlags] : []),
    ...(isEtcdMemberHealthy ? [] : [etcdSettingsPath(spec, node.layout), inspection.stateMarkerFiles.repair]),
  ];
  const logs = [
    ...[...inspected.units].flatMap(([unit, status]) => (inspection.isFailing(status) ? [unit] : [])),
    ...tracked.staticPods.filter((pod) => !inspected.running.has(pod)),
    ...(node.etcd && !isServing(view.etcd) ? [etcdUnitOrPod(spec, node.layout)] : []),
  ];
  return { files: [...new Set(files)], logs: [...new Set(logs)] };
}
