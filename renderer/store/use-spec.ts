import type { Finding, AutoFix } from '../../shared/preflight/check.ts';
import { isJoined } from '../../shared/preflight/joined.ts';
import { autoFixesOf } from '../../shared/preflight/fixes.ts';
import { runChecks } from '../../shared/preflight/run.ts';
import { signatureFinding } from '../../shared/preflight/signature.ts';
import { withFrozenDefaults } from '../../shared/cluster/frozen-defaults.ts';
import { joiningIn } from '../../shared/cluster/record.ts';
import type { Draft } from '../../shared/spec/draft/draft.ts';
import { specOf, type DraftSpec } from '../../shared/spec/draft/spec.ts';
import type { HostFacts } from '../../shared/model/facts.ts';
import type { ClusterSpec } from '../../shared/spec/cluster-spec.ts';
import { siteOf } from '../../shared/cluster/site.ts';
import { isNew } from '../../shared/preflight/connectivity/attempts.ts';
import { type ConnectivityCheck, connectivityCheckOf } from '../../shared/preflight/connectivity/check.ts';
import type { ClusterState } from './cluster.ts';
import { useDraft } from './use-cluster.tsx';
import { expectedScope } from '../../shared/cluster/pending.ts';

const made = new WeakMap<Draft, DraftSpec>();

/** The spec of a draft, computed once for each version of it. */
export function specFrom(draft: Draft): DraftSpec {
  const known = made.get(draft) ?? specOf(draft);
  made.set(draft, known);
  return known;
}

/** The spec of the present draft, or its errors. */
export const useSpec = (): DraftSpec => specFrom(useDraft((draft) => draft));

/** The findings of the checks for the known hosts. */
export interface Findings {
  readonly findings: readonly Finding[];
  /** Hosts of the spec without facts, or without a test of the customer's registry. */
  readonly unknown: readonly string[];
  /** Those of them that a deployment needs: all, but where nodes join an existing cluster, only those. */
  readonly lacking: readonly string[];
  /** Computed when *Checks* shows them: the sidebar does not, and must not hold up a frame. */
  readonly details: () => Details;
}

export interface Details {
  /** The checks that were not made. */
  readonly unmade: readonly string[];
  /** What the deployment will correct on the hosts by itself. */
  readonly byItself: readonly AutoFix[];
  /** What the nodes reach of each other; absent where there is nothing to try. */
  readonly xray?: ConnectivityCheck | 'not-tried';
}

type Known = Pick<ClusterState, 'hosts' | 'bundle' | 'summary' | 'record'>;
const latest = new WeakMap<ClusterSpec, Known & { readonly found: Findings }>();

/** Runs the checks with the known facts, once for the sidebar and the page. They need at least one known master and a bundle. */
export function findingsOf(spec: ClusterSpec, { hosts, bundle, summary, record }: Known): Findings {
  const before = latest.get(spec);
  if (before?.hosts === hosts && before.bundle === bundle && before.summary === summary && before.record === record)
    return before.found;
  const known = { hosts, bundle, summary, record };
  const found = checked(spec, known);
  latest.set(spec, { ...known, found });
  return found;
}

/** These need answers of the cluster itself: the engine makes them with the plan, and *Confirm* shows what they find. */
const withThePlan = ['settings', 'pod-security'];
/** These have nothing to look at until there is a cluster. */
const ofStanding = ['identity', 'drift', 'new-masters'];

function checked(spec: ClusterSpec, { hosts, bundle, summary, record: kept }: Known): Findings {
  const facts = new Map<string, HostFacts>();
  const asks = spec.registry?.kind === 'external';
  for (const [name, host] of hosts)
    if (host.state === 'known' && (!asks || host.facts.registry !== undefined)) facts.set(name, host.facts);
  const unknown = spec.nodes.filter(({ name }) => !facts.has(name)).map(({ name }) => name);
  if (bundle.state !== 'open' || !spec.nodes.some(({ name, roles }) => facts.has(name) && roles.includes('master')))
    return { findings: [], unknown, lacking: unknown, details: () => ({ unmade: [], byItself: [] }) };
  // on hosts that were all installed anew, a new cluster is made
  const record = kept?.stage === 'standing' && [...facts.values()].some((one) => isJoined(one, summary.uid)) ? kept : undefined;
  const joining = new Set(record && joiningIn(spec, record));
  const nodes = spec.nodes.filter(({ name }) => facts.has(name) || (record !== undefined && !joining.has(name)));
  const cluster = record && { record, scope: expectedScope(withFrozenDefaults(spec, record), record) };
  const site = siteOf({ ...withFrozenDefaults(spec, record), nodes }, summary.uid, facts, bundle.manifest, cluster);
  const findings = [
    ...bundle.distrusted.map(signatureFinding),
    ...runChecks(site).filter(({ check }) => !withThePlan.includes(check)),
  ];
  const details = (): Details => {
    const connectivityCheck =
      site.nodes.length > 1 && site.nodes.some(isNew) ? (connectivityCheckOf(site) ?? 'not-tried') : undefined;
    return {
      unmade: [...withThePlan, ...(record ? [] : ofStanding), ...(connectivityCheck === 'not-tried' ? ['connections'] : [])],
      byItself: autoFixesOf(spec, site.nodes),
      ...(connectivityCheck && { xray: connectivityCheck }),
    };
  };
  return {
    // The number of masters is only certain when all hosts are known.
    findings: unknown.length === 0 ? findings : findings.filter(({ check }) => check !== 'quorum'),
    unknown,
    lacking: joining.size > 0 ? unknown.filter((name) => joining.has(name)) : unknown,
    details,
  };
}
