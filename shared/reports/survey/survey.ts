import { buildInventory } from '../../needs/inventory.ts';
import { findNewestSupported, type NewestSupported } from '../../catalog/newest.ts';
import { latestPatchVersion, releases } from '../../catalog/releases.ts';
import type { Finding } from '../../preflight/check.ts';
import { runHostChecks } from '../../preflight/run.ts';
import { draftToDocument } from '../../spec/draft/document.ts';
import type { Draft } from '../../spec/draft/draft.ts';
import { validSpec } from '../../spec/draft/valid-part.ts';
import type { HostFacts } from '../../model/facts.ts';
import type { Inventory } from '../../model/inventory.ts';
import { arch, type Arch } from '../../model/scalars.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { assembleSurveyedSite } from '../../cluster/site.ts';
import { effectiveCapabilities } from '../../spec/system-verification.ts';

/** The result of probing hosts read-only before there is a bundle. The rest of the wizard's draft may still be invalid. */
export interface Survey {
  /** The newest Kubernetes that all hosts can run, and what rules out newer versions. */
  readonly newest: NewestSupported;
  /** Findings of the checks that only need facts about hosts, for the role of each host. */
  readonly findings: readonly Finding[];
  /** The inventory for building a bundle; undefined if no version runs on all hosts. */
  readonly inventory: Inventory | undefined;
}

/** @param cluster this cluster's uid, to report hosts that belong to another cluster */
export function buildSurvey(draft: Draft, facts: ReadonlyMap<string, HostFacts>, cluster: string): Survey {
  const listed = new Set(draft.nodes.map(({ name }) => name.trim()));
  const probedHosts = new Map([...facts].filter(([name]) => listed.has(name)));
  const commonArch = mostCommonArch([...probedHosts.values()]);
  const hosts = [...probedHosts].map(([name, host]) => ({ ...host, name }));
  const settings = hosts.some(({ cgroup }) => cgroup !== 'v2')
    ? buildSpec(draft, releases.map(latestPatchVersion).at(-1), commonArch)
    : undefined;
  const newest = findNewestSupported(effectiveCapabilities(settings, hosts));
  const spec = buildSpec(draft, newest.version, commonArch);
  if (spec === undefined || probedHosts.size === 0) return { newest, findings: [], inventory: undefined };
  const nodes = spec.nodes.filter(({ name }) => probedHosts.has(name));
  return {
    newest,
    findings: runHostChecks(assembleSurveyedSite({ ...spec, nodes }, cluster, probedHosts)),
    inventory: newest.version === undefined ? undefined : buildInventory(spec, probedHosts),
  };
}

/** Builds a spec from the draft with the newest version that all hosts can run, or with the oldest version if there is none. */
function buildSpec(draft: Draft, version: string | undefined, commonArch: Arch | undefined): ClusterSpec | undefined {
  const { document } = draftToDocument(draft);
  return validSpec({
    ...(commonArch && { arch: commonArch }),
    ...document,
    kubernetes: { version: version ?? releases.map(latestPatchVersion)[0] ?? '' },
  });
}

/** The most frequent architecture of the hosts. */
function mostCommonArch(hosts: readonly HostFacts[]): Arch | undefined {
  const counted = arch.options.map((architecture) => ({
    architecture,
    hosts: hosts.filter((host) => host.arch === architecture).length,
  }));
  const [top] = counted.sort((a, b) => b.hosts - a.hosts);
  return top !== undefined && top.hosts > 0 ? top.architecture : undefined;
}
