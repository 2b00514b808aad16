import { expect, it } from 'vitest';
import { kubernetesAnchor, pkiNames, userCertificate } from '../../model/pki-names.ts';
import { findCertificatePurpose } from './purpose.ts';

it('finds the purpose of every certificate that a workspace stores', () => {
  const { serviceAccount, ...pairs } = pkiNames;
  const names = Object.values(pairs).map((entry) => (typeof entry === 'function' ? entry('m1.site') : entry).certificate);
  for (const name of [...names, kubernetesAnchor, userCertificate('anna')])
    expect(findCertificatePurpose(name), name).toBeDefined();
  expect(findCertificatePurpose(serviceAccount.certificate)).toBeUndefined();
});

it('distinguishes names with a common prefix', () => {
  expect(findCertificatePurpose('pki.etcd.m1.server.crt')).toBe('etcd-server');
  expect(findCertificatePurpose('pki.apiserver-etcd-client.m1.crt')).toBe('apiserver-etcd-client');
  expect(findCertificatePurpose('pki.kubelet-server.w1.crt')).toBe('kubelet-server');
  expect(findCertificatePurpose('pki.admin.crt')).toBe('admin');
  expect(findCertificatePurpose('elsewhere.crt')).toBeUndefined();
});
