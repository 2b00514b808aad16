import { endpointChoices, registryChoices } from '../../components/chosen.ts';
import * as preparations from '../../components/preparations.ts';
import { etcdHealth, nodesReady, systemPodsReady } from '../../plan/steps/health-checks.ts';
import { renewalTimer } from '../../plan/steps/renewal.ts';
import { storeSettings } from '../../plan/steps/settings.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { scheduledBackup } from '../../plan/steps/backup.ts';
import * as core from '../../plan/steps/core.ts';
import type { Followed } from '../../cluster/changeable.ts';
import type { Scope } from '../../cluster/changes.ts';
import type { StepId } from '../../plan/plan.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { Site } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import { endpoint } from './components.ts';
import { packages } from './packages.ts';
import { reconfigure, rolledOut } from './reconfigure/reconfigure.ts';
import type { StepDraft } from './step.ts';

/**
 * Removes steps that the plan's purpose does not need. An existing cluster is not compared with what this version of Barque would
 * write today, so a changed template or another order of rows cannot restart anything in use. Removed steps count as done.
 */
export function inScope(site: Site, drafts: readonly StepDraft[]): StepDraft[] {
  const { scope } = site;
  const kept = scope.kind === 'create' ? drafts.filter((draft) => !isServing(scope, draft)) : followed(site, scope, drafts);
  const ids = new Set(kept.map(idOf));
  return kept.map((draft) => ({ ...draft, needs: (draft.needs ?? []).filter((id) => ids.has(id)) }));
}

/** The name of the node that a step is about. */
const nameIn = ({ node, of = node }: StepDraft): string => of.name;
const idOf = ({ kind, node, of = node }: StepDraft): StepId => stepId(kind, of);

/** A member of etcd that serves is never changed when a deployment is continued. */
const isServing = ({ serving }: Extract<Scope, { kind: 'create' }>, { kind, node }: StepDraft): boolean =>
  (kind === core.etcd || kind === core.etcdProgram) && serving.has(node.name);

const registrySteps = registryChoices.flatMap(({ steps }) => steps);

/** The steps of a deployment that carry a setting to a node that is there already; the other settings have steps of their own (reconfigure/). */
const carriedBy: Readonly<Partial<Record<Followed, readonly StepKind[]>>> = {
  // the first master is asked for it, or is no longer
  time: [core.firewall, preparations.time.step],
  packages: [preparations.packages.step],
  backup: [scheduledBackup],
  applications: [core.firewall, core.images, core.applications],
  mutualTrust: [core.trust, core.firewall],
  firewall: [core.firewall],
  hardening: [core.roles],
  selinux: [core.selinux],
  registry: [core.firewall, core.runtime, ...registrySteps, renewalTimer],
  'certificates.autoRenew': [renewalTimer],
  'certificates.validity.leaves': [renewalTimer],
  'runtime.classes': [core.runtime, core.applications],
  'merge.containerd': [core.runtime],
  // another bundle may have other images of the pod network
  'network.plugin.backend': [core.firewall, core.images],
  'network.plugin.port': [core.firewall, core.images],
};

/** The steps that a joining master has completed if its member of etcd is running; a member must not be started twice. */
const ofStarted: readonly StepKind[] = [core.etcdProgram, core.etcdPlace, core.etcd];

function followed(site: Site, scope: Extract<Scope, { kind: 'follow' }>, drafts: readonly StepDraft[]): StepDraft[] {
  const { away, masters } = site;
  const { joining, started, settings, left } = scope;
  const come = { nodes: joining.size > 0, masters: masters.some(({ name }) => joining.has(name)), always: true };
  const kinds = new Set<StepKind>([...settings].flatMap((setting) => carriedBy[setting] ?? []));
  // it removes what is no longer in the spec, and the masters keep the new one
  if (settings.size > 0) kinds.add(core.handOver);
  // a node that is offline would lose its lines in the list of trusted keys
  if (joining.size > 0 && away.length === 0) kinds.add(core.trust);
  const kept = drafts.flatMap((draft): StepDraft[] => {
    const { kind, phase, names } = draft;
    const name = nameIn(draft);
    if (phase === 'verify') return [];
    if (joining.has(name)) return started.has(name) && ofStarted.includes(kind) ? [] : [draft];
    if (kinds.has(kind)) return [draft];
    const isLeft = left.has(idOf(draft));
    if (names && (isLeft || come[names.whom])) return [{ ...draft, resources: names.resources }];
    return isLeft ? [draft] : [];
  });
  const healthChecks = drafts.filter(
    ({ phase, kind }) => phase === 'verify' && (kind !== etcdHealth || !away.some(({ master }) => master)),
  );
  const steps = inTurns(afterOthers(onceKnown(kept, joining)), joining);
  // what comes after the check that all nodes are Ready cannot come before these changes
  const before = steps.filter(({ phase }) => phase !== 'add-ons' && phase !== 'hand-over').map(idOf);
  const changes = reconfigure(site, scope, before);
  if (steps.length + changes.length === 0) return sideBySide(site, healthChecks);
  const rolled = rolledOut(site, changes);
  const after = [...changes, ...rolled].map(idOf);
  return [
    ...withStored(steps, changes),
    ...changes,
    ...rolled,
    ...healthChecks.map((draft) => (draft.kind === nodesReady ? { ...draft, needs: [...(draft.needs ?? []), ...after] } : draft)),
  ];
}

