import type { SiteNode } from '../../cluster/site.ts';
import { resolveNetwork } from '../../components/chosen.ts';
import { certificate, document } from '../../model/content.ts';
import { kubectl } from '../../model/host-layout.ts';
import { barqueFiles } from '../../model/layout.ts';
import { isObject } from '../../model/merge.ts';
import { pkiNames } from '../../model/pki-names.ts';
import { publishCa } from '../../plan/steps/renewal.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { endpointUrl } from '../../spec/resolve.ts';
import { argumentsAsMaps } from '../../templates/arguments.ts';
import { trustAnchorPath } from './component-context.ts';
import { healthCheck } from './restart.ts';
import type { StepDraft } from './step.ts';

/** Names the run that has published the CAs: on `cluster-info`, and on CoreDNS's pods once it has restarted them. */
export const publishedAnnotation = 'barque/ca-published';

/**
 * Succeeds if the run `$0` has published the CAs, or if both ConfigMaps have exactly the master's. `$1` is the PKI directory, and
 * the other arguments are the kubectl command. A cluster may have no `cluster-info`.
 */
export const isPublishedScript = `pki=$1; shift
info=$("$@" --namespace kube-public get configmap cluster-info --ignore-not-found -o 'jsonpath={.metadata.annotations.${publishedAnnotation}} {.data.kubeconfig}') || exit 1
case $info in "$0 "*) exit 0 ;; esac
test -z "$info" || printf '%s\\n' "$info" | grep -qx " *certificate-authority-data: $(base64 <"$pki/ca.crt" | tr -d '\\n')" || exit 1
trusted=$("$@" --namespace kube-system get configmap extension-apiserver-authentication -o 'jsonpath={.data.client-ca-file}{.data.requestheader-client-ca-file}') || exit 1
test "$trusted" = "$(cat "$pki/ca.crt" "$pki/front-proxy-ca.crt")"`;

/** Whether the spec gives pods a CA file of the user's, which Barque cannot compare. */
function overridesRootCa({ merge }: ClusterSpec): boolean {
  const controllerManager = argumentsAsMaps(merge.kubeadm.cluster)['controllerManager'];
  const flags = isObject(controllerManager) ? controllerManager['extraArgs'] : undefined;
  return isObject(flags) && 'root-ca-file' in flags;
}

/**
 * Brings the CA in Kubernetes objects up to date. kubeadm gives the CA in `cluster-info` to joining nodes. API servers only add to
 * `extension-apiserver-authentication`, so it is deleted, and they create it again at once.
 * @param requestedAt identifies the run, so that a resumed one skips the step
 * @param onlyIfOutdated writes nothing if the objects are current: an admission webhook whose pods are down would refuse it
 */
export function publishCaStep(
  { spec }: { readonly spec: ClusterSpec },
  node: SiteNode,
  requestedAt: string,
  { onlyIfOutdated = false } = {},
): StepDraft {
  const { layout } = node;
  const path = `${barqueFiles.state}/cluster-info.yaml`;
  const patch = document`metadata:
  annotations:
    ${publishedAnnotation}: "${requestedAt}"
data:
  kubeconfig: |
    apiVersion: v1
    clusters:
    - cluster:
        certificate-authority-data: ${certificate(pkiNames.kubernetesAuthority.certificate, 'base64')}
        server: ${endpointUrl(spec)}
      name: ""
    contexts: null
    current-context: ""
    kind: Config
    users: null
`;
  const script = [
    '"$@" --namespace kube-system delete configmap extension-apiserver-authentication --ignore-not-found --wait=false',
    '"$@" --namespace kube-public patch configmap cluster-info --type=merge "--patch-file=$0"',
  ].join(' && ');
  const annotationQuery = ['get', 'configmap', 'cluster-info', '-o', `jsonpath={.metadata.annotations.${publishedAnnotation}}`];
  const doneCheck = onlyIfOutdated
    ? { done: ['sh', '-c', isPublishedScript, requestedAt, layout.kubernetesPki, ...kubectl(layout)] }
    : { done: kubectl(layout, '--namespace', 'kube-public', ...annotationQuery), donePrints: requestedAt };
  const namespaces = ['kube-system', ...resolveNetwork(spec.network.plugin).namespaces];
  return {
    phase: 'certificates',
    kind: publishCa,
    node,
    resources: [
      {
        kind: 'command',
        unit: 'publish-ca',
        argv: ['sh', '-c', script, path, ...kubectl(layout)],
        inputs: [{ kind: 'file', path, mode: 0o600, content: patch }],
        ...doneCheck,
        // the endpoint may still be failing over to a master that has just started
        retryOn: { text: 'connect', times: 10, pauseSeconds: 3 },
        timeoutSeconds: 60,
        undo: 'none-needed',
      },
      ...(overridesRootCa(spec)
        ? []
        : [healthCheck({ name: 'ca-published', path: trustAnchorPath(spec, layout.kubernetesPki), namespaces }, 180)]),
    ],
  };
}
