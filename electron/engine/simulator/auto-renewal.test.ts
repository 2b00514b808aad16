import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { needsAttention } from '../../../shared/cluster/certificates/inventory.ts';
import { layout, unitPath } from '../../../shared/model/layout.ts';
import { autoRenewal } from '../../../shared/templates/auto-renewal.ts';
import { listCertificates } from '../use-cases/certificates.ts';
import { makePracticeBundle } from './practice-bundle.ts';
import { type Practice, startPractice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const hostsWith = (path: string) =>
  practice.hosts.all.map(({ name }) => name).filter((host) => practice.onHost(host).readFile(path) !== undefined);

/** The hosts whose kubelet's serving certificate expires with the CA. */
function listLastingKubelets(): string[] {
  const readExpiry = (host: string, path: string) => new X509Certificate(practice.onHost(host).readFile(path) ?? '').validTo;
  const end = readExpiry('master-1', `${layout.kubernetesPki}/ca.crt`);
  return hostsWith(kubeletCertificate).filter((host) => readExpiry(host, kubeletCertificate) === end);
}
const kubeletCertificate = `${layout.kubeletPki}/kubelet.crt`;
const masters = ['master-1', 'master-2', 'master-3'];
const withAutoRenew = (autoRenew: boolean) => ({ ...practice.spec, certificates: { ...practice.spec.certificates, autoRenew } });

it('the masters get the renewal timer and the etcd CA key by default, and lose both when autoRenew is false', async () => {
  ({ practice } = await savedCluster(3, 1));
  expect([hostsWith(unitPath(autoRenewal.timer)), hostsWith(autoRenewal.etcdAuthorityKey)]).toEqual([masters, masters]);
  expect((await practice.deploy({ spec: withAutoRenew(true) })).changes).toBe(0);

  expect((await practice.deploy({ spec: withAutoRenew(false) })).result.problems).toEqual([]);
  expect([hostsWith(unitPath(autoRenewal.timer)), hostsWith(autoRenewal.etcdAuthorityKey)]).toEqual([[], []]);
});

it('the kubelets’ serving certificates expire with the CA, and no certificate needs attention', async () => {
  ({ practice } = await savedCluster(3, 1));
  expect(listLastingKubelets()).toEqual([...masters, 'worker-1']);
  const access = { workspace: practice.workspace, spec: practice.spec, connectOptions: await practice.connectOptions() };
  const { certificates, warningDays } = await listCertificates(access, new AbortController().signal);
  expect(certificates.filter((entry) => needsAttention(entry, Date.now(), warningDays))).toEqual([]);
});

it('turning autoRenew on replaces the kubelets’ one-year serving certificates', async () => {
  practice = await startPractice(1, 1, 1000, 'memory');
  await practice.deploy({ spec: withAutoRenew(false) });
  expect(listLastingKubelets()).toEqual([]);
  expect((await practice.deploy({ spec: withAutoRenew(true) })).result.problems).toEqual([]);
  expect(listLastingKubelets()).toEqual(['master-1', 'worker-1']);
  expect((await practice.deploy()).changes).toBe(0);
});

it('an upgrade gives the renewal a configuration of the new version, because kubeadm refuses an older one', async () => {
  ({ practice } = await savedCluster(1, 0));
  const bundle = join(practice.folder, 'newer');
  await makePracticeBundle(bundle, '1.35.12');
  expect(await practice.operate({ operation: 'upgrade', bundle, accepted: [] })).toMatchObject({ outcome: 'success' });
  expect(practice.onHost('master-1').readFile(autoRenewal.kubeadmConfig)).toContain('kubernetesVersion: v1.35.12');
});

it('refuses an operation while a master renews its certificates, and names that master', async () => {
  ({ practice } = await savedCluster(3, 1));
  const shutDown = { operation: 'shut-down' } as const;
  practice.onHost('master-2').startAutoRenewal();
  await expect(practice.operate(shutDown)).rejects.toMatchObject({ problems: [{ code: 'node.renewing', host: 'master-2' }] });
  expect(await practice.readState()).toEqual({ kind: 'running' });
  practice.onHost('master-2').stopUnit(autoRenewal.service);
  expect(await practice.operate(shutDown)).toMatchObject({ outcome: 'success' });
});