/** Where nothing is changed, no system pod is still to come. So their test does not wait for that of the nodes. */
function sideBySide({ first }: Site, healthChecks: readonly StepDraft[]): StepDraft[] {
  const [nodes, pods] = [stepId(nodesReady, first), stepId(systemPodsReady, first)];
  return healthChecks.map((draft) => {
    if (draft.kind === systemPodsReady) return { ...draft, needs: [] };
    return draft.needs?.includes(pods) === true ? { ...draft, needs: [nodes, ...draft.needs] } : draft;
  });
}

/** kubeadm gives a node that joins the settings that are stored then: the new ones. */
function withStored(steps: readonly StepDraft[], changes: readonly StepDraft[]): StepDraft[] {
  const stored = changes.filter(({ kind }) => kind === storeSettings).map(idOf);
  return steps.map((draft) => (draft.kind === core.join ? { ...draft, needs: [...(draft.needs ?? []), ...stored] } : draft));
}

/**
 * Steps on existing nodes that have to wait until all are online. Masters that are offline would keep an old spec. When nodes join,
 * offline nodes would miss the new names, and SSH keys are exchanged between all nodes.
 */
export function deferredForUnreachable(site: Site): StepId[] {
  const { away, nodes, masters, scope, trust } = site;
  if (scope.kind !== 'follow' || scope.joining.size + scope.settings.size === 0 || away.length === 0) return [];
  const kept = away.filter(({ master }) => master).map((node) => stepId(core.handOver, node));
  if (scope.joining.size === 0) return kept;
  const newMasters = masters.some(({ name }) => scope.joining.has(name));
  const lists = newMasters ? [...packages(site), ...endpoint(site)].filter(({ names }) => names?.whom === 'masters') : [];
  const kindsFor = ({ master }: NamedNode) => [
    ...new Set([core.prepare, core.firewall, ...lists.filter(({ node }) => node.master === master).map(({ kind }) => kind)]),
  ];
  return [
    ...kept,
    ...away.flatMap((node) => kindsFor(node).map((kind) => stepId(kind, node))),
    ...(trust === undefined ? [] : [...nodes, ...away].map((node) => stepId(core.trust, node))),
  ];
}

/** Lets joining nodes wait with a step until the existing nodes know them, if the step requires that. */
function onceKnown(drafts: readonly StepDraft[], joining: ReadonlySet<string>): StepDraft[] {
  const there = drafts.filter((draft) => !joining.has(nameIn(draft)));
  return drafts.map((draft) => {
    if (draft.names?.first !== true || !joining.has(nameIn(draft))) return draft;
    const others = there.filter(({ kind }) => kind === draft.kind).map(idOf);
    return { ...draft, needs: [...(draft.needs ?? []), ...others] };
  });
}

/** Applications need their images, ports and runtimes on all nodes, and a registry goes once no node asks it any more. */
function afterOthers(drafts: readonly StepDraft[]): StepDraft[] {
  const of = (wanted: StepKind) => drafts.filter(({ kind }) => kind === wanted).map(idOf);
  const more = new Map([
    [core.applications, [...of(core.images), ...of(core.firewall), ...of(core.runtime)]],
    [core.handOver, of(core.runtime)],
  ]);
  return drafts.map((draft) => ({ ...draft, needs: [...new Set([...(draft.needs ?? []), ...(more.get(draft.kind) ?? [])])] }));
}

/** Nobody depends on the load balancer of a worker but that worker. */
const ofMasters = endpointChoices.filter(({ runsOn }) => runsOn === undefined);
const startsAgain = new Set<StepKind>([core.runtime, ...registrySteps, ...ofMasters.flatMap(({ steps }) => steps)]);

/** Steps that restart a service on nodes in use run one node after the other. */
function inTurns(drafts: readonly StepDraft[], joining: ReadonlySet<string>): StepDraft[] {
  const last = new Map<StepKind, StepDraft>();
  return drafts.map((draft) => {
    if (joining.has(nameIn(draft)) || !startsAgain.has(draft.kind)) return draft;
    const before = last.get(draft.kind);
    last.set(draft.kind, draft);
    return before === undefined ? draft : { ...draft, needs: [...(draft.needs ?? []), stepId(before.kind, before.node)] };
  });
}
