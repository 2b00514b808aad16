import { unacceptedBlockers } from '../../shared/preflight/accept.ts';
import { signatureFinding } from '../../shared/preflight/signature.ts';
import { endpointAddress } from '../../shared/spec/draft/document.ts';
import { lackingForNetwork } from '../../shared/spec/draft/secret-names.ts';
import { isOfNetwork } from '../features/network/of-network.ts';
import type { StepName } from '../router/route.ts';
import { acceptedIn } from '../store/accepted.ts';
import type { ClusterState, Verified } from '../store/cluster.ts';
import { findingsOf, specFrom } from '../store/use-spec.ts';
import { wasBegun } from '../store/was-begun.ts';

/** The state of a step in the sidebar. */
export type StepState = 'todo' | 'busy' | 'paused' | 'unknown' | 'attention' | 'done';

export type Known = Pick<
  ClusterState,
  'summary' | 'record' | 'draft' | 'kept' | 'bundle' | 'hosts' | 'surveying' | 'lost' | 'refused' | 'visited'
>;

/** The state of a step, from what the window knows of the cluster. */
export function stepState(step: StepName, known: Known): StepState {
  const state = foundState(step, known);
  // valid defaults are no decision: they are done once somebody has seen them
  const isUnseen = (step === 'network' || step === 'checks') && !known.visited.has(step) && !wasBegun(known.summary);
  return state === 'done' && isUnseen ? 'todo' : state;
}

function foundState(step: StepName, known: Known): StepState {
  switch (step) {
    case 'package':
      return bundleState(known);
    case 'nodes':
    case 'survey':
      return nodesState(known);
    case 'network':
      return networkState(known);
    case 'checks':
      return checksState(known);
    case 'confirm':
      return confirmState(known);
    case 'deploy':
      return runState(known);
    case 'hand-over':
      return 'todo';
  }
}

function confirmState({ refused, summary: { stage } }: Known): StepState {
  if (refused && stage !== 'running') return 'attention';
  return stage === 'draft' ? 'todo' : 'done';
}

const verification: Readonly<Record<Verified['state'], StepState>> = { 'going-on': 'busy', sound: 'done', failed: 'attention' };

function bundleState(known: Known): StepState {
  const { bundle } = known;
  switch (bundle.state) {
    case 'none':
      return 'todo';
    case 'opening':
      return 'busy';
    case 'failed':
      return 'attention';
    case 'open':
      if (unacceptedBlockers(bundle.distrusted.map(signatureFinding), acceptedIn(known)).length > 0) return 'attention';
      return verification[bundle.verified.state];
  }
}

/** Whether a deployment has reached and checked the hosts, or does so now. One that failed may not have. */
const wasChecked = ({ stands, stage }: Known['summary']): boolean => stands || stage === 'running' || stage === 'interrupted';

function nodesState({ draft, hosts, surveying, summary }: Known): StepState {
  if (draft.nodes.length === 0) return 'todo';
  if (hosts.size === 0 && wasChecked(summary)) return 'done';
  if (surveying) return 'busy';
  const states = [...hosts.values()].map(({ state }) => state);
  if (states.includes('failed')) return 'attention';
  return states.length >= draft.nodes.length ? 'done' : 'todo';
}

function networkState({ draft, kept, summary }: Known): StepState {
  if (endpointAddress(draft) === '') return 'todo';
  const made = specFrom(draft);
  const places = 'problems' in made ? made.problems.flatMap((wrong) => wrong.places) : [];
  return places.some(isOfNetwork) || lackingForNetwork(draft, kept, summary.stands).length > 0 ? 'attention' : 'done';
}

function checksState(known: Known): StepState {
  if (wasChecked(known.summary) && known.hosts.size === 0) return 'done';
  const made = specFrom(known.draft);
  if (!('spec' in made) || known.hosts.size === 0 || known.surveying) return 'todo';
  const { findings, lacking } = findingsOf(made.spec, known);
  if (unacceptedBlockers(findings, acceptedIn(known)).length > 0) return 'attention';
  return lacking.length === 0 ? 'done' : 'todo';
}

export function runState({ summary, lost }: Pick<Known, 'summary' | 'lost'>): StepState {
  switch (summary.stage) {
    case 'survey':
    case 'draft':
      return 'todo';
    case 'running':
      // without the engine its state is unknown
      if (lost) return 'unknown';
      return summary.run?.paused === true ? 'paused' : 'busy';
    case 'interrupted':
    case 'failed':
      return 'attention';
    case 'finished':
      return 'done';
  }
}
