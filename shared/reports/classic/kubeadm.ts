import { dump } from 'js-yaml';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { apiPort, type Peer } from '../../spec/resolve.ts';
import { type ClassicSite, versions } from './site.ts';

/** The defaults of kubeadm and the API server, which the file omits. */
const defaults = new Set<string | number>([6443, '10.96.0.0/12', 'cluster.local', '30000-32767']);
const withoutDefaults = (settings: Readonly<Record<string, string | number>>) =>
  Object.fromEntries(Object.entries(settings).filter(([, value]) => !defaults.has(value)));

/**
 * One master's `kubeadm init` configuration (v1alpha1) in the "classic" export, the manual installation procedure of 2018. Only
 * `advertiseAddress` differs between the masters.
 */
export function masterConfiguration({ spec, masters, vip }: ClassicSite, { nodeAddress }: Peer): string {
  const { ca, client } = etcdFiles(spec);
  const { podSubnet, serviceSubnet, dnsDomain, nodePorts } = spec.network;
  const addresses = masters.map((master) => master.nodeAddress);
  const names = [vip.address, '127.0.0.1', ...addresses, ...masters.map(({ hostname }) => hostname)];
  const configuration = {
    apiVersion: 'kubeadm.k8s.io/v1alpha1',
    kind: 'MasterConfiguration',
    api: { advertiseAddress: nodeAddress, ...withoutDefaults({ bindPort: apiPort(spec) }) },
    apiServerCertSANs: [...new Set([...names, ...spec.apiServer.extraSans])],
    etcd: {
      endpoints: addresses.map((address) => `https://${address}:2379`),
      caFile: ca,
      certFile: client.certificate,
      keyFile: client.key,
    },
    apiServerExtraArgs: { 'endpoint-reconciler-type': 'lease', ...withoutDefaults({ 'service-node-port-range': nodePorts }) },
    networking: { podSubnet, ...withoutDefaults({ serviceSubnet, dnsDomain }) },
    kubeProxy: { config: { mode: 'iptables' } },
    kubernetesVersion: `v${versions.kubernetes}`,
  };
  // indent lists like the original procedure, so that both can be compared as text
  return dump(configuration, { lineWidth: -1, seqNoIndent: true });
}
