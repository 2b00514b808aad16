import { expect } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { pkiNames } from '../../../shared/model/pki-names.ts';
import { loadClusterPki, saveClusterPki } from '../cluster/material/cluster-material.ts';
import { extendAuthority } from '../secrets/pki/authority.ts';
import type { Practice } from './practice.fixture.ts';

/** Where a host may have the certificate of a CA. */
export const caPaths = [
  ...['ca.crt', 'front-proxy-ca.crt', 'etcd/ca.crt'].map((name) => `${layout.kubernetesPki}/${name}`),
  `${layout.etcdPki}/ca.crt`,
];

/** Gives the workspace and the hosts CAs that expire at this time. */
export async function setCaExpiry(practice: Practice, notAfter: Date): Promise<void> {
  const stored = (await loadClusterPki(practice.workspace)) ?? expect.unreachable();
  const certificates = { ...stored.certificates };
  for (const { certificate: name, key } of [pkiNames.kubernetesAuthority, pkiNames.etcdAuthority, pkiNames.frontProxyAuthority]) {
    const certificate = certificates[name] ?? '';
    const changed = extendAuthority({ certificate, key: stored.secrets[key] ?? '' }, { notBefore: new Date(0), notAfter });
    certificates[name] = changed;
    for (const host of practice.hosts.all.map((one) => practice.onHost(one.name)))
      for (const path of caPaths) if (host.readFile(path) === certificate) host.writeFile(path, changed);
  }
  await saveClusterPki(practice.workspace, { ...stored, certificates }, stored);
}
