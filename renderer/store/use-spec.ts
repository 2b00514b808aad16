import type { Finding, AutoFix } from '../../shared/preflight/check.ts';
import { isJoined } from '../../shared/preflight/joined.ts';
import { listAutoFixes } from '../../shared/preflight/fixes.ts';
import { runChecks } from '../../shared/preflight/run.ts';
import { signatureCheck, signatureFinding } from '../../shared/preflight/signature.ts';
import { withFrozenDefaults } from '../../shared/cluster/frozen-defaults.ts';
import { isDeployed, listJoiningNodes } from '../../shared/cluster/record.ts';
import type { Draft } from '../../shared/spec/draft/draft.ts';
import { draftToSpec, type DraftSpec } from '../../shared/spec/draft/to-spec.ts';
import type { HostFacts } from '../../shared/model/facts.ts';
import type { ClusterSpec } from '../../shared/spec/cluster-spec.ts';
import { assembleSite } from '../../shared/cluster/site.ts';
import { isNew as isUndeployedHost } from '../../shared/preflight/connectivity/attempts.ts';
import { type ConnectivityCheck, buildConnectivityCheck } from '../../shared/preflight/connectivity/check.ts';
import type { ClusterState } from './cluster.ts';
import { useDraft } from './use-cluster.tsx';
import { expectedScope } from '../../shared/cluster/pending.ts';
import { isPracticeBundle } from '../../shared/bundle/practice/practice.ts';
import { checks } from '../../shared/preflight/all.ts';

const specCache = new WeakMap<Draft, DraftSpec>();

/** Converts a draft (the wizard's input) to a spec, once for each version of the draft. */
export function cachedSpec(draft: Draft): DraftSpec {
  const cached = specCache.get(draft) ?? draftToSpec(draft);
  specCache.set(draft, cached);
  return cached;
}

/** The spec of the current draft, or its errors. */
export const useSpec = (): DraftSpec => cachedSpec(useDraft((draft) => draft));

/** The findings of the checks for the known hosts. */
export interface PreflightResult {
  readonly findings: readonly Finding[];
  /** Hosts of the spec without facts, or without a test of the customer's registry. */
  readonly uncheckedHosts: readonly string[];
  /** The unchecked hosts that the deployment needs: all of them, or only the joining ones for an existing cluster. */
  readonly uncheckedRequiredHosts: readonly string[];
  /** Computed lazily for the *Preflight checks* page: the sidebar does not need them, and must not delay a frame. */
  readonly details: () => PreflightDetails;
}

export interface PreflightDetails {
  /** The ids of the checks that did not run. */
  readonly skippedChecks: readonly string[];
  /** The ids of the checks that do not apply to this cluster, such as that of a registry that it does not use. */
  readonly inapplicableChecks: readonly string[];
  /** What the deployment will fix on the hosts automatically. */
  readonly autoFixes: readonly AutoFix[];
  /** The node-to-node connectivity results; absent if there is nothing to test. */
  readonly connectivity?: ConnectivityCheck | 'not-tried';
}

type CheckInputs = Pick<ClusterState, 'hosts' | 'bundle' | 'summary' | 'record'>;
const findingsCache = new WeakMap<ClusterSpec, CheckInputs & { readonly result: PreflightResult }>();

/** Runs the checks with the known facts, once for the sidebar and the page. They need at least one known master and a bundle. */
export function runPreflightChecks(spec: ClusterSpec, { hosts, bundle, summary, record }: CheckInputs): PreflightResult {
  const cached = findingsCache.get(spec);
  if (cached?.hosts === hosts && cached.bundle === bundle && cached.summary === summary && cached.record === record)
    return cached.result;
  const inputs = { hosts, bundle, summary, record };
  const result = computeFindings(spec, inputs);
  findingsCache.set(spec, { ...inputs, result });
  return result;
}

/** These checks query the cluster: the engine runs them while planning, and *Confirm* shows their findings. */
const planTimeChecks = ['settings', 'pod-security'];
/** These checks only apply to an existing cluster. */
const existingClusterChecks = ['identity', 'drift', 'new-masters'];

function computeFindings(spec: ClusterSpec, { hosts, bundle, summary, record: storedRecord }: CheckInputs): PreflightResult {
  const facts = new Map<string, HostFacts>();
  const needsRegistryTest = spec.registry?.kind === 'external';
  for (const [name, host] of hosts)
    if (host.state === 'probed' && (!needsRegistryTest || host.facts.registry !== undefined)) facts.set(name, host.facts);
  const uncheckedHosts = spec.nodes.filter(({ name }) => !facts.has(name)).map(({ name }) => name);
  if (bundle.state !== 'open' || !spec.nodes.some(({ name, roles }) => facts.has(name) && roles.includes('master')))
    return {
      findings: [],
      uncheckedHosts,
      uncheckedRequiredHosts: uncheckedHosts,
      details: () => ({ skippedChecks: [], inapplicableChecks: [], autoFixes: [] }),
    };
  // if all hosts were reinstalled, a new cluster is created
  const record =
    isDeployed(storedRecord) && [...facts.values()].some((one) => isJoined(one, summary.uid)) ? storedRecord : undefined;
  const joining = new Set(record && listJoiningNodes(spec, record));
  const nodes = spec.nodes.filter(({ name }) => facts.has(name) || (record !== undefined && !joining.has(name)));
  const cluster = record && { record, scope: expectedScope(withFrozenDefaults(spec, record), record) };
  const site = assembleSite({ ...withFrozenDefaults(spec, record), nodes }, summary.uid, facts, bundle.manifest, cluster);
  const findings = [
    ...bundle.signatureProblems.map(signatureFinding),
    ...runChecks(site).filter(({ check }) => !planTimeChecks.includes(check)),
  ];
  const details = (): PreflightDetails => {
    const connectivityCheck =
      site.nodes.length > 1 && site.nodes.some(isUndeployedHost) ? (buildConnectivityCheck(site) ?? 'not-tried') : undefined;
    return {
      skippedChecks: [
        ...planTimeChecks,
        ...(record ? [] : existingClusterChecks),
        ...(connectivityCheck === 'not-tried' ? ['connections'] : []),
      ],
      inapplicableChecks: [
        // a practice bundle has no signature
        ...(isPracticeBundle(bundle.manifest) ? [signatureCheck.id] : []),
        ...checks.filter(({ appliesTo }) => appliesTo?.(site) === false).map(({ id }) => id),
      ],
      autoFixes: listAutoFixes(spec, site.nodes),
      ...(connectivityCheck && { connectivity: connectivityCheck }),
    };
  };
  return {
    // The number of masters is only certain when all hosts are known.
    findings: uncheckedHosts.length === 0 ? findings : findings.filter(({ check }) => check !== 'quorum'),
    uncheckedHosts,
    uncheckedRequiredHosts: joining.size > 0 ? uncheckedHosts.filter((name) => joining.has(name)) : uncheckedHosts,
    details,
  };
}
