import { declaredHosts, networkOf } from '../../../../shared/components/chosen.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { resolveNode } from '../../../../shared/spec/resolve.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { probe } from '../../node/facts.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { quickKubectl } from '../../cluster/health/kubernetes.ts';
import { probeQueryOf } from '../../cluster/survey/survey.ts';
import { printable } from '../../../runtime/printable.ts';
import type { Part } from './fit.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';

const unitsOn = ({ layout }: Node): string[] => [
  layout.kubeletUnit,
  layout.containerdUnit,
  layout.etcdUnit,
  barqueFiles.registryUnit,
  ...declaredHosts.flatMap((hosts) => hosts.units),
];
/** The lines of each log, fewer if there are many hosts. */
const lines = { all: 40_000, most: 2000, least: 50 };
/** How many hosts are asked at the same time. */
const lanes = 8;
/** In seconds. */
const patience = 30;

const log = (count: number, ...which: readonly string[]) =>
  run(patience, ['journalctl', ...which, '--lines', String(count), '--no-pager', '--output', 'short-iso']);

/** The logs of the cluster's own pods from the kubelet's files, which needs no API server. Those of applications are the customer's. */
function podLogs(count: number, { network }: ClusterSpec) {
  const namespaces = ['kube-system', ...networkOf(network.plugin).namespaces];
  const named = namespaces.flatMap((namespace) => ['-o', '-name', `*_${namespace}_*.log`]).slice(1);
  const each = String(Math.ceil(count / 5));
  // these links are here also if the logs are in another directory
  return run(patience, ['find', '/var/log/containers/', '(', ...named, ')', '-exec', 'tail', '-v', '-n', each, '{}', '+']);
}

/** The facts and the logs of all hosts that answer, and what the API server says of nodes, pods and events. */
export async function partsFromHosts(spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Part[]> {
  const parts: Part[] = [];
  const count = Math.max(lines.least, Math.min(lines.most, Math.floor(lines.all / Math.max(1, fleet.nodes.size))));
  const query = probeQueryOf(spec);
  await concurrently([...fleet.nodes], lanes, async ([host, node]) => {
    const facts = await ifAny(probe(node, query, signal), signal);
    if (facts !== undefined)
      parts.push({ path: `hosts/${host}/facts.json`, text: `${JSON.stringify(facts, undefined, 2)}\n`, isLog: false });
    const units = unitsOn(node);
    const asked = [...units.map((unit) => log(count, '--unit', unit)), log(count, '--dmesg'), podLogs(count, spec)];
    const answers = await answersOf(node, asked, signal);
    answers.forEach((output, index) => {
      const name = ([...units, 'kernel'][index] ?? 'pods').replace(/\.service$/, '');
      if (output !== '') parts.push({ path: `hosts/${host}/${name}.log`, text: printable(output), isLog: true });
    });
  });
  return [...parts, ...(await fromMaster(spec, fleet, signal))];
}

async function fromMaster(spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Part[]> {
  const masters = spec.nodes.filter((row) => resolveNode(spec, row).master).flatMap(({ name }) => fleet.nodes.get(name) ?? []);
  for (const node of masters) {
    const [nodes = '', pods = '', events = ''] = await answersOf(
      node,
      [
        run(patience, quickKubectl(node.layout, 'get', 'nodes', '--output', 'wide')),
        run(patience, quickKubectl(node.layout, 'get', 'pods', '--all-namespaces', '--output', 'wide')),
        run(patience, quickKubectl(node.layout, 'get', 'events', '--all-namespaces', '--sort-by', '.lastTimestamp')),
      ],
      signal,
    );
    if (nodes === '') continue;
    return Object.entries({ nodes, pods, events }).map(([name, text]) => ({
      path: `kubernetes/${name}.txt`,
      text: printable(text),
      isLog: true,
    }));
  }
  return [];
}

/** What a host printed. */
const answersOf = async (node: Node, asked: readonly ReturnType<typeof run>[], signal: AbortSignal): Promise<readonly string[]> =>
  ((await ifAny(node.ask(asked, signal), signal)) ?? []).map(({ output }) => output);

/** An answer; undefined if the host is lost meanwhile, since the package is made for clusters that do not work. */
const ifAny = <T>(answer: Promise<T>, signal: AbortSignal): Promise<T | undefined> =>
  answer.catch((error: unknown) => {
    if (signal.aborted || !(error instanceof ProblemError)) throw error;
    return undefined;
  });
