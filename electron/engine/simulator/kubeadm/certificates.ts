import { layout } from '../../../../shared/model/layout.ts';
import type { Authority } from '../../secrets/pki/authority.ts';
import type { KeyedCertificate } from '../../secrets/pki/certificate.ts';
import { lifetimeInDays } from '../../secrets/pki/identities.ts';
import { describeCertificate } from '../../secrets/pki/inspect.ts';
import { kubeconfig } from '../../secrets/pki/kubeconfig.ts';
import { issue, type Identity } from '../../secrets/pki/leaf.ts';
import type { Machine } from '../machine/machine.ts';
import { KubeadmError } from './error.ts';
import { type Call, simulateDelay } from '../program/program.ts';

// The simulated kubeadm signs real certificates, so that they can be inspected as on a real master.

const pki = layout.kubernetesPki;
const kubeletPki = '/var/lib/kubelet/pki';
const noSans = { dns: [], ip: [] };
const clientIdentity = (commonName: string, ...organizations: string[]): Identity => ({
  commonName,
  organizations,
  sans: noSans,
  purposes: ['client'],
  ...lifetimeInDays(365),
});

const admin = clientIdentity('kubernetes-admin', 'kubeadm:cluster-admins');
/** This group bypasses authorization, for repairing a broken RBAC configuration. */
const superAdmin = clientIdentity('kubernetes-super-admin', 'system:masters');
/**
 * A kubelet, with the names that the node authorizer expects (kubernetes.io "Using Node Authorization"); it renews this
 * certificate itself.
 */
const kubelet = (hostname: string, days = 365): Identity => ({
  ...clientIdentity(`system:node:${hostname}`, 'system:nodes'),
  ...lifetimeInDays(days),
});

/** A CA on a machine; undefined if it is missing. */
function readAuthority({ files }: Machine, path: string): Authority | undefined {
  const [certificate, key] = [files.text(`${path}.crt`), files.text(`${path}.key`)];
  return certificate === undefined || key === undefined ? undefined : { certificate, key };
}

/** A certificate signed by a CA on the machine; undefined if the CA is missing. */
async function sign(machine: Machine, authority: string, identity: Identity): Promise<KeyedCertificate | undefined> {
  const signer = readAuthority(machine, authority);
  return signer && issue(signer, identity, new Date(machine.date()), 'ecdsa-p256');
}

/** Writes a certificate and its key unless they exist, like kubeadm. */
async function writePair(machine: Machine, path: string, authority: string, identity: Identity): Promise<void> {
  if (machine.files.at(`${path}.crt`)) return;
  const issued = await sign(machine, authority, identity);
  machine.files.write(`${path}.crt`, 0o644, issued?.certificate ?? '');
  machine.files.write(`${path}.key`, 0o600, issued?.key ?? '');
}

/** The certificates that `kubeadm init phase certs` creates on a master. `names` are the API server's extra SANs. */
export async function writeMasterCertificates(call: Call, stackedEtcd: boolean, names: readonly string[]): Promise<void> {
  const { machine, print } = call;
  const { hostname, config } = machine;
  const isAddress = (name: string) => /^[\d.]+$/.test(name);
  const serviceNames = ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc', 'kubernetes.default.svc.cluster.local'];
  const all = [...new Set([hostname, ...serviceNames, config.address, ...names])];
  const server: Identity = {
    ...clientIdentity('kube-apiserver'),
    sans: { dns: all.filter((name) => !isAddress(name)), ip: all.filter(isAddress) },
    purposes: ['server'],
  };
  const member: Identity = {
    ...clientIdentity(hostname),
    sans: { dns: [hostname, 'localhost'], ip: [config.address, '127.0.0.1'] },
    purposes: ['server', 'client'],
  };
  const leaves: [name: string, authority: string, identity: Identity][] = [
    ['apiserver', 'ca', server],
    ['apiserver-kubelet-client', 'ca', clientIdentity('kube-apiserver-kubelet-client', 'kubeadm:cluster-admins')],
    ['front-proxy-client', 'front-proxy-ca', clientIdentity('front-proxy-client')],
    ...(stackedEtcd
      ? ([
          ['apiserver-etcd-client', 'etcd/ca', clientIdentity('kube-apiserver-etcd-client')],
          ['etcd/server', 'etcd/ca', member],
          ['etcd/peer', 'etcd/ca', member],
          ['etcd/healthcheck-client', 'etcd/ca', clientIdentity('kube-etcd-healthcheck-client')],
        ] satisfies [string, string, Identity][])
      : []),
  ];
  print(`[certs] Using certificateDir folder "${pki}"\n[certs] Using existing ca certificate authority\n`);
  requireSans(names, machine.files.text(`${pki}/apiserver.crt`));
  for (const [name, authority, identity] of leaves) {
    print(`[certs] Generating "${name}" certificate and key\n`);
    await simulateDelay(call, 300);
    await writePair(machine, `${pki}/${name}`, `${pki}/${authority}`, identity);
  }
  print('[certs] Using the existing "sa" key\n');
}

