import { unacceptedBlockers } from '../../shared/preflight/accept.ts';
import { signatureFinding } from '../../shared/preflight/signature.ts';
import { endpointAddress } from '../../shared/spec/draft/document.ts';
import type { FieldLocation } from '../../shared/spec/draft/field-location.ts';
import { findMissingNetworkSecrets } from '../../shared/spec/draft/secret-names.ts';
import { isNetworkScreenField } from '../features/network/screen-fields.ts';
import { bundleStep, type StepName } from '../router/route.ts';
import { currentAcceptances } from '../store/accepted.ts';
import { isClusterDeployed, hasDeploymentStarted, type ClusterState, type BundleVerification } from '../store/cluster.ts';
import { runPreflightChecks, cachedSpec } from '../store/use-spec.ts';

/** The state of a step in the sidebar. */
export type StepState = 'todo' | 'busy' | 'paused' | 'unknown' | 'attention' | 'done';

export type WizardState = Pick<
  ClusterState,
  | 'summary'
  | 'record'
  | 'draft'
  | 'storedSecrets'
  | 'bundle'
  | 'hosts'
  | 'surveying'
  | 'isDisconnected'
  | 'isPlanRefused'
  | 'visited'
>;

/** Derives a wizard step's state from the cluster store. */
export function stepState(step: StepName, cluster: WizardState): StepState {
  const state = deriveState(step, cluster);
  // valid defaults only count as done once the user has seen them
  const isUnvisited =
    (step === 'network' || step === 'checks') && !cluster.visited.has(step) && !hasDeploymentStarted(cluster.summary);
  return state === 'done' && isUnvisited ? 'todo' : state;
}

function deriveState(step: StepName, cluster: WizardState): StepState {
  switch (step) {
    case bundleStep:
      return bundleState(cluster);
    case 'nodes':
    case 'survey': // probing the hosts before there is a bundle
      return nodesState(cluster);
    case 'network':
      return networkState(cluster);
    case 'checks':
      return checksState(cluster);
    case 'confirm':
      return confirmState(cluster);
    case 'deploy':
      return runState(cluster);
    case 'hand-over':
      return 'todo';
  }
}

function confirmState({ isPlanRefused, summary: { stage } }: WizardState): StepState {
  if (isPlanRefused && stage !== 'running') return 'attention';
  return stage === 'draft' ? 'todo' : 'done';
}

const verification: Readonly<Record<BundleVerification['state'], StepState>> = {
  verifying: 'busy',
  valid: 'done',
  failed: 'attention',
};

function bundleState(cluster: WizardState): StepState {
  const { bundle } = cluster;
  switch (bundle.state) {
    case 'none':
      return 'todo';
    case 'opening':
      return 'busy';
    case 'failed':
      return 'attention';
    case 'open':
      if (unacceptedBlockers(bundle.signatureProblems.map(signatureFinding), currentAcceptances(cluster)).length > 0)
        return 'attention';
      return verification[bundle.verified.state];
  }
}

/** Whether a deployment has checked the hosts or is checking them. A failed deployment may not have got that far. */
const wasChecked = ({ stands: isDeployed, stage }: WizardState['summary']): boolean =>
  isDeployed || stage === 'running' || stage === 'interrupted';

function nodesState({ draft, hosts, surveying: isProbingHosts, summary }: WizardState): StepState {
  if (draft.nodes.length === 0) return 'todo';
  if (hosts.size === 0 && wasChecked(summary)) return 'done';
  if (isProbingHosts) return 'busy';
  const states = [...hosts.values()].map(({ state }) => state);
  if (states.includes('failed')) return 'attention';
  if (states.length < draft.nodes.length) return 'todo';
  return errorLocations(draft).some(({ node }) => node !== undefined) ? 'attention' : 'done';
}

function errorLocations(draft: WizardState['draft']): FieldLocation[] {
  const draftSpec = cachedSpec(draft);
  return 'problems' in draftSpec ? draftSpec.problems.flatMap((problem) => problem.locations) : [];
}

function networkState({ draft, storedSecrets, summary }: WizardState): StepState {
  if (endpointAddress(draft) === '') return 'todo';
  return errorLocations(draft).some(isNetworkScreenField) ||
    findMissingNetworkSecrets(draft, storedSecrets, isClusterDeployed(summary)).length > 0
    ? 'attention'
    : 'done';
}

function checksState(cluster: WizardState): StepState {
  if (wasChecked(cluster.summary) && cluster.hosts.size === 0) return 'done';
  const draftSpec = cachedSpec(cluster.draft);
  if (!('spec' in draftSpec) || cluster.hosts.size === 0 || cluster.surveying) return 'todo';
  const { findings, uncheckedRequiredHosts: missingHosts } = runPreflightChecks(draftSpec.spec, cluster);
  if (unacceptedBlockers(findings, currentAcceptances(cluster)).length > 0) return 'attention';
  return missingHosts.length === 0 ? 'done' : 'todo';
}

export function runState({ summary, isDisconnected }: Pick<WizardState, 'summary' | 'isDisconnected'>): StepState {
  switch (summary.stage) {
    case 'survey':
    case 'draft':
      return 'todo';
    case 'running':
      // without a connection to the engine, the run's state is unknown
      if (isDisconnected) return 'unknown';
      return summary.run?.paused === true ? 'paused' : 'busy';
    case 'interrupted':
    case 'failed':
      return 'attention';
    case 'finished':
      return 'done';
  }
}
