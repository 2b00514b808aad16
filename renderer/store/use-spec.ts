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

const specCache = new WeakMap<Draft, DraftSpec>();

/** The spec of a draft, computed once for each version of it. */
export function specFrom(draft: Draft): DraftSpec {
  const cached = specCache.get(draft) ?? specOf(draft);
  specCache.set(draft, cached);
  return cached;
}

/** The spec of the current draft, or its errors. */
export const useSpec = (): DraftSpec => specFrom(useDraft((draft) => draft));

/** The findings of the checks for the known hosts. */
export interface Findings {
  readonly findings: readonly Finding[];
  /** Hosts of the spec without facts, or without a test of the customer's registry. */
  readonly unknown: readonly string[];
  /** The unchecked hosts that the deployment needs: all of them, or only the joining ones for an existing cluster. */
  readonly lacking: readonly string[];
  /** Computed lazily for the *Checks* page: the sidebar does not need them, and must not delay a frame. */
  readonly details: () => Details;
}

export interface Details {
  /** The ids of the checks that did not run. */
  readonly unmade: readonly string[];
  /** What the deployment will fix on the hosts automatically. */
  readonly byItself: readonly AutoFix[];
  /** The node-to-node connectivity results; absent if there is nothing to test. */
  readonly xray?: ConnectivityCheck | 'not-tried';
}

type CheckInputs = Pick<ClusterState, 'hosts' | 'bundle' | 'summary' | 'record'>;
const findingsCache = new WeakMap<ClusterSpec, CheckInputs & { readonly found: Findings }>();

/** Runs the checks with the known facts, once for the sidebar and the page. They need at least one known master and a bundle. */
export function findingsOf(spec: ClusterSpec, { hosts, bundle, summary, record }: CheckInputs): Findings {
  const cached = findingsCache.get(spec);
  if (cached?.hosts === hosts && cached.bundle === bundle && cached.summary === summary && cached.record === record)
    return cached.found;
  const inputs = { hosts, bundle, summary, record };
  const result = computeFindings(spec, inputs);
  findingsCache.set(spec, { ...inputs, found: result });
  return result;
}

/** These checks query the cluster: the engine runs them while planning, and *Confirm* shows their findings. */
const planTimeChecks = ['settings', 'pod-security'];
/** These checks only apply to an existing cluster. */
const existingClusterChecks = ['identity', 'drift', 'new-masters'];

function computeFindings(spec: ClusterSpec, { hosts, bundle, summary, record: storedRecord }: CheckInputs): Findings {
  const facts = new Map<string, HostFacts>();
  const needsRegistryTest = spec.registry?.kind === 'external';
  for (const [name, host] of hosts)
    if (host.state === 'known' && (!needsRegistryTest || host.facts.registry !== undefined)) facts.set(name, host.facts);
  const uncheckedHosts = spec.nodes.filter(({ name }) => !facts.has(name)).map(({ name }) => name);
  if (bundle.state !== 'open' || !spec.nodes.some(({ name, roles }) => facts.has(name) && roles.includes('master')))
    return { findings: [], unknown: uncheckedHosts, lacking: uncheckedHosts, details: () => ({ unmade: [], byItself: [] }) };
  // if all hosts were reinstalled, a new cluster is created
  const record =
    storedRecord?.stage === 'standing' && [...facts.values()].some((one) => isJoined(one, summary.uid))
      ? storedRecord
      : undefined;
  const joining = new Set(record && joiningIn(spec, record));
  const nodes = spec.nodes.filter(({ name }) => facts.has(name) || (record !== undefined && !joining.has(name)));
  const cluster = record && { record, scope: expectedScope(withFrozenDefaults(spec, record), record) };
  const site = siteOf({ ...withFrozenDefaults(spec, record), nodes }, summary.uid, facts, bundle.manifest, cluster);
  const findings = [
    ...bundle.distrusted.map(signatureFinding),
    ...runChecks(site).filter(({ check }) => !planTimeChecks.includes(check)),
  ];
  const details = (): Details => {
    const connectivityCheck =
      site.nodes.length > 1 && site.nodes.some(isNew) ? (connectivityCheckOf(site) ?? 'not-tried') : undefined;
    return {
      unmade: [
        ...planTimeChecks,
        ...(record ? [] : existingClusterChecks),
        ...(connectivityCheck === 'not-tried' ? ['connections'] : []),
      ],
      byItself: autoFixesOf(spec, site.nodes),
      ...(connectivityCheck && { xray: connectivityCheck }),
    };
  };
  return {
    // The number of masters is only certain when all hosts are known.
    findings: uncheckedHosts.length === 0 ? findings : findings.filter(({ check }) => check !== 'quorum'),
    unknown: uncheckedHosts,
    lacking: joining.size > 0 ? uncheckedHosts.filter((name) => joining.has(name)) : uncheckedHosts,
    details,
  };
}
