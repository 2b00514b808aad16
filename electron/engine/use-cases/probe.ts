import type { StoredHostFacts } from '../../../shared/contract/hosts.ts';
import { findBundleProblems, suggestBuildCommand } from '../../../shared/needs/doctor.ts';
import { buildInventory, formatInventory } from '../../../shared/needs/inventory.ts';
import { draftToDocument } from '../../../shared/spec/draft/document.ts';
import type { Inventory } from '../../../shared/model/inventory.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { parseSpecHosts } from '../../../shared/spec/hosts.ts';
import { parseSpec } from '../../../shared/spec/parse.ts';
import { localCommandLine } from '../../../shared/model/text/shell-quoting.ts';
import { writeDurably } from '../util/durable-file.ts';
import { openFleet } from '../hosts/fleet.ts';
import type { ConnectionContext } from '../hosts/connection-context.ts';
import { type SurveyProgressEvent, survey, surveyEach } from '../cluster/survey/survey.ts';
import { listInstalledPackages } from '../cluster/survey/installed-packages.ts';
import { saveSurveyedHosts } from '../workspace/seen-hosts.ts';
import { inspectBundle } from './bundles.ts';
import { currentDraft } from './drafts.ts';
import type { ClusterAccess } from './session.ts';
import type { Workspace } from './workspaces.ts';

export { readInventory } from '../bundle/inventory-file.ts';

/**
 * Collects the host inventory for building a bundle, and writes it to `outputPath` if set. Changes nothing on the hosts.
 * @throws {ProblemError} `ssh.*` and `root.*`, for every unreachable host
 */
export async function probeHosts(
  { spec, connectOptions }: ClusterAccess,
  outputPath: string | undefined,
  signal: AbortSignal,
  withInstalled = false,
): Promise<Inventory> {
  const fleet = await openFleet(spec, connectOptions, signal);
  try {
    const facts = await survey(spec, fleet, signal);
    const lists = withInstalled ? await listInstalledPackages(fleet, facts, signal) : undefined;
    const inventory = buildInventory(spec, facts, lists);
    if (outputPath !== undefined) await writeDurably(outputPath, formatInventory(inventory), 0o644);
    return inventory;
  } finally {
    await fleet.close();
  }
}

/** Lists what is missing from a bundle to install a spec on these hosts, and the command that builds a complete one. */
export async function diagnoseBundle(
  path: string,
  { spec, inventory }: { readonly spec: ClusterSpec; readonly inventory: Inventory },
  signal: AbortSignal,
): Promise<{ readonly problems: readonly Problem[]; readonly remedy: string }> {
  const { manifest } = await inspectBundle(path, signal);
  return {
    problems: findBundleProblems(manifest, spec, inventory.hosts),
    remedy: localCommandLine(suggestBuildCommand(manifest, inventory, spec)),
  };
}

/** The hosts to survey: to probe read-only for their facts, before there is a bundle. */
export interface SurveyRequest {
  /** The text of a spec, of which only the hosts must be complete; empty for the saved draft. */
  readonly spec: string;
  /** The names of the hosts; undefined for all. */
  readonly hosts: readonly string[] | undefined;
}

/** Probes each host as soon as it is connected. A host that fails does not stop the others. @throws {ProblemError} `spec.*` */
export async function surveyHosts(
  access: ConnectionContext & { readonly workspace: Workspace },
  { spec, hosts }: SurveyRequest,
  listener: (event: SurveyProgressEvent) => void,
  signal: AbortSignal,
): Promise<void> {
  const { workspace } = access;
  // JSON is valid YAML
  const all = parseSpecHosts(spec === '' ? JSON.stringify(draftToDocument(await currentDraft(workspace)).document) : spec);
  const nodes = all.nodes.filter(({ name }) => hosts?.includes(name) ?? true);
  const addresses = new Map(nodes.map(({ name, address }) => [name, address]));
  const probed: StoredHostFacts[] = [];
  const record = (event: SurveyProgressEvent) => {
    if (event.type === 'facts') probed.push({ host: event.host, address: addresses.get(event.host) ?? '', facts: event.facts });
    listener(event);
  };
  const parsed = parseSpec(spec);
  const fullSpec = 'spec' in parsed && nodes.length === all.nodes.length ? parsed.spec : undefined;
  try {
    await surveyEach({ ...all, nodes }, access, record, signal, fullSpec);
  } finally {
    // for a survey without a cluster, the facts are the only result
    if (probed.length > 0 && (await workspace.readDraft())?.purpose === 'survey')
      await saveSurveyedHosts(workspace.dir, probed, new Set(all.nodes.map(({ name }) => name)));
  }
}
