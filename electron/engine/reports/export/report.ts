import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { z } from 'zod';
import { acceptance } from '../../../../shared/spec/draft/draft.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { withFrozenDefaults } from '../../../../shared/cluster/frozen-defaults.ts';
import { clusterSubnets } from '../../../../shared/spec/dual-stack.ts';
import { externalApiUrl } from '../../../../shared/spec/resolve.ts';
import type { CurrentHealth } from '../../../../shared/reports/health.ts';
import { findLatestFullRun, isRepair, type Report } from '../../../../shared/reports/report.ts';
import type { RunState } from '../../../../shared/operations/run/state.ts';
import { openBundle } from '../../bundle/bundle.ts';
import { summarizeCertificates } from '../../cluster/certificates/summaries.ts';
import { openRegularFile, readChunks, readOwnedJson } from '../../util/owned-file.ts';
import { loadCertificates } from '../../cluster/material/cluster-material.ts';
import { latestDeployRequest } from '../../workspace/journal/run-request.ts';
import { readKeyRecords } from '../../workspace/key-custody/records.ts';
import { readScan } from '../../workspace/scan.ts';
import { readConnectivityChecks } from '../../workspace/connectivity-checks.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { finding } from '../../../../shared/contract/plans.ts';
import { type AcceptedFinding, type TestRecord, listRunTests } from '../../../../shared/reports/records.ts';
import { checksFileOf, readChecks } from '../../workspace/journal/saved-checks.ts';
import { readOwner } from '../../workspace/owner.ts';
import { findChoice, networkChoices } from '../../../../shared/components/chosen.ts';
import { listInstalledParts } from '../../../../shared/needs/installed-parts.ts';
import { readProject } from '../../workspace/project.ts';
import { endpointHostAddress, endpointHostsAsNodes } from '../../../../shared/spec/endpoint-hosts.ts';
import { readRecord } from '../../workspace/record.ts';
import { hasJoinedNodes, readReportRuns } from './report-runs.ts';

/**
 * Gathers a cluster's report from a fresh health check and the workspace. The vault stays locked.
 * @param utcOffset the reader's time zone, in minutes east of UTC; by default this machine's
 */
export async function gatherReport(
  workspace: Workspace,
  spec: ClusterSpec,
  health: CurrentHealth,
  signal: AbortSignal,
  utcOffset = -new Date().getTimezoneOffset(),
): Promise<Report> {
  const { network } = spec;
  const request = await latestDeployRequest(workspace);
  const { erased } = await readKeyRecords(workspace.dir);
  const { history, runs, operations, unreadable } = await readReportRuns(workspace, signal);
  const hardware = await collectHardware(workspace, spec, history);
  // a damaged record must not prevent a handover
  const record = await readRecord(workspace.dir).catch(() => undefined);
  const frozen = withFrozenDefaults(spec, record);
  return {
    generatedAt: { at: Date.now(), offset: utcOffset },
    health,
    cluster: {
      name: spec.name,
      kubernetes: spec.kubernetes.version,
      etcd: spec.etcd.topology,
      endpoint: externalApiUrl(spec),
    },
    practice: workspace.cluster.practice === true,
    networks: {
      pods: clusterSubnets(frozen, 'podSubnet').join(', '),
      services: clusterSubnets(frozen, 'serviceSubnet').join(', '),
      dnsDomain: network.dnsDomain,
      plugin: findChoice(networkChoices, network.plugin.kind).name,
    },
    backup: (record?.spec ?? frozen).backup || undefined,
    project: await readProject(workspace.dir),
    operations,
    nodes: frozen.nodes.map(({ name, address, nodeAddress = address, nodeAddressV6, roles }) => ({
      name,
      hostname: record?.nodes.find((node) => node.name === name)?.hostname,
      address: nodeAddress,
      addressV6: nodeAddressV6,
      roles,
      hardware: hardware.get(name),
    })),
    endpointHosts: endpointHostsAsNodes(spec).map((host) => ({
      name: host.name,
      address: endpointHostAddress(host),
      roles: [spec.endpoint.kind],
    })),
    versions: await readVersions(request?.bundle, spec, signal),
    certificates: summarizeCertificates(frozen, await loadCertificates(workspace)),
    history,
    runs,
    unreadable,
    preflight: await findPreflightResults(workspace, runs),
    testRecords: await collectTests(workspace, runs),
    owner: await readOwner(workspace.dir),
    accepted: await collectAcceptances(workspace),
    connectivityChecks: await readConnectivityChecks(workspace.dir),
    scan: await readScan(workspace.dir),
    erasure: erased && { at: erased.at, by: erased.by, erased: [...erased.secrets, ...erased.files] },
  };
}

