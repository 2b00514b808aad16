import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { createAuthority } from '../secrets/pki/authority.ts';
import { DAY, validFor } from '../secrets/pki/certificate.ts';
import { issue } from '../secrets/pki/leaf.ts';
import { kubectl, readClusterView } from './cluster-view.fixture.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const pki = layout.kubernetesPki;
const other = await createAuthority({ commonName: 'kubernetes', algorithm: 'ecdsa-p256', validity: validFor(DAY, new Date()) });
const base64 = (text: string): string => Buffer.from(text).toString('base64');

let practice: Practice;
beforeEach(async () => ({ practice } = await savedCluster(3, 1)));
afterEach(() => practice.close());

const read = (host: string, path: string): string => practice.onHost(host).readFile(path) ?? expect.unreachable();
const edit = (host: string, path: string, change: (text: string) => string): void =>
  practice.onHost(host).writeFile(path, change(read(host, path)));
const trustOther = (text: string): string => text.replace(/(?<=certificate-authority-data: ).*/, base64(other.certificate));
const errorOf = async (host: string): Promise<string> => (await kubectl(practice, host, 'get', 'namespaces')).errors;

describe('kubectl', () => {
  it('rejects a server whose CA has the same name and another key', async () => {
    edit('master-1', layout.adminConf, trustOther);
    expect(await errorOf('master-1')).toContain('x509: certificate signed by unknown authority');
  });

  it('rejects a certificate without the address that it has dialled', async () => {
    const ca = { certificate: read('master-1', `${pki}/ca.crt`), key: read('master-1', `${pki}/ca.key`) };
    const identity = { commonName: 'kube-apiserver', organizations: [], purposes: ['server'], lifetime: DAY, margin: 0 } as const;
    const { certificate } = await issue(ca, { ...identity, sans: { dns: [], ip: ['10.90.0.10'] } }, new Date(), 'ecdsa-p256');
    edit('master-1', `${pki}/apiserver.crt`, () => certificate);
    expect(await errorOf('master-1')).toContain('x509: certificate is valid for 10.90.0.10, not 10.90.0.11');
  });

  it('is unauthorized unless one of the server’s client CAs has signed its certificate', async () => {
    const own = read('master-1', `${pki}/ca.crt`);
    edit('master-1', `${pki}/ca.crt`, () => other.certificate);
    expect(await errorOf('master-1')).toContain('Unauthorized');
    edit('master-1', `${pki}/ca.crt`, () => other.certificate + own);
    expect(await errorOf('master-1')).toBe('');
  });
});

it('a kubelet with the wrong CA stops reporting once it is restarted', async () => {
  const isReady = async () => (await readClusterView(practice, 'master-1'))?.nodes.find(({ name }) => name === 'worker-1')?.ready;
  expect(await isReady()).toBe('True');
  edit('worker-1', layout.kubeletConf, trustOther);
  expect(await isReady()).toBe('True');
  await practice.onHost('worker-1').startUnit(layout.kubeletUnit);
  expect(await isReady()).toBe('Unknown');
});

it('an etcd member that starts with the wrong CA is cut off, and two cost the quorum', async () => {
  const restartWithOtherCa = async (host: string) => {
    edit(host, `${layout.etcdPki}/ca.crt`, () => other.certificate);
    expect(await errorOf(host)).toBe('');
    await practice.onHost(host).startUnit(layout.etcdUnit);
  };
  // after a load, a process reads its files when it is first used
  for (const host of ['master-1', 'master-2', 'master-3']) expect(await errorOf(host)).toBe('');
  await restartWithOtherCa('master-3');
  expect([await errorOf('master-3'), await errorOf('master-1')]).toEqual([expect.stringContaining('refused'), '']);
  await restartWithOtherCa('master-2');
  expect(await errorOf('master-1')).toContain('refused');
});

it('API servers add their client CAs to extension-apiserver-authentication, and lose one only when it is deleted', async () => {
  const configMap = ['--namespace', 'kube-system', 'configmap', 'extension-apiserver-authentication'];
  const published = async () =>
    (await kubectl(practice, 'master-1', 'get', ...configMap, '-o', 'jsonpath={.data.client-ca-file}')).output;
  const own = read('master-1', `${pki}/ca.crt`);
  edit('master-1', `${pki}/ca.crt`, () => own + other.certificate);
  expect(await published()).toBe(own + other.certificate);
  edit('master-1', `${pki}/ca.crt`, () => own);
  expect(await published()).toBe(own + other.certificate);
  await kubectl(practice, 'master-1', 'delete', ...configMap);
  expect(await published()).toBe(own);
});
