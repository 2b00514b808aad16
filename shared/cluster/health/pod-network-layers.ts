import { z } from 'zod';
import { truncateReasons, unmet } from '../../problems/unmet.ts';
import { answersFunction } from './pod-network.ts';

// Finds the layer at which the pod network test failed. The test's own log cannot tell: its pods find each other through DNS,
// which needs a Service, which needs pod-to-pod traffic. So the pods are given the addresses, and try the layers one by one.

/** From the lowest up: each needs those before it. */
const layers = ['pod-to-pod', 'service', 'dns'] as const;
type NetworkLayer = (typeof layers)[number];

/** The lowest layer that failed, and what failed in it. */
export interface LayerFailure {
  readonly layer: NetworkLayer;
  readonly reasons: readonly string[];
}

/** The kubectl arguments that print the test's Services and pods, one on each line. */
export const testObjectsQuery = (namespace: string): string[] => [
  ...['-n', namespace, 'get', 'services,pods', '-o'],
  'jsonpath={range .items[*]}{.kind}|{.metadata.name}|{.spec.clusterIP}{.status.podIPs[*].ip}|{.spec.nodeName}|' +
    '{.status.containerStatuses[*].state.running.startedAt}|{.status.containerStatuses[*].ready}{"\\n"}{end}',
];

export interface TestPod {
  readonly name: string;
  readonly node: string;
  readonly addresses: readonly string[];
  readonly isReady: boolean;
}

export interface TestObjects {
  /** Only the running pods: another may have an address, but serves no page. */
  readonly pods: readonly TestPod[];
  readonly clusterIps: readonly string[];
}

const objectLine = /^(Service|Pod)\|([a-z0-9][a-z0-9.-]{0,252})\|([^|\n]{0,100})\|([a-z0-9.-]{0,253})\|([^|\n]*)\|(\w*)$/gm;
const ip = z.union([z.ipv4(), z.ipv6()]);

/** Parses the output of `testObjectsQuery`. Unreadable lines are ignored. */
export function parseTestObjects(output: string): TestObjects {
  const objects = [...output.matchAll(objectLine)].map(([, kind, name = '', ips = '', node = '', startedAt, ready]) => ({
    kind,
    name,
    node,
    addresses: ips.split(' ').filter((one) => ip.safeParse(one).success),
    isRunning: startedAt !== '',
    isReady: ready === 'true',
  }));
  return {
    pods: objects.filter(({ kind, isRunning, addresses }) => kind === 'Pod' && isRunning && addresses.length > 0),
    clusterIps: objects.flatMap(({ kind, addresses }) => (kind === 'Service' ? addresses : [])),
  };
}

/**
 * Takes the pods' addresses and the ClusterIPs, and the rest from the test pod's environment. Prints `LAYER TARGET` for each
 * target that failed twice, and stops after the first layer with a failure.
 */
const script = `${answersFunction}
page=$(seq 4000) factor=\${TIMEOUT_FACTOR:-1}
fetches() {
  case $1 in *:*) set -- "[$1]" ;; esac
  [ "$(timeout $((2 * factor)) wget -q -O - "http://$1:8080/" 2>/dev/null)" = "$page" ]
}
resolves() {
  addresses=$(timeout $((3 * factor)) nslookup "$1" 2>/dev/null | answers)
  case " $PEERS " in
    *" $1 "*) set -- $addresses; [ $# = "$WANTED" ] ;;
    *) [ -n "$addresses" ] ;;
  esac
}
layer() {
  failed=$(for target in $3; do { $2 "$target" || $2 "$target" || echo "$1 $target"; } & done; wait)
  [ -z "$failed" ] || { echo "$failed"; exit 0; }
}
layer pod-to-pod fetches "$1"
layer service fetches "$2"
layer dns resolves "$SERVICE \${SERVICE_V6:-} \${PEERS##* }"
`;

/** The command that tries the layers from inside a test pod. */
export const layersCommand = ({ pods, clusterIps }: TestObjects): string[] => [
  ...['sh', '-c', script, 'layers'],
  pods.flatMap(({ addresses }) => addresses).join(' '),
  clusterIps.join(' '),
];

/** What `layersCommand` printed in a pod. */
export interface LayerResult {
  readonly pod: TestPod;
  readonly output: string;
}

/**
 * The lowest layer that failed in any pod; undefined if that is unknown.
 * @param expectedPods the number of pods in the test
 */
export function findFailedLayer(
  { pods, clusterIps }: TestObjects,
  results: readonly LayerResult[],
  expectedPods: number,
): LayerFailure | undefined {
  const describe = (layer: NetworkLayer, { name, node }: TestPod, target: string): string => {
    if (layer === 'dns') return unmet('unresolved', `${name} ${target} (${node})`);
    const to = pods.find(({ addresses }) => addresses.includes(target))?.node ?? 'ClusterIP';
    return unmet('unreached', `${name} ${target} (${node} → ${to})`);
  };
  // a pod that does not run makes the Service and the DNS answers fail on a sound network
  const conclusive = pods.length >= expectedPods && clusterIps.length > 0 ? layers : layers.slice(0, 1);
  for (const layer of conclusive) {
    const reasons = results.flatMap(({ pod, output }) =>
      [...output.matchAll(/^(\S+) ([\w.:-]{1,300})$/gm)].flatMap(([, failed, target = '']) =>
        failed === layer ? [describe(layer, pod, target)] : [],
      ),
    );
    if (reasons.length > 0) return { layer, reasons: truncateReasons(reasons.sort()) };
  }
  return undefined;
}
