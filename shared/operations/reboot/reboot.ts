import type { SiteNode } from '../../cluster/site.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import { healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnToService } from '../../plan/steps/leaving.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { FoundCluster, Planner } from '../operation.ts';
import { idsOf } from '../planner/components.ts';
import { cordonedNodes, cordonsQuery, drainCosts, drainOf, drainQueries, unfinishedFirst } from '../planner/drain.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { etcdQuorum, healthCheck } from '../planner/restart.ts';
import {
  apiOutage,
  leaderLast,
  nodePodsReady,
  type NodeTurn,
  rollingUpdate,
  uncordonAfterFailedDrain,
} from '../planner/rolling-update.ts';
import type { StepDraft } from '../planner/step.ts';
import { unreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import { unknownNodes } from '../unknown-nodes.ts';
import type { RebootRequest } from './request.ts';
import * as kinds from './steps.ts';
import { monitoringOf, servicesQuery } from '../planner/monitoring.ts';
import type { HostQuery } from '../queries.ts';
import { barqueFiles } from '../../model/layout.ts';

/** What was done to a host for a request: it survives the reboot. */
const progress = `${barqueFiles.state}/reboot`;
/** Exists from the request of a reboot until the host has booted, because /run is in memory. */
const pending = `${barqueFiles.run}/reboot-pending`;
/** An operating system's update over a slow line. */
const commandSeconds = 3600;

const isChosen = ({ nodes = [] }: RebootRequest, name: string): boolean => nodes.length === 0 || nodes.includes(name);
const chosen = ({ nodes }: FoundCluster, request: RebootRequest): SiteNode[] =>
  nodes.filter(({ name }) => isChosen(request, name));

const requestedQuery = ({ name }: SiteNode, { ordered }: RebootRequest): HostQuery => ({
  host: name,
  argv: ['test', '-f', `${progress}/${ordered}`],
});
const pendingQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: ['test', '-f', pending] });

/** Reboots nodes one after the other: workers first, so that a bad kernel shows before it reaches a master, and etcd's leader last. */
export const reboot: Planner<RebootRequest> = {
  awaitsHosts: true,
  mayBecome: () => true,
  queries: (cluster, request) => [
    servicesQuery(cluster),
    cordonsQuery(cluster.first),
    unreadyPodsQuery(cluster.first),
    ...chosen(cluster, request).flatMap((node) => [requestedQuery(node, request), pendingQuery(node)]),
    ...drainQueries(cluster.first, chosen(cluster, request)),
  ],
  plan: (cluster, request, answerTo) => {
    const cordons = answerTo(cordonsQuery(cluster.first));
    const nodes = chosen(cluster, request);
    const requested = nodes.filter((node) => answerTo(requestedQuery(node, request)).status === 0);
    const done = requested.filter((node) => answerTo(pendingQuery(node)).status === 1);
    const drain = drainOf(cluster, request);
    const costs = drain
      ? drainCosts(cluster.first, nodes, answerTo, { ...request, now: cluster.observed.at })
      : { refused: [], warnings: [] };
    const open = [...nodes.filter(({ master }) => !master), ...leaderLast(cluster, nodes)].filter((node) => !done.includes(node));
    const inTurn = [...done, ...unfinishedFirst(open, (node) => node, cordons)];
    const update = {
      phase: 'maintenance',
      kind: kinds.prepareReboot,
      back: returnToService,
      needs: [],
      gated: true,
      ...(drain && { drain }),
    } as const;
    const turns = rollingUpdate(cluster, inTurn, update, (node) => turnOf(cluster, node, request, done.includes(node)));
    const clearing = nodes.map((node): StepDraft => ({
      ...{ phase: 'maintenance', kind: kinds.clearProgress, node, needs: idsOf(turns.slice(-1)) },
      resources: [{ kind: 'absent', path: progress }],
    }));
    const { monitoring, refused: unknownServices } = monitoringOf(cluster, request, answerTo);
    const isResumed = requested.length > 0;
    const unready = unreadyPods(cluster, answerTo, isResumed);
    return {
      refused: [
        ...unknownNodes(cluster, request.nodes ?? []),
        ...unavailable(cluster, request),
        ...unknownServices,
        // a resumed run may find no API server; its drains still stop at pods without a controller
        ...(isResumed ? [] : costs.refused),
      ],
      warnings: [
        ...costs.warnings,
        ...(drain ? cordonedNodes(cordons) : []),
        ...unready.warnings,
        ...(nodes.some(({ master }) => master) ? apiOutage(cluster) : []),
      ],
      steps: unready.excusedIn([...turns, ...clearing, ...healthChecksAfter(cluster, clearing)]),
      cleanup: uncordonAfterFailedDrain(turns),
      monitoring: { ...monitoring, disturbing: [kinds.prepareReboot.title] },
      after: (record) => record,
    };
  },
};

/** A master is rebooted only while all others are there. */
function unavailable({ away, masters }: FoundCluster, request: RebootRequest): Problem[] {
  const rebootsMaster = masters.some(({ name }) => isChosen(request, name));
  return away
    .filter(({ name, master }) => isChosen(request, name) || (master && rebootsMaster))
    .map(({ name: host }) => problem('node.unavailable', {}, { host }));
}

function turnOf(cluster: FoundCluster, node: SiteNode, { ordered, command }: RebootRequest, isDone: boolean): NodeTurn {
  const healthChecks = [
    healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240),
    ...(node.master ? [etcdQuorum(cluster, node, 240)] : []),
    nodePodsReady(cluster, node),
  ];
  if (isDone) return { releasesVip: false, healthChecks };
  const directory: Resource = { kind: 'directory', path: progress, mode: 0o700 };
  return {
    releasesVip: true,
    ...(command !== undefined && {
      before: { kind: kinds.runCommand, resources: [directory, ranOnce(command, `${progress}/${ordered}.ran`)] },
    }),
    etcdChanges: [directory],
    after: { kind: kinds.reboot, resources: [{ kind: 'rebooted', requested: `${progress}/${ordered}`, pending }] },
    healthChecks,
  };
}

const ranOnce = (command: string, mark: string): CommandResource => ({
  kind: 'command',
  unit: 'before-reboot',
  argv: ['sh', '-c', '"$@" && touch "$0"', mark, 'sh', '-c', command],
  done: ['test', '-f', mark],
  timeoutSeconds: commandSeconds,
  undo: 'none-needed',
});