async function hashFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  await using file = await openRegularFile(path);
  if (file) for await (const chunk of readChunks(path, file)) hash.update(chunk);
  return hash.digest('hex');
}

/** The preflight results of the last run in which nodes joined, or else the latest: many checks skip existing nodes. */
async function findPreflightResults(workspace: Workspace, runs: readonly RunState[]): Promise<Report['preflight']> {
  const joinRuns = runs.filter(hasJoinedNodes);
  // an apply that only repaired ran no preflight checks
  for (const { run } of [...runs.filter((state) => !isRepair(state)), ...joinRuns].reverse()) {
    const saved = await readChecks(workspace, run);
    if (saved)
      return { run, checks: saved.checks, findings: saved.findings, digest: await hashFile(checksFileOf(workspace, run)) };
  }
  return undefined;
}

/** The latest known hardware of each node; an unreachable node is missing from the latest run. */
async function collectHardware(workspace: Workspace, { nodes }: ClusterSpec, runs: Report['history']) {
  const hardware = new Map<string, Report['nodes'][number]['hardware']>();
  for (const { run } of runs.toReversed()) {
    for (const { name, facts } of (await readChecks(workspace, run))?.hosts ?? [])
      if (!hardware.has(name)) hardware.set(name, facts);
    if (nodes.every(({ name }) => hardware.has(name))) break;
  }
  return hardware;
}

async function collectTests(workspace: Workspace, runs: readonly RunState[]): Promise<TestRecord[]> {
  const tests = listRunTests(findLatestFullRun(runs), runs);
  const digests = new Map<string, string>();
  for (const { run } of tests) if (!digests.has(run)) digests.set(run, await hashFile(workspace.journalOf(run)));
  return tests.map((test) => ({ ...test, digest: digests.get(test.run) ?? '' }));
}

const acceptedFile = z.array(z.looseObject({ acceptance, finding: finding.optional().catch(undefined) }));

/** The findings accepted in any run, each with its latest reason; they stay listed after a change of bundle. */
async function collectAcceptances(workspace: Workspace): Promise<Report['accepted']> {
  const latest = new Map<string, AcceptedFinding>();
  for (const run of await workspace.runs())
    for (const { acceptance: accepted, finding: acceptedFinding } of (await readOwnedJson(
      join(workspace.dir, 'runs', run, 'accepted.json'),
      acceptedFile,
    )) ?? [])
      latest.set(`${accepted.code} ${accepted.host ?? ''}`, { ...accepted, problem: acceptedFinding?.problem });
  return [...latest.values()];
}

/** The versions of the latest bundle's parts that the cluster uses; only the Kubernetes version if it cannot be opened. */
async function readVersions(dir: string | undefined, spec: ClusterSpec, signal: AbortSignal): Promise<Report['versions']> {
  const kubernetes = { name: 'Kubernetes', version: spec.kubernetes.version };
  const bundle = dir === undefined ? undefined : await openBundle(dir, signal).catch(() => undefined);
  await bundle?.close();
  const parts = (bundle ? listInstalledParts(spec, bundle.manifest) : [])
    .filter((part) => part.arch !== 'any')
    .map((part) => {
      if ('version' in part) return { name: part.name, version: part.version };
      const colon = part.name.lastIndexOf(':');
      return { name: part.name.slice(0, colon), version: part.name.slice(colon + 1) };
    });
  // once for all architectures
  const distinct = [...new Map(parts.map((part) => [`${part.name} ${part.version}`, part])).values()];
  return [kubernetes, ...distinct.sort((a, b) => (a.name < b.name ? -1 : 1))];
}
