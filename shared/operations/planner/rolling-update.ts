import { endpointOf } from '../../components/chosen.ts';
import { layout } from '../../model/layout.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { DrainedResource } from '../../plan/resources/drained.ts';
import { healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import * as leaving from '../../plan/steps/leaving.ts';
import type { Phase, StepId } from '../../plan/plan.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { etcdClientPkiOf } from './etcd.ts';
import { api, healthCheck, type RenewalSite } from './renew/parts.ts';
import type { StepDraft } from './step.ts';

export interface RollingUpdate {
  readonly phase: Phase;
  /** The step that changes a node. */
  readonly kind: StepKind;
  /** The step that returns it to service. */
  readonly back: StepKind;
  /** What the first node waits for. */
  readonly needs: readonly StepId[];
  /** Evicts a node's pods before it is changed. A plan can have only one update that drains. */
  readonly drain?: Pick<DrainedResource, 'losesPods' | 'timeoutSeconds'>;
  /** Lets the update proceed under etcd's NOSPACE alarm, when no API server may be ready and no master takes the VIP. */
  readonly despiteNospace?: true;
}

/** What is done to one node. A node without changes is only returned to service, which an interrupted run may have left undone. */
export interface NodeTurn {
  /** Whether the changes interrupt a master's API server. */
  readonly releasesVip: boolean;
  /** Changes that interrupt a master's etcd member. They come first. */
  readonly etcdChanges?: readonly Resource[];
  readonly changes?: readonly Resource[];
  /** What must hold before the next node has its turn. They run on the node if it is a master, else on the first master. */
  readonly healthChecks?: readonly Resource[];
}

/**
 * Updates one node after the other: drain if asked, release the VIP, move etcd's leader, change, check health, return to service.
 * The drain is first because a disruption budget can block it for longer than the VIP stays released.
 */
export const rollingUpdate = (
  site: RenewalSite,
  nodes: readonly SiteNode[],
  update: RollingUpdate,
  turnOf: (node: SiteNode) => NodeTurn,
): StepDraft[] =>
  nodes.flatMap((node, i) => {
    const previous = nodes[i - 1];
    const needs = previous ? [stepId(update.back, previous)] : update.needs;
    return turnSteps(site, node, { ...update, needs }, turnOf(node));
  });

function turnSteps(site: RenewalSite, node: SiteNode, update: RollingUpdate, turn: NodeTurn): StepDraft[] {
  const { phase, kind, back, needs, drain, despiteNospace } = update;
  const { releasesVip, etcdChanges = [], changes = [], healthChecks = [] } = turn;
  const { aside } = endpointOf(site.spec.endpoint);
  const pki = etcdClientPkiOf(site.spec);
  const others = site.masters.filter((master) => master !== node);
  const lenient = despiteNospace && { unlessNospace: pki };
  const ready = (masters: readonly SiteNode[]): Resource => ({
    ...healthCheck({ name: 'api-servers-ready', servers: masters.map((master) => api(site, master)) }, 120),
    ...lenient,
  });
  const quorum = (seconds: number): Resource =>
    healthCheck({ name: 'etcd-quorum', members: site.masters.length, pki, ...(despiteNospace && { despiteNospace }) }, seconds);

  const hasPeers = node.master && others.length > 0;
  const vipReleased =
    hasPeers && releasesVip ? [ready(others), ...(aside ? [{ ...healthCheck(aside.proof, 60), ...lenient }] : [])] : [];
  const leaderMoved = hasPeers ? [healthCheck({ name: 'follows', pki }, 60)] : [];
  const etcdChanged =
    node.master && etcdChanges.length > 0
      ? [quorum(despiteNospace ? 120 : 60), ...leaderMoved, ...etcdChanges, quorum(120)]
      : etcdChanges;
  const returned = [
    ...(node.master ? [...(aside?.back ?? []), ready([node])] : []),
    ...(drain ? [healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240), uncordoned(node)] : []),
    // after the uncordon: system pods may have no other node to run on
    ...healthChecks,
  ];

  // only masters have credentials for kubectl
  const onMaster = { phase, node: node.master ? node : site.first, of: node };
  const drains = drain !== undefined && etcdChanges.length + changes.length > 0;
  const draining: StepDraft[] = drains
    ? [
        {
          ...onMaster,
          kind: leaving.drain,
          needs,
          resources: [cordoned(node), { kind: 'drained', node: node.hostname, isOff: false, ...drain }],
        },
      ]
    : [];
  return [
    ...draining,
    {
      phase,
      kind,
      node,
      needs: drains ? [stepId(leaving.drain, node)] : needs,
      resources: [...vipReleased, ...etcdChanged, ...changes],
    },
    { ...onMaster, kind: back, needs: [stepId(kind, node)], resources: returned },
  ];
}

/** Marks the nodes that Barque has cordoned. It is set and removed in the same request as the cordon, so it survives any interruption. */
const cordonLabel = 'barque-cordoned';

/** Leaves a node that is cordoned already without the label. */
const cordoned = (node: SiteNode): CommandResource =>
  nodePatched(node, 'cordon', { field: '.spec.unschedulable', wanted: 'true' }, [
    { op: 'test', path: '/spec/unschedulable', value: null },
    { op: 'add', path: '/spec/unschedulable', value: true },
    { op: 'add', path: `/metadata/labels/${cordonLabel}`, value: 'true' },
  ]);

/** Leaves a node without the label cordoned. */
const uncordoned = (node: SiteNode): CommandResource =>
  nodePatched(node, 'uncordon', { field: `.metadata.labels.${cordonLabel}`, wanted: '' }, [
    { op: 'remove', path: `/metadata/labels/${cordonLabel}` },
    { op: 'add', path: '/spec/unschedulable', value: false },
  ]);

/** Applies a JSON patch to the Node object unless the field has the wanted value. */
function nodePatched(
  { hostname }: SiteNode,
  unit: string,
  { field, wanted }: { readonly field: string; readonly wanted: string },
  patch: readonly object[],
): CommandResource {
  const kubectl = [`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf, '--request-timeout=10s'];
  return {
    kind: 'command',
    unit,
    argv: [...kubectl, 'patch', 'node', hostname, '--type=json', '--patch', JSON.stringify(patch)],
    done: [...kubectl, 'get', 'node', hostname, '-o', `jsonpath=value={${field}}`],
    donePrints: `value=${wanted}`,
    timeoutSeconds: 60,
    undo: 'none-needed',
  };
}
