import { listLeafCertificates } from '../../../../shared/cluster/certificates/leaves.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { encryptionKey, kubernetesAnchor, pkiNames } from '../../../../shared/model/pki-names.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { etcdFiles } from '../../../../shared/spec/etcd-files.ts';
import { autoRenewal } from '../../../../shared/templates/auto-renewal.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { readEncryptionKey } from '../../cluster/material/encryption-key.ts';
import { read } from '../../node/verbs.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';

/** A file on a master, and the name under which the workspace stores its content. */
interface PkiFile {
  readonly path: string;
  readonly certificate?: string;
  readonly secret?: string;
}

/** A certificate chain has a few thousand bytes. */
const maxFileBytes = 64 * 1024;

/**
 * Reads a cluster's PKI from its masters: the CAs, and every leaf certificate that is stored beside its key. The CA key of an
 * external etcd is on the masters only if automatic renewal is enabled. Changes nothing.
 */
export async function readPkiFromMasters(site: Site, { nodes }: Pick<Fleet, 'nodes'>, signal: AbortSignal): Promise<ClusterPki> {
  const pki: ClusterPki = { certificates: {}, secrets: {} };
  await Promise.all(
    site.masters.map(async ({ name }) => {
      const node = nodes.get(name);
      if (node === undefined) return;
      const files = [...authorityFiles(site), ...leafFiles(site, name)];
      const texts = await node.request(
        files.map(({ path }) => read(path, maxFileBytes)),
        signal,
      );
      files.forEach(({ certificate, secret }, i) => {
        const text = texts[i]?.toString('utf8');
        if (text === undefined) return;
        if (certificate !== undefined) pki.certificates[certificate] ??= text;
        if (secret !== undefined) pki.secrets[secret] ??= text;
      });
    }),
  );
  const key = await readEncryptionKey(site, { nodes }, signal);
  if (key !== undefined) pki.secrets[encryptionKey] = key;
  return pki;
}

function authorityFiles({ spec }: Site): PkiFile[] {
  const pki = layout.kubernetesPki;
  const { etcdAuthority, kubernetesAuthority, frontProxyAuthority, serviceAccount } = pkiNames;
  const stacked = spec.etcd.topology === 'stacked';
  return [
    { path: `${pki}/ca.crt`, certificate: kubernetesAuthority.certificate },
    { path: `${pki}/ca.key`, secret: kubernetesAuthority.key },
    { path: `${pki}/front-proxy-ca.crt`, certificate: frontProxyAuthority.certificate },
    { path: `${pki}/front-proxy-ca.key`, secret: frontProxyAuthority.key },
    { path: `${pki}/sa.pub`, certificate: serviceAccount.certificate },
    { path: `${pki}/sa.key`, secret: serviceAccount.key },
    { path: stacked ? `${pki}/etcd/ca.crt` : etcdFiles(spec).ca, certificate: etcdAuthority.certificate },
    ...(stacked ? [{ path: `${pki}/etcd/ca.key`, secret: etcdAuthority.key }] : []),
    ...(!stacked && spec.certificates.autoRenew ? [{ path: autoRenewal.etcdAuthorityKey, secret: etcdAuthority.key }] : []),
    ...(spec.certificates.parent ? [{ path: layout.kubernetesAnchor, certificate: kubernetesAnchor }] : []),
  ];
}

const leafFiles = (site: Site, host: string): PkiFile[] =>
  listLeafCertificates(site).flatMap(({ on: location, group, names }) =>
    // only certificates with a separate key file
    location?.host === host && location.storage.as === 'pair' && group !== 'kubelet'
      ? [
          { path: location.storage.certificate, certificate: names.certificate },
          { path: location.storage.key, secret: names.key },
        ]
      : [],
  );
