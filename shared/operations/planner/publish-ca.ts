import type { SiteNode } from '../../cluster/site.ts';
import { resolveNetwork } from '../../components/chosen.ts';
import { certificate, document } from '../../model/content.ts';
import { kubectl } from '../../model/host-layout.ts';
import { barqueFiles } from '../../model/layout.ts';
import { pkiNames } from '../../model/pki-names.ts';
import { publishCa } from '../../plan/steps/renewal.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { endpointUrl } from '../../spec/resolve.ts';
import { trustAnchorPath } from './component-context.ts';
import { healthCheck } from './restart.ts';
import type { StepDraft } from './step.ts';

const annotation = 'barque/ca-published';

/**
 * Brings the CA in Kubernetes objects up to date. kubeadm gives the CA in `cluster-info` to joining nodes. API servers only add to
 * `extension-apiserver-authentication`, so it is deleted, and they create it again at once.
 * @param requestedAt identifies the run, so that a resumed one skips the step
 */
export function publishCaStep({ spec }: { readonly spec: ClusterSpec }, node: SiteNode, requestedAt: string): StepDraft {
  const { layout } = node;
  const path = `${barqueFiles.state}/cluster-info.yaml`;
  const patch = document`metadata:
  annotations:
    ${annotation}: "${requestedAt}"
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
        done: kubectl(
          layout,
          '--namespace',
          'kube-public',
          'get',
          'configmap',
          'cluster-info',
          '-o',
          `jsonpath={.metadata.annotations.${annotation}}`,
        ),
        donePrints: requestedAt,
        // the endpoint may still be failing over to a master that has just started
        retryOn: { text: 'connect', times: 10, pauseSeconds: 3 },
        timeoutSeconds: 60,
        undo: 'none-needed',
      },
      healthCheck({ name: 'ca-published', path: trustAnchorPath(spec), namespaces }, 180),
    ],
  };
}
