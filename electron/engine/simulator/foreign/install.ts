import { dump } from 'js-yaml';
import { type Authority, createAuthority } from '../../secrets/pki/authority.ts';
import { DAY, validFor } from '../../secrets/pki/certificate.ts';
import { kubeconfig } from '../../secrets/pki/kubeconfig.ts';
import { issue } from '../../secrets/pki/leaf.ts';
import type { Machine, Unit } from '../machine/machine.ts';

// A cluster that somebody set up with kubeadm, as far as adopting it reads it: packages, stacked etcd, and no VIP.

export const foreignVersions = { kubernetes: '1.28.15', etcd: '3.5.15' };
export const pki = '/etc/kubernetes/pki';
export const kubeletCertificate = '/var/lib/kubelet/pki/kubelet-client-current.pem';
/** Stands for a member's data. It holds the uid of kube-system, and then a line for each Secret. */
export const etcdDatabase = '/var/lib/etcd/member/snap/db';
/** The line of that file which stands for etcd's NOSPACE alarm. */
export const nospaceAlarm = '\nalarm NOSPACE';

/** On the first master: the kubeconfig in the cluster-info ConfigMap. */
export const clusterInfo = '/var/lib/kubelet/cluster-info';

/** Whether a host belongs to such a cluster. */
export const isForeign = ({ files }: Machine): boolean => files.at('/usr/bin/kubeadm') !== undefined;

/** While this file exists the kubelet, or a pod that it would have restarted, is stopped. A boot starts them all. */
export const stoppedFile = (name: string): string => `/run/stopped-${name}`;

/** The kubelet's unit, which has been active for long. */
export const foreignKubelet = ({ files }: Machine): Pick<Unit, 'active' | 'enabled' | 'entered'> => ({
  active: files.at(stoppedFile('kubelet')) ? 'inactive' : 'active',
  enabled: true,
  entered: 1,
});

/** Writes the cluster's files. Its certificates were issued for a year, `ageDays` ago, and its CAs for ten. */
export async function installForeignCluster(machines: readonly Machine[], ageDays: number, caAgeDays = ageDays): Promise<void> {
  const issuedAt = new Date(Date.now() - ageDays * DAY);
  const algorithm = 'ecdsa-p256';
  const newAuthority = (commonName: string) =>
    createAuthority({ commonName, algorithm, validity: validFor(3650 * DAY, new Date(Date.now() - caAgeDays * DAY)) });
  const [ca, etcdCa] = await Promise.all([newAuthority('kubernetes'), newAuthority('etcd-ca')]);
  const caData = Buffer.from(ca.certificate).toString('base64');
  const masters = machines.filter(({ config }) => config.role === 'master');
  const serverOf = (machine: Machine | undefined) => `https://${machine?.config.address ?? ''}:6443`;
  for (const machine of machines) {
    const { files, config } = machine;
    const leaf = (signer: Authority, commonName: string, ...organizations: string[]) => {
      const sans = { dns: [config.name], ip: [config.address] };
      const identity = {
        commonName,
        organizations,
        sans,
        purposes: ['server', 'client'] as const,
        lifetime: 365 * DAY,
        margin: 0,
      };
      return issue(signer, identity, issuedAt, algorithm);
    };
    const writePair = (name: string, { certificate, key }: Authority) => {
      files.write(`${pki}/${name}.crt`, 0o644, certificate);
      files.write(`${pki}/${name}.key`, 0o600, key);
    };
    const writeKubeconfig = async (name: string, server: string, user: string, ...groups: string[]) => {
      const text = kubeconfig({ cluster: 'kubernetes', server, user, ca: ca.certificate, ...(await leaf(ca, user, ...groups)) });
      files.write(`/etc/kubernetes/${name}.conf`, 0o600, text);
    };
    files.write('/usr/bin/kubeadm', 0o755, '');
    files.write(`${pki}/ca.crt`, 0o644, ca.certificate);
    files.write('/var/lib/kubelet/config.yaml', 0o644, dump(kubeletConfiguration));
    const own = await leaf(ca, `system:node:${config.name}`, 'system:nodes');
    files.write(kubeletCertificate, 0o600, own.certificate + own.key);
    const kubeletConf = {
      clusters: [{ cluster: { name: 'kubernetes', server: serverOf(masters[0]), 'certificate-authority-data': caData } }],
    };
    files.write('/etc/kubernetes/kubelet.conf', 0o600, dump(kubeletConf, { lineWidth: -1 }));
    if (config.role !== 'master') continue;
    writePair('ca', ca);
    writePair('etcd/ca', etcdCa);
    writePair('apiserver', await leaf(ca, 'kube-apiserver'));
    for (const name of ['apiserver-etcd-client', 'etcd/server', 'etcd/peer', 'etcd/healthcheck-client'])
      writePair(name, await leaf(etcdCa, config.name));
    await writeKubeconfig('admin', serverOf(masters[0]), 'kubernetes-admin', 'system:masters');
    for (const name of ['controller-manager', 'scheduler']) await writeKubeconfig(name, serverOf(machine), `system:kube-${name}`);
    for (const [name, flags] of Object.entries(podFlags(machine)))
      files.write(`/etc/kubernetes/manifests/${name}.yaml`, 0o600, manifest(name, flags));
    files.write(clusterInfo, 0o600, `certificate-authority-data: ${caData}\n`);
    files.write(etcdDatabase, 0o600, 'a3f1c2d4-0000-4000-8000-000000000001');
  }
}

