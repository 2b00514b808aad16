import { address as ipv4 } from '../../model/scalars.ts';
import { yaml } from '../../model/text/yaml.ts';
import type { Probe } from '../run/availability.ts';
import type { DrillNode, MeasurementSetup } from './setup.ts';

/** Labels the namespace of every drill (failover test), so that a later drill can delete the namespace of a killed one. */
export const drillLabel = 'barque/drill';
const port = 8080;
/** The pods of a drill that was killed end after this time. */
const podDeadlineSeconds = 3600;

/** Writes show every outage of the API, so they are sampled more often. Each new connection costs the API server a TLS handshake. */
export const periodsMs = { write: 100, other: 250 } as const;

/** Serves a page, and at `/cgi-bin/peer?ADDRESS` fetches that of another test pod. */
const script = `mkdir -p /tmp/www/cgi-bin && cd /tmp/www && echo ok >index.html
cat >cgi-bin/peer <<'END'
#!/bin/sh
case $QUERY_STRING in *[!0-9.]*) exit ;; esac
[ "$(timeout 2 wget -q -O - "http://$QUERY_STRING:${port}/")" = ok ] && status=200 || status=502
printf 'HTTP/1.0 %s -\\r\\n\\r\\n' $status
END
chmod +x cgi-bin/peer && exec httpd -f -p ${port}`;

/** The drill's namespace; given the busybox image, also a test pod on each of these nodes and their Service. */
export function drillManifest(namespace: string, nodes: readonly DrillNode[], image: string | undefined): string {
  const labels = { app: 'barque-drill' };
  const pod = (nodeName: string) => ({
    nodeName,
    restartPolicy: 'OnFailure',
    tolerations: [{ operator: 'Exists' }],
    terminationGracePeriodSeconds: 0,
    automountServiceAccountToken: false,
    securityContext: { runAsNonRoot: true, runAsUser: 65534, seccompProfile: { type: 'RuntimeDefault' } },
    volumes: [{ name: 'tmp', emptyDir: {} }],
    containers: [
      {
        name: 'probe',
        image,
        imagePullPolicy: 'IfNotPresent',
        command: ['sh', '-c', script],
        // without a request it would starve on a busy node, which looks like an outage
        resources: { requests: { cpu: '50m', memory: '8Mi' } },
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
        volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
        readinessProbe: { httpGet: { port }, periodSeconds: 1, failureThreshold: 10 },
      },
    ],
  });
  const workloads = [
    { apiVersion: 'v1', kind: 'Service', metadata: { name: 'probe', namespace }, spec: { selector: labels, ports: [{ port }] } },
    ...nodes.map(({ hostname }, index) => ({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: `probe-${index}`, namespace },
      spec: {
        activeDeadlineSeconds: podDeadlineSeconds,
        ttlSecondsAfterFinished: 0,
        template: { metadata: { labels }, spec: pod(hostname) },
      },
    })),
  ];
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels: { [drillLabel]: 'true' } } },
    ...(image === undefined ? [] : workloads),
  ]
    .map((object) => yaml(object))
    .join('---\n');
}

/** The kubectl arguments that list the addresses of the test Service and pods. */
export const addressesQuery = (namespace: string): string[] => [
  ...['-n', namespace, 'get', 'services,pods', '-o'],
  'jsonpath={range .items[*]}{.kind} {.spec.clusterIP}{.status.podIP} {.spec.nodeName}{"\\n"}{end}',
];

/**
 * Builds the probes that `sender` sends during a fault on `faultTarget`. Reused connections go to that node if possible, which
 * is the worst case.
 * @param addresses the output of `addressesQuery`
 */
export function buildDrillProbes(setup: MeasurementSetup, sender: DrillNode, faultTarget: DrillNode, addresses: string): Probe[] {
  const { endpoint, namespace, isBalanced } = setup;
  const api = (['new', 'reused'] as const).flatMap((connection): Probe[] => {
    const reused = connection === 'reused' && {
      reusesConnection: true,
      ...(isBalanced && faultTarget.master && { servedBy: faultTarget.nodeAddress }),
    };
    const common = { kind: 'api', ...endpoint, ...reused } as const;
    const path = `/api/v1/namespaces/${namespace}`;
    return [
      { ...common, id: `api-read-${connection}`, path },
      { ...common, id: `api-write-${connection}`, path: `${path}/configmaps`, writes: connection, periodMs: periodsMs.write },
    ];
  });
  const objects = addresses
    .split('\n')
    .map((line) => line.split(' '))
    .flatMap(([kind, address = '', node = '']) => (ipv4.safeParse(address).success ? [{ kind, address, node }] : []));
  const service = objects.find(({ kind }) => kind === 'Service');
  const pods = objects.filter(({ kind, node }) => kind === 'Pod' && node !== faultTarget.hostname);
  const [localPod, peerPod] = [
    pods.find(({ node }) => node === sender.hostname),
    pods.find(({ node }) => node !== sender.hostname),
  ];
  const httpProbe = (id: string, address: string, path: string): Probe => ({ id, kind: 'http', address, port, path });
  return [
    ...api,
    ...setup.probes,
    ...(service ? [httpProbe('service', service.address, '/')] : []),
    ...(localPod && peerPod ? [httpProbe('pod-to-pod', localPod.address, `/cgi-bin/peer?${peerPod.address}`)] : []),
  ];
}
