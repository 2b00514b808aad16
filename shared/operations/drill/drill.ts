import { isPracticeHost } from '../../bundle/practice/practice.ts';
import { repositories } from '../../catalog/repositories.ts';
import { parseDnsPlacement } from '../../cluster/health/dns-spread.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { resolveEndpoint } from '../../components/chosen.ts';
import type { LocalizedText } from '../../model/language.ts';
import { commandLine } from '../../model/text/shell-quoting.ts';
import { type HostLayout, kubectl, ctr } from '../../model/host-layout.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { FaultName, FaultResource } from '../../plan/resources/fault.ts';
import { type HealthCheckResource, isHealthCheck } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { drillBudget } from '../../spec/cluster-spec.ts';
import type { ObservedCluster, PlannedOperation, Planner } from '../operation.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { planMonitoring, servicesQuery } from '../planner/monitoring.ts';
import { apiServerUrl, healthCheck } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { unknownNodes } from '../unknown-nodes.ts';
import { checkQuorum, dnsQuery, findDrillBlockers, preflightQueries } from './preflight.ts';
import { drillLabel, drillManifest } from './probes.ts';
import type { DrillRequest } from './request.ts';
import { faultDirectory, revertScript } from './scripts.ts';
import { type DrillNode, type DrillSetup, faultSeconds } from './setup.ts';
import * as kinds from './steps.ts';
import { supportedFaults } from './faults.ts';
import { desiredEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import type { HostQuery } from '../queries.ts';
import { listedEndpointHosts } from '../../spec/endpoint-hosts.ts';
import { simulatedNote } from './example.ts';
import { type ClusterHost, hostsOf, type PlannedSteps } from '../planner/cluster-hosts.ts';
import { etcdNodes } from '../../spec/roles.ts';

const probesManifest = `${barqueFiles.run}/drill.yaml`;

type Fault = Pick<FaultResource, 'fault' | 'hosts'>;

const imagesQuery = ({ first: firstMaster }: ObservedCluster): HostQuery => ({
  host: firstMaster.name,
  argv: ctr(firstMaster.layout, 'images', 'ls', '--quiet'),
});

/** Plans a failover drill: injects one fault after the other, each into a cluster that has just passed its health checks. */
export const drill: Planner<DrillRequest, PlannedOperation & { readonly setup: DrillSetup }> = {
  failsOnFaultyWorker: true,
  needsEndpointHosts: true,
  queries: (cluster) => [servicesQuery(cluster), imagesQuery(cluster), ...preflightQueries(cluster)],
  plan: (cluster, request, queryResult) => {
    const { spec, first: firstMaster, nodes } = cluster;
    const { nodes: dnsHostnames } = parseDnsPlacement(queryResult(dnsQuery(cluster)).output);
    const workers = cluster.workers.filter(({ etcd }) => !etcd);
    const worker = workers.find(({ hostname }) => dnsHostnames.includes(hostname)) ?? workers[0];
    const endpointHosts = desiredEndpointHosts(cluster);
    const targets: Partial<Record<FaultName, readonly SiteNode[]>> = {
      'etcd-member': etcdNodes(cluster),
      'etcd-leader': etcdNodes(cluster),
      'etcd-network': etcdNodes(cluster).filter(({ master }) => !master),
      'worker-network': [worker ?? []].flat(),
      ...(listedEndpointHosts(spec).length > 0 && { keepalived: endpointHosts }),
    };
    const supported = supportedFaults(spec).map((fault): Fault => ({
      fault,
      hosts: (targets[fault] ?? cluster.masters).map(({ name }) => name),
    }));
    const faults = [
      ...supported.filter(({ fault }) => request.faults?.some((one) => one === fault) ?? true),
      ...(['reboot', 'unplug'] as const).flatMap((fault): Fault[] => {
        const node = request[fault];
        return node === undefined ? [] : [{ fault, hosts: [node] }];
      }),
    ];
    const { monitoring, refused: unknownServices } = planMonitoring(cluster, request, queryResult);
    const probeNodes = [...new Set([...workers, ...cluster.masters, ...cluster.workers])].slice(0, 3);
    const setup = buildSetup(
      cluster,
      request,
      probeNodes,
      monitoring.probes.filter(({ kind }) => kind !== 'api'),
    );
    const image = queryResult(imagesQuery(cluster))
      .output.split('\n')
      .find((name) => name.startsWith(`${repositories.busybox}:`) && /^[\w./:-]+$/.test(name));

    const start: Resource[] = [
      { kind: 'manifest', path: probesManifest, content: drillManifest(setup.namespace, probeNodes, image) },
      ...(image === undefined ? [] : [healthCheck({ name: 'system-pods-ready', namespaces: [setup.namespace] }, 120)]),
    ];
    const healthChecks = buildHealthChecks(cluster);
    const injections = faults.map((one): FaultResource => ({ kind: 'fault', ...one, healthChecks }));
    const { steps, cleanup } = planFaults(spec, firstMaster, [...nodes, ...endpointHosts], start, injections);
    const invalidRequest = [
      ...unknownNodes(hostsOf(cluster).names, [request.reboot ?? [], request.unplug ?? []].flat()),
      ...checkFaultsSupported(request, supported, faults),
      ...unknownServices,
    ];
    // simulated hosts have no traffic, so they get no test pods and no faults
    if (isPracticeHost(firstMaster.facts))
      return {
        refused: [...invalidRequest, ...checkQuorum(cluster)],
        warnings: [],
        steps: inOrder(steps.slice(1, -1)),
        setup,
        notes: () => [simulatedNote],
        backup: 'none',
        recordOnSuccess: (record) => record,
      };
    const stopsHost = request.reboot !== undefined || request.unplug !== undefined;
    return {
      // the blockers that prevent the drill
      refused: [
        ...invalidRequest,
        ...findDrillBlockers(cluster, affectedHosts(faults.filter(({ fault }) => fault.endsWith('-network'))), queryResult),
      ],
      warnings: image === undefined ? [problem('drill.no-test-image', {}, { host: firstMaster.name })] : [],
      steps,
      cleanup,
      setup,
      notes: () => buildNotes(setup, faults, worker),
      backup: stopsHost ? 'if-possible' : 'none',
      recordOnSuccess: (record) => record,
    };
  },
};

const affectedHosts = (faults: readonly Fault[]): Set<string> => new Set(faults.flatMap(({ hosts }) => hosts));

/**
 * The steps of a drill, and those that revert its fault after a failure.
 * @param start creates the drill's namespace, and what else is measured
 */
export function planFaults<H extends ClusterHost>(
  cluster: { readonly name: string },
  master: H,
  hosts: readonly H[],
  start: readonly Resource[],
  faults: readonly FaultResource[],
): Required<Pick<PlannedSteps<H>, 'steps' | 'cleanup'>> {
  const step = (kind: StepKind, resources: readonly Resource[]): StepDraft<H> => ({
    phase: 'drill',
    kind,
    node: master,
    resources,
  });
  const deleteTestPods = step(kinds.deleteTestPods, deleteProbeResources(master.layout));
  // named after the cluster, because the master that runs these steps need not be the fault's target
  const injections = faults.map((one) => ({ ...step(kinds.faultStep(one.fault), [one]), target: cluster }));
  const when = {
    ifStarted: stepId(kinds.startTestPods, master),
    unlessSucceeded: stepId(kinds.deleteTestPods, master),
    timeoutSeconds: 60,
  };
  return {
    steps: inOrder([step(kinds.startTestPods, start), ...injections, deleteTestPods]),
    cleanup: [
      ...hosts
        .filter(({ name }) => affectedHosts(faults).has(name))
        .map((node) => ({ ...step(kinds.healFault, [revertFaultCommand]), node, ...when })),
      { ...deleteTestPods, target: { name: `${master.name}@cleanup` }, ...when },
    ],
  };
}

/** Makes each step wait for the one before it. */
const inOrder = <H extends ClusterHost>(steps: readonly StepDraft<H>[]): StepDraft<H>[] =>
  steps.map((one, index) => ({
    ...one,
    needs: steps.slice(Math.max(0, index - 1), index).map(({ kind, node, target = node }) => stepId(kind, target)),
  }));

function checkFaultsSupported(
  { faults: requested = [] }: DrillRequest,
  supported: readonly Fault[],
  chosen: readonly Fault[],
): Problem[] {
  const names: FaultName[] = supported.map(({ fault }) => fault);
  const faults = requested.filter((fault) => !names.includes(fault));
  return faults.length > 0 || chosen.length === 0 ? [problem('drill.no-such-fault', { faults, possible: names })] : [];
}

function buildSetup(
  { spec, nodes, first: firstMaster, endpointHosts }: ObservedCluster,
  { requestedAt }: DrillRequest,
  probeNodes: readonly SiteNode[],
  probes: DrillSetup['probes'],
): DrillSetup {
  const budget = spec.drill ?? drillBudget.parse({});
  const { vip, virtualService, backendResources } = resolveEndpoint(spec.endpoint);
  const toDrillNode = ({ name, hostname, nodeAddress, master }: SiteNode): DrillNode => ({ name, hostname, nodeAddress, master });
  return {
    budget,
    seconds: faultSeconds(budget),
    nodes: nodes.map(toDrillNode),
    senders: probeNodes.map(({ name }) => name),
    endpoint: { address: spec.endpoint.address, port: spec.endpoint.port },
    isBalanced: vip === undefined || backendResources !== undefined,
    vip: vip ?? virtualService?.address,
    endpointHosts: desiredEndpointHosts({ spec, endpointHosts }).map(toDrillNode),
    etcd: { pki: etcdClientPki(spec, firstMaster.layout), isStacked: spec.etcd.topology === 'stacked' },
    // behind port forwarding sshd has another port than the spec says, which is usually 22
    sshPorts: [...new Set([22, ...spec.nodes.map(({ port }) => port)])].slice(0, 20),
    podSubnet: spec.network.podSubnet,
    ...(spec.network.podSubnetV6 !== undefined && { podSubnetV6: spec.network.podSubnetV6 }),
    namespace: `barque-drill-${requestedAt}`,
    probes,
  };
}

const buildHealthChecks = (cluster: ObservedCluster): HealthCheckResource[] => [
  healthCheck({ name: 'api-servers-ready', servers: cluster.masters.map((node) => apiServerUrl(cluster, node)) }, 240),
  ...healthChecksAfter(cluster, []).flatMap(({ resources }) => resources.filter(isHealthCheck)),
];

const revertFaultCommand: Resource = {
  kind: 'command',
  unit: 'heal-fault',
  // the timer may have reverted the fault already
  argv: ['sh', '-c', 'sh "$0"; true', revertScript],
  done: ['test', '!', '-e', faultDirectory],
  timeoutSeconds: 30,
  undo: 'none-needed',
};

const namespacesCommand = (layout: HostLayout, verb: string, ...args: string[]): string =>
  commandLine(kubectl(layout, verb, 'namespaces', '-l', drillLabel, ...args));
const deleteProbeResources = (layout: HostLayout): Resource[] => [
  {
    kind: 'command',
    unit: 'delete-drill-pods',
    // after a cancel the API may still be failing over
    argv: [
      'sh',
      '-c',
      `for try in 1 2 3 4; do ${namespacesCommand(layout, 'delete', '--wait=false')} && exit; sleep 2; done; exit 1`,
    ],
    done: [
      'sh',
      '-c',
      `left=$(${namespacesCommand(layout, 'get', '--field-selector=status.phase=Active', '-o', 'name')}) && [ -z "$left" ]`,
    ],
    timeoutSeconds: 60,
    undo: 'none-needed',
  },
  { kind: 'absent', path: probesManifest },
];

function buildNotes({ seconds, budget }: DrillSetup, faults: readonly Fault[], worker: SiteNode | undefined): LocalizedText[] {
  return [
    {
      en: `Each fault lasts ${seconds} s. A timer on the host reverts it, even if Barque is killed or this computer disconnects.`,
      zh: `每个故障持续 ${seconds} 秒，由所在主机上的定时器自动恢复，即使 Barque 被终止或本机失联也是如此。`,
    },
    {
      en: `Downtime budgets: ${budget.apiSeconds} s for the API, ${budget.workloadSeconds} s for DNS, Services and the pod network.`,
      zh: `中断上限：API ${budget.apiSeconds} 秒；DNS、Service 和 Pod 网络 ${budget.workloadSeconds} 秒。`,
    },
    ...(worker && faults.some(({ fault }) => fault === 'worker-network')
      ? [{ en: `The worker that is isolated: ${worker.name}`, zh: `将被隔离的 worker：${worker.name}` }]
      : []),
  ];
}
