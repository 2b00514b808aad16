import { dump } from 'js-yaml';

// The pod network test: a DaemonSet whose pods check DNS, pod-to-pod and Service traffic. Its objects are named `proof`.

const testNamespace = 'barque-proof'; // the namespace of the pod network test

/** The kubectl arguments that print the names of all namespaces. */
export const namespacesQuery: readonly string[] = ['get', 'namespaces', '-o', 'name'];

/**
 * Finds the namespaces of earlier tests in the output of `namespacesQuery`, and a free name for the next. A namespace is never
 * reused: its pods hold outdated results, and deleting it may take minutes, or hang while an aggregated API is down.
 */
export function testNamespaces(output: string): { readonly earlier: readonly string[]; readonly next: string } {
  const earlier = new Set(output.match(/(?<=^namespace\/)barque-proof(?:-\d{1,6})?$/gm));
  let next = testNamespace;
  for (let n = 2; earlier.has(next); n++) next = `${testNamespace}-${n}`;
  return { earlier: [...earlier], next };
}

/** The largest number of nodes in the test: busybox's nslookup uses UDP, and its 512 bytes have no space for more addresses. */
export const maxTestedNodes = 25;
/** The same with dual stack, whose IPv6 addresses take more space. */
export const maxTestedDualStackNodes = 14;

/**
 * Headless services with the same pods. With the Corefile of kubeadm before 1.32, an answer from before all pods had their addresses is
 * cached for 30 s, so a pod switches to the next name after three rounds.
 */
const peerServices = ['peers', 'peers-2', 'peers-3'];

/**
 * The script in each pod. It serves a page, looks up all other pods in DNS (a headless service), fetches the page of each, and
 * then fetches a page through the service address, which tests kube-proxy. The page fills several packets, because some networks
 * lose only those of full size. The pod becomes ready only after all of this succeeded in one round. So the test passes when the
 * DaemonSet's pods are ready, and a pod's log names the pods that it could not reach. The file `proven` marks success; the readiness probe fetches it.
 */
const script = `
page=$(seq 4000) factor=\${TIMEOUT_FACTOR:-1}
mkdir -p /tmp/www && echo "$page" > /tmp/www/index.html && httpd -p 8080 -h /tmp/www
set -- $PEERS
round=0
while :; do
  failed=
  peers=$(timeout $((6 * factor)) nslookup "$1" 2>/dev/null | answers)
  n=0
  for ip in $peers; do
    n=$((n + 1))
    case $ip in *:*) ip="[$ip]" ;; esac
    [ "$(timeout $((2 * factor)) wget -q -O - "http://$ip:8080/" 2>/dev/null)" = "$page" ] || failed="$failed $ip"
  done
  [ "$n" = "$WANTED" ] || failed="$failed dns:$n/$WANTED"
  [ "$(timeout $((2 * factor)) wget -q -O - "http://$SERVICE:8080/" 2>/dev/null)" = "$page" ] || failed="$failed service"
  [ -z "\${SERVICE_V6:-}" ] || [ "$(timeout $((2 * factor)) wget -q -O - "http://$SERVICE_V6:8080/" 2>/dev/null)" = "$page" ] || failed="$failed service-ipv6"
  if [ -z "$failed" ]; then touch /tmp/www/proven; echo proven; sleep 3600; fi
  echo "failed:$failed"
  round=$((round + 1))
  if [ $((round % 3)) = 0 ] && [ $# -gt 1 ]; then shift; fi
  sleep $factor
done
`;

// `answers` prints the distinct addresses in nslookup's output; they follow "Address: " (or "Address 1: ") after the line with the host name
export const answersFunction = `answers() {
  seen=
  while read -r label rest; do
    case $label in
      Name:) found=1 ;;
      Address:|Address) [ "\${found:-}" ] || continue
        ip=\${rest##*: }; ip=\${ip%% *}
        case " $seen " in *" $ip "*) ;; *) seen="$seen $ip"; echo "$ip" ;; esac ;;
    esac
  done
}
`;

/**
 * The manifest of the pod network test: one pod on each given node, and the Services through which the pods find each other.
 * @param factor the multiplier for the pods' timeouts and pauses
 */
export function testPodManifest(
  nodes: readonly string[],
  image: string,
  dnsDomain: string,
  factor = 1,
  namespace = testNamespace,
  isDualStack = false,
): string {
  const labels = { app: 'barque-proof' };
  const metadata = (name: string) => ({ name, namespace });
  const service = (name: string, spec: object) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(name),
    spec: { selector: labels, publishNotReadyAddresses: true, ports: [{ port: 8080 }], ...spec },
  });
  // without the final dot, a pod would first try its host's search domains, and wait for the site's nameservers
  const domain = `${namespace}.svc.${dnsDomain}.`;
  const objects = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    ...peerServices.map((name) =>
      service(name, { clusterIP: 'None', ...(isDualStack && { ipFamilyPolicy: 'RequireDualStack' }) }),
    ),
    service('page', {}),
    ...(isDualStack ? [service('page-v6', { ipFamilies: ['IPv6'] })] : []),
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: metadata('proof'),
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            tolerations: [{ operator: 'Exists' }],
            terminationGracePeriodSeconds: 0,
            affinity: {
              nodeAffinity: {
                requiredDuringSchedulingIgnoredDuringExecution: {
                  // one term for each node: the API accepts only one name in a term
                  nodeSelectorTerms: nodes.map((name) => ({
                    matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }],
                  })),
                },
              },
            },
            containers: [
              {
                name: 'proof',
                image,
                imagePullPolicy: 'IfNotPresent',
                command: ['sh', '-c', answersFunction + script],
                env: [
                  { name: 'PEERS', value: peerServices.map((name) => `${name}.${domain}`).join(' ') },
                  { name: 'SERVICE', value: `page.${domain}` },
                  ...(isDualStack ? [{ name: 'SERVICE_V6', value: `page-v6.${domain}` }] : []),
                  { name: 'WANTED', value: String(nodes.length * (isDualStack ? 2 : 1)) },
                  { name: 'TIMEOUT_FACTOR', value: String(factor) },
                ],
                // a probe that runs a command would start runc on every node each second
                readinessProbe: { httpGet: { port: 8080, path: '/proven' }, periodSeconds: factor, timeoutSeconds: factor },
              },
            ],
          },
        },
      },
    },
  ];
  return objects.map((object) => dump(object, { lineWidth: -1, noRefs: true })).join('---\n');
}
