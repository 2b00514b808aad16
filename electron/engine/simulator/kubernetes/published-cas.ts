import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { KubeObject, KubeStore } from '../cluster/kube-store.ts';
import type { Machine } from '../machine/machine.ts';
import { parseCertificates, splitCertificates } from '../machine/tls.ts';

/** The ConfigMap from which nodes that join by a token learn the CA. kubeadm writes it once. */
export function buildClusterInfo({ files }: Machine, server: string): KubeObject {
  const ca = files.read(`${layout.kubernetesPki}/ca.crt`)?.toString('base64') ?? '';
  const kubeconfig = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${ca}
    server: ${server}
  name: ""
contexts: null
current-context: ""
kind: Config
users: null
`;
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'cluster-info', namespace: 'kube-public' },
    data: { kubeconfig },
  };
}

const metadata = { name: 'extension-apiserver-authentication', namespace: 'kube-system' };
const bundles = Object.entries({ 'client-ca-file': 'ca.crt', 'requestheader-client-ca-file': 'front-proxy-ca.crt' });
const configMapData = z.record(z.string(), z.string()).catch({});

/** For each version of the ConfigMap, the files whose CAs it is known to have. */
const merged = new WeakMap<KubeObject, WeakSet<Buffer>>();

/**
 * An API server adds its client CAs to the ConfigMap that aggregated APIs trust, and removes only those that have expired. Modelled on
 * Kubernetes' pkg/controlplane/controller/clusterauthenticationtrust.
 */
export function publishClientCas(cluster: PracticeCluster, master: Machine, store: KubeStore): void {
  for (const [key, file] of bundles) {
    const content = master.files.read(`${layout.kubernetesPki}/${file}`);
    const before = store.object('ConfigMap', metadata.namespace, metadata.name)?.object;
    if (!content || (before && merged.get(before)?.has(content))) continue;
    const data = configMapData.parse(before?.data);
    const bundle = [...new Set(splitCertificates(`${data[key] ?? ''}${content.toString()}`))]
      .filter((pem) => parseCertificates(pem).some(({ expiry }) => expiry > master.date()))
      .join('');
    const after =
      before && bundle === data[key]
        ? before
        : { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { ...data, [key]: bundle } };
    merged.set(after, (merged.get(after) ?? new WeakSet()).add(content));
    if (after === before) continue;
    store.put(after, cluster.clock.now());
    cluster.touch();
  }
}
