import { inventoryOf } from '../../needs/inventory.ts';
import { newestFor, type Newest } from '../../catalog/newest.ts';
import { newestOf, releases } from '../../catalog/releases.ts';
import type { Finding } from '../../preflight/check.ts';
import { runHostChecks } from '../../preflight/run.ts';
import { documentOf } from '../../spec/draft/document.ts';
import type { Draft } from '../../spec/draft/draft.ts';
import { validSpec } from '../../spec/draft/valid-part.ts';
import type { HostFacts } from '../../model/facts.ts';
import type { Inventory } from '../../model/inventory.ts';
import { arch, type Arch } from '../../model/scalars.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { surveyedSite } from '../../cluster/site.ts';
import { runnersOf } from '../../spec/system-verification.ts';

/** What can be reported about hosts before there is a bundle, whatever else the draft contains. */
export interface Survey {
  /** The newest Kubernetes that all of them can run, and why it is not a newer one. */
  readonly newest: Newest;
  /** Findings of the checks that only need facts about hosts, for the role of each host. */
  readonly findings: readonly Finding[];
  /** The inventory for building a bundle; undefined if no version runs on all hosts. */
  readonly inventory: Inventory | undefined;
}

/** @param cluster the workspace's uid: hosts of other clusters are reported */
export function surveyOf(draft: Draft, facts: ReadonlyMap<string, HostFacts>, cluster: string): Survey {
  const listed = new Set(draft.nodes.map(({ name }) => name.trim()));
  const known = new Map([...facts].filter(([name]) => listed.has(name)));
  const machine = prevailing([...known.values()]);
  const hosts = [...known].map(([name, host]) => ({ ...host, name }));
  const settings = hosts.some(({ cgroup }) => cgroup !== 'v2')
    ? specFor(draft, releases.map(newestOf).at(-1), machine)
    : undefined;
  const newest = newestFor(runnersOf(settings, hosts));
  const spec = specFor(draft, newest.version, machine);
  if (spec === undefined || known.size === 0) return { newest, findings: [], inventory: undefined };
  const nodes = spec.nodes.filter(({ name }) => known.has(name));
  return {
    newest,
    findings: runHostChecks(surveyedSite({ ...spec, nodes }, cluster, known)),
    inventory: newest.version === undefined ? undefined : inventoryOf(spec, known),
  };
}

/** The spec from the present input, with the newest version that all hosts can run; if there is none, with the oldest version. */
function specFor(draft: Draft, version: string | undefined, machine: Arch | undefined): ClusterSpec | undefined {
  const { document } = documentOf(draft);
  return validSpec({
    ...(machine && { arch: machine }),
    ...document,
    kubernetes: { version: version ?? releases.map(newestOf)[0] ?? '' },
  });
}

/** The most frequent architecture of the hosts. */
function prevailing(hosts: readonly HostFacts[]): Arch | undefined {
  const counted = arch.options.map((one) => ({ one, hosts: hosts.filter((host) => host.arch === one).length }));
  const [most] = counted.sort((a, b) => b.hosts - a.hosts);
  return most !== undefined && most.hosts > 0 ? most.one : undefined;
}