const kubeletConfiguration = {
  kind: 'KubeletConfiguration',
  authentication: { anonymous: { enabled: false }, x509: { clientCAFile: `${pki}/ca.crt` } },
  authorization: { mode: 'Webhook' },
  rotateCertificates: true,
  staticPodPath: '/etc/kubernetes/manifests',
};

const podFlags = ({ config: { name, address } }: Machine) => ({
  'kube-apiserver': {
    'advertise-address': address,
    'authorization-mode': 'Node,RBAC',
    'client-ca-file': `${pki}/ca.crt`,
    'tls-cert-file': `${pki}/apiserver.crt`,
    'etcd-servers': 'https://127.0.0.1:2379',
    'etcd-cafile': `${pki}/etcd/ca.crt`,
    'etcd-certfile': `${pki}/apiserver-etcd-client.crt`,
    'etcd-keyfile': `${pki}/apiserver-etcd-client.key`,
  },
  'kube-controller-manager': { kubeconfig: '/etc/kubernetes/controller-manager.conf', 'bind-address': '127.0.0.1' },
  'kube-scheduler': { kubeconfig: '/etc/kubernetes/scheduler.conf', 'bind-address': '127.0.0.1' },
  etcd: {
    name,
    'data-dir': '/var/lib/etcd',
    'advertise-client-urls': `https://${address}:2379`,
    'initial-advertise-peer-urls': `https://${address}:2380`,
    'trusted-ca-file': `${pki}/etcd/ca.crt`,
    'cert-file': `${pki}/etcd/server.crt`,
    'peer-cert-file': `${pki}/etcd/peer.crt`,
    'client-cert-auth': 'true',
    'peer-client-cert-auth': 'true',
  },
});

function manifest(name: string, flags: Readonly<Record<string, string>>): string {
  const paths = ['/etc/kubernetes', ...(name === 'etcd' ? ['/var/lib/etcd'] : [])];
  const container = {
    name,
    image: `registry.k8s.io/${name}:${name === 'etcd' ? `${foreignVersions.etcd}-0` : `v${foreignVersions.kubernetes}`}`,
    command: [name, ...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)],
    volumeMounts: paths.map((mountPath, index) => ({ name: `volume-${index}`, mountPath })),
  };
  const volumes = paths.map((path, index) => ({ name: `volume-${index}`, hostPath: { path } }));
  return dump({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [container], volumes } });
}
