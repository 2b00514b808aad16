import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { z } from 'zod';
import { acceptance } from '../../../../shared/spec/draft/draft.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { outsideUrl } from '../../../../shared/spec/resolve.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { PresentHealth } from '../../../../shared/reports/health.ts';
import { finishingRun, isRepair, type Report } from '../../../../shared/reports/report.ts';
import type { RunState } from '../../../../shared/operations/run/state.ts';
import * as core from '../../../../shared/plan/steps/core.ts';
import { openBundle } from '../../bundle/bundle.ts';
import { summariesOf } from '../../cluster/certificates/summaries.ts';
import { readOwnJson, readPlain } from '../../util/own-file.ts';
import { savedCertificates } from '../../cluster/material/cluster-material.ts';
import { latestDeployRequest, readRunRequest } from '../../workspace/journal/run-request.ts';
import { runState } from '../../workspace/journal/run-state.ts';
import { readKeyRecords } from '../../workspace/key-custody/records.ts';
import { readScan } from '../../workspace/scan.ts';
import { readConnectivityChecks } from '../../workspace/connectivity-checks.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { finding } from '../../../../shared/contract/plans.ts';
import { type Accepted, type Tested, testsOf } from '../../../../shared/reports/records.ts';
import { checksFileOf, readChecks } from '../../workspace/journal/saved-checks.ts';
import { readOwner } from '../../workspace/owner.ts';
import { choiceOf, networkChoices } from '../../../../shared/components/chosen.ts';
import { unusedImages } from '../../../../shared/needs/unused-images.ts';
import { type RunName, runNameOf } from '../../../../shared/operations/requests.ts';
import { readProject } from '../../workspace/project.ts';
import { endpointHostAddress, endpointHostRows } from '../../../../shared/spec/endpoint-hosts.ts';

/** The content of a cluster's report, from a health check that was just made and from its workspace. The vault stays locked. */
export async function gatherReport(
  workspace: Workspace,
  spec: ClusterSpec,
  health: PresentHealth,
  signal: AbortSignal,
): Promise<Report> {
  const { network } = spec;
  const request = await latestDeployRequest(workspace);
  const { erased } = await readKeyRecords(workspace.dir);
  const runs: RunState[] = [];
  const unreadable: string[] = [];
  const operations = new Map<string, RunName>();
  for (const run of await workspace.runs()) {
    const asked = await readRunRequest(workspace, run).catch(() => undefined);
    if (asked) operations.set(run, runNameOf(asked));
    const state = await runState(workspace, run, signal).catch((error: unknown) => {
      // damaged old journals must not prevent a hand-over
      if (error instanceof ProblemError && error.problems[0].code === 'run.journal-broken') return undefined;
      throw error;
    });
    if (state === undefined) unreadable.push(run);
    else if (state.startedAt !== undefined) runs.push(state);
  }
  const hardware = await hardwareIn(workspace, spec, runs);
  const now = new Date();
  return {
    made: { at: now.getTime(), offset: -now.getTimezoneOffset() },
    health,
    cluster: {
      name: spec.name,
      kubernetes: spec.kubernetes.version,
      etcd: spec.etcd.topology,
      endpoint: outsideUrl(spec),
    },
    practice: workspace.cluster.practice === true,
    networks: {
      pods: network.podSubnet,
      services: network.serviceSubnet,
      dnsDomain: network.dnsDomain,
      plugin: choiceOf(networkChoices, network.plugin.kind).name,
    },
    project: await readProject(workspace.dir),
    operations,
    nodes: spec.nodes.map(({ name, address, nodeAddress = address, roles }) => ({
      name,
      address: nodeAddress,
      roles,
      hardware: hardware.get(name),
    })),
    endpointHosts: endpointHostRows(spec).map((row) => ({
      name: row.name,
      address: endpointHostAddress(row),
      roles: [spec.endpoint.kind],
    })),
    versions: await versionsOf(request?.bundle, spec, signal),
    certificates: summariesOf(spec, await savedCertificates(workspace)),
    runs,
    unreadable,
    checked: await checksIn(workspace, runs),
    tested: await testsIn(workspace, runs),
    owner: await readOwner(workspace.dir),
    accepted: await acceptedIn(workspace),
    xrays: await readConnectivityChecks(workspace.dir),
    scan: await readScan(workspace.dir),
    erasure: erased && { at: erased.at, by: erased.by, erased: [...erased.secrets, ...erased.files] },
  };
}

