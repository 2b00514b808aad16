import { kubeadmTags, findRelease } from '../../../../shared/catalog/releases.ts';
import { repositories } from '../../../../shared/catalog/repositories.ts';
import { connectToApi } from '../kubernetes/connect.ts';
import type { KubeObject } from '../cluster/kube-store.ts';
import { buildClusterInfo } from '../kubernetes/published-cas.ts';
import { findServingEtcd } from '../etcd/members.ts';
import { writeKubeletCertificates, writeMasterCertificates, writeMasterKubeconfigs } from './certificates.ts';
import { buildConfigMap, type InitDocuments, readSigningDays, stackedEtcdDataDir } from './config.ts';
import { writeEtcdPod } from './stacked-etcd.ts';
import { KubeadmError } from './error.ts';
import {
  runPreflight,
  writeControlPlane,
  listIgnoredChecks,
  registerNode,
  startKubelet,
  waitForControlPlane,
  buildApiUrl,
} from './node.ts';
import { type Call, simulateDelay } from '../program/program.ts';

/** Simulates `kubeadm init`. Existing etcd data is kept, except for the objects that kubeadm uploads. @throws {KubeadmError} */
export async function init(call: Call, documents: InitDocuments, ignored: readonly string[]): Promise<void> {
  const { machine, cluster, print } = call;
  const { nodeRegistration, cluster: config } = documents;
  const { name } = nodeRegistration;
  const version = config.kubernetesVersion;
  const dataDir = stackedEtcdDataDir(config.etcd);
  print(`[init] Using Kubernetes version: ${version}\n`);
  runPreflight(call, { kind: 'init', controlPlane: true, dataDir }, listIgnoredChecks(ignored, nodeRegistration), version);
  if (dataDir === undefined && !ignored.includes('externaletcdversion') && !findServingEtcd(cluster, machine))
    throw new KubeadmError(
      'error execution phase preflight: [ERROR ExternalEtcdVersion]: Get "https://127.0.0.1:2379/version": dial tcp 127.0.0.1:2379: connect: connection refused',
    );
  await simulateDelay(call, 2_000);
  const { address = '', port = '' } = /^(?<address>.+):(?<port>\d+)$/.exec(config.controlPlaneEndpoint)?.groups ?? {};
  await writeMasterCertificates(call, dataDir !== undefined, [address, ...config.apiServer.certSANs]);
  await writeMasterKubeconfigs(call, `https://${config.controlPlaneEndpoint}`, buildApiUrl(documents.localAPIEndpoint), true);
  writeControlPlane(call, config);
  if (dataDir !== undefined) {
    print('[etcd] Creating static Pod manifest for local etcd in "/etc/kubernetes/manifests"\n');
    writeEtcdPod(call, name, dataDir, config);
  }
  await startKubelet(call, documents.kubelet);
  const validityDays = readSigningDays(config);
  await writeKubeletCertificates(call, machine, `https://${config.controlPlaneEndpoint}`, validityDays);
  print(
    '[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "/etc/kubernetes/manifests"\n',
  );
  await waitForControlPlane(call);
  await simulateDelay(call, 1_500);
  const connection = connectToApi(cluster, address, port, machine);
  if ('error' in connection)
    throw new KubeadmError(
      `error execution phase upload-config/kubeadm: could not bootstrap the admin user: ${connection.error}`,
    );
  const { etcd } = connection;
  const apply = (object: KubeObject) => {
    etcd.store.put(object, machine.clock.now());
    cluster.notify();
  };
  print('[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n');
  apply(buildConfigMap(config));
  apply({ ...systemObject('v1', 'ConfigMap', 'kubelet-config'), data: { kubelet: documents.kubelet } });
  registerNode(call, etcd, nodeRegistration, version, true);
  print(
    `[mark-control-plane] Marking the node ${name} as control-plane by adding the labels: [node-role.kubernetes.io/control-plane]\n`,
  );
  apply(buildClusterInfo(machine, `https://${config.controlPlaneEndpoint}`));
  print('[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to get nodes\n');
  await simulateDelay(call, 1_500);
  const release = findRelease(version.replace(/^v/, ''));
  const dns = { name: 'coredns', image: `${repositories.coredns}:${release ? kubeadmTags(release).coredns : 'latest'}` };
  apply({ ...systemObject('apps/v1', 'Deployment', 'coredns'), spec: { template: { spec: { containers: [dns] } } } });
  print('[addons] Applied essential addon: CoreDNS\n');
  apply({
    ...systemObject('apps/v1', 'DaemonSet', 'kube-proxy'),
    spec: { template: { spec: { containers: [] } } },
  });
  const kubeconfig = `clusters:\n- cluster:\n    server: https://${config.controlPlaneEndpoint}\n`;
  apply({
    ...systemObject('v1', 'ConfigMap', 'kube-proxy'),
    data: { 'config.conf': documents.kubeProxy, 'kubeconfig.conf': kubeconfig },
  });
  print('[addons] Applied essential addon: kube-proxy\n\nYour Kubernetes control-plane has initialized successfully!\n');
}

/** An object in the namespace kube-system. */
const systemObject = (apiVersion: string, kind: string, name: string): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'kube-system' },
});