/** kubeadm only uses a certificate that has every name of the stored ClusterConfiguration. @throws {KubeadmError} */
function requireSans(names: readonly string[], certificate: string | undefined): void {
  if (certificate === undefined || certificate === '') return;
  const sans = describeCertificate(certificate).sans.map((name) => name.replace(/^(DNS|IP Address):/, ''));
  const missing = names.find((name) => !sans.includes(name));
  if (missing !== undefined)
    throw new KubeadmError(
      `error execution phase control-plane-prepare/certs: error creating PKI assets: failed to write or validate certificate "apiserver": certificate apiserver is invalid: x509: certificate is valid for ${sans.join(', ')}, not ${missing}`,
    );
}

/**
 * The files that `kubeadm init phase kubeconfig` creates. `endpoint` is the cluster's URL, `localServer` that of this master's
 * API server.
 */
export async function writeMasterKubeconfigs(
  call: Call,
  endpoint: string,
  localServer: string,
  isFirstMaster: boolean,
): Promise<void> {
  const { machine, print } = call;
  print('[kubeconfig] Using kubeconfig folder "/etc/kubernetes"\n');
  const files: [name: string, server: string, identity: Identity][] = [
    ['admin.conf', endpoint, admin],
    ...(isFirstMaster
      ? ([
          ['super-admin.conf', endpoint, superAdmin],
          ['kubelet.conf', endpoint, kubelet(machine.hostname)],
        ] satisfies [string, string, Identity][])
      : []),
    ['controller-manager.conf', localServer, clientIdentity('system:kube-controller-manager')],
    ['scheduler.conf', localServer, clientIdentity('system:kube-scheduler')],
  ];
  for (const [name, server, identity] of files) {
    const path = `/etc/kubernetes/${name}`;
    print(`[kubeconfig] Writing "${name}" kubeconfig file\n`);
    if (machine.files.at(path)) continue;
    const issued = await sign(machine, `${pki}/ca`, identity);
    machine.files.write(path, 0o600, buildKubeconfig(machine, server, identity, issued));
  }
  await simulateDelay(call, 500);
}

function buildKubeconfig(
  machine: Machine,
  server: string,
  { commonName }: Identity,
  issued: KeyedCertificate | undefined,
): string {
  const ca = machine.files.text(`${pki}/ca.crt`) ?? '';
  return kubeconfig({
    cluster: 'kubernetes',
    server,
    user: commonName,
    ca,
    certificate: issued?.certificate ?? '',
    key: issued?.key ?? '',
  });
}

/** The files of a kubelet after it has requested a certificate; `signer` is a machine with the cluster's CA. */
export async function writeKubeletCertificates(
  { machine }: Call,
  signer: Machine | undefined,
  server: string,
  validityDays: number,
): Promise<void> {
  const { files, hostname, config } = machine;
  const ca = signer && readAuthority(signer, `${pki}/ca`);
  if (!ca) return;
  if (!files.at(`${pki}/ca.crt`)) files.write(`${pki}/ca.crt`, 0o644, ca.certificate);
  const current = `${kubeletPki}/kubelet-client-current.pem`;
  if (!files.at(current)) {
    const { certificate, key } = await issue(ca, kubelet(hostname, validityDays), new Date(machine.date()), 'ecdsa-p256');
    const dated = `${kubeletPki}/kubelet-client-${new Date(machine.date()).toISOString().slice(0, 10)}.pem`;
    files.write(dated, 0o600, `${certificate}${key}`);
    files.link(current, dated);
  }
  if (!files.at('/etc/kubernetes/kubelet.conf')) {
    const text = buildKubeconfig(machine, server, kubelet(hostname), undefined);
    files.write(
      '/etc/kubernetes/kubelet.conf',
      0o600,
      text.replace(/client-(certificate|key)-data: .*/g, `client-$1: ${current}`),
    );
  }
  const serving: Identity = {
    ...kubelet(hostname),
    sans: { dns: [hostname], ip: [config.address] },
    purposes: ['server'],
  };
  // a real kubelet signs its serving certificate with a CA of its own; here only the SANs matter
  if (files.at(`${kubeletPki}/kubelet.crt`)) return;
  const servingPair = await issue(ca, serving, new Date(machine.date()), 'ecdsa-p256');
  files.write(`${kubeletPki}/kubelet.crt`, 0o644, servingPair.certificate);
  files.write(`${kubeletPki}/kubelet.key`, 0o600, servingPair.key);
}