const digestOf = async (path: string): Promise<string> =>
  createHash('sha256')
    .update((await readPlain(path)) ?? '')
    .digest('hex');

/** The checks before nodes last joined, or else the latest: many of them leave out nodes that are in the cluster already. */
async function checksIn(workspace: Workspace, runs: readonly RunState[]): Promise<Report['checked']> {
  const titles = [core.init.title, core.join.title];
  const joining = runs.filter(({ steps }) =>
    [...steps].some(({ title, status }) => titles.includes(title) && status === 'changed'),
  );
  // an apply that was only a repair has made no preflight checks
  for (const { run } of [...runs.filter((one) => !isRepair(one)), ...joining].reverse()) {
    const kept = await readChecks(workspace, run);
    if (kept) return { run, checks: kept.checks, findings: kept.findings, digest: await digestOf(checksFileOf(workspace, run)) };
  }
  return undefined;
}

/** Each node as it was last seen: one that is unreachable is not in the latest run. */
async function hardwareIn(workspace: Workspace, { nodes }: ClusterSpec, runs: readonly RunState[]) {
  const hardware = new Map<string, Report['nodes'][number]['hardware']>();
  for (const { run } of runs.toReversed()) {
    for (const { name, facts } of (await readChecks(workspace, run))?.hosts ?? [])
      if (!hardware.has(name)) hardware.set(name, facts);
    if (nodes.every(({ name }) => hardware.has(name))) break;
  }
  return hardware;
}

async function testsIn(workspace: Workspace, runs: readonly RunState[]): Promise<Tested[]> {
  const tests = testsOf(finishingRun(runs), runs);
  const digests = new Map<string, string>();
  for (const { run } of tests) if (!digests.has(run)) digests.set(run, await digestOf(workspace.journalOf(run)));
  return tests.map((test) => ({ ...test, digest: digests.get(test.run) ?? '' }));
}

const taken = z.array(z.looseObject({ acceptance, finding: finding.optional().catch(undefined) }));

/** What was accepted in any run, the latest reason of each; a later package does not undo it. */
async function acceptedIn(workspace: Workspace): Promise<Report['accepted']> {
  const found = new Map<string, Accepted>();
  for (const run of await workspace.runs())
    for (const { acceptance: one, finding: about } of (await readOwnJson(
      join(workspace.dir, 'runs', run, 'accepted.json'),
      taken,
    )) ?? [])
      found.set(`${one.code} ${one.host ?? ''}`, { ...one, problem: about?.problem });
  return [...found.values()];
}

/** The parts of the latest bundle that the cluster uses; if the bundle is gone, what the spec says about versions. */
async function versionsOf(dir: string | undefined, spec: ClusterSpec, signal: AbortSignal): Promise<Report['versions']> {
  const kubernetes = { name: 'Kubernetes', version: spec.kubernetes.version };
  const bundle = dir === undefined ? undefined : await openBundle(dir, signal).catch(() => undefined);
  await bundle?.close();
  const unused = unusedImages(spec, bundle?.manifest.parts ?? []);
  const parts = (bundle?.manifest.parts ?? [])
    .filter((part) => part.arch !== 'any')
    .map((part) => {
      if ('version' in part) return { name: part.name, version: part.version };
      const colon = part.name.lastIndexOf(':');
      return { name: part.name.slice(0, colon), version: part.name.slice(colon + 1) };
    })
    .filter(({ name }) => !unused.has(name));
  // once for all architectures
  const distinct = [...new Map(parts.map((part) => [`${part.name} ${part.version}`, part])).values()];
  return [kubernetes, ...distinct.sort((a, b) => (a.name < b.name ? -1 : 1))];
}
