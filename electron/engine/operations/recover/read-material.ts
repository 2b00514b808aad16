import { leavesOf } from '../../../../shared/cluster/certificates/leaves.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { encryptionKey, kubernetesAnchor, pkiNames } from '../../../../shared/model/pki-names.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { etcdFiles } from '../../../../shared/spec/etcd-files.ts';
import { autoRenewal } from '../../../../shared/templates/auto-renewal.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { keyOnMasters } from '../../cluster/material/encryption-key.ts';
import { read } from '../../node/verbs.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';

/** A file on a master, and what the workspace calls its content. */
interface MaterialFile {
  readonly path: string;
  readonly certificate?: string;
  readonly secret?: string;
}

/** In bytes; a chain of certificates has a few thousand. */
const LARGEST = 64 * 1024;

/**
 * The certificates and keys of a cluster, as its masters have them: the CAs and every leaf that lies beside its key. The masters do not have
 * the key of an external etcd's CA. Changes nothing.
 */
export async function readMaterial(site: Site, { nodes }: Pick<Fleet, 'nodes'>, signal: AbortSignal): Promise<ClusterPki> {
  const found: ClusterPki = { certificates: {}, secrets: {} };
  await Promise.all(
    site.masters.map(async ({ name }) => {
      const node = nodes.get(name);
      if (node === undefined) return;
      const files = [...authorities(site), ...leaves(site, name)];
      const texts = await node.ask(
        files.map(({ path }) => read(path, LARGEST)),
        signal,
      );
      files.forEach(({ certificate, secret }, i) => {
        const text = texts[i]?.toString('utf8');
        if (text === undefined) return;
        if (certificate !== undefined) found.certificates[certificate] ??= text;
        if (secret !== undefined) found.secrets[secret] ??= text;
      });
    }),
  );
  const key = await keyOnMasters(site, { nodes }, signal);
  if (key !== undefined) found.secrets[encryptionKey] = key;
  return found;
}

function authorities({ spec }: Site): MaterialFile[] {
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

const leaves = (site: Site, host: string): MaterialFile[] =>
  leavesOf(site).flatMap(({ on, group, names }) =>
    on?.host === host && on.lies.as === 'pair' && group !== 'kubelet'
      ? [
          { path: on.lies.certificate, certificate: names.certificate },
          { path: on.lies.key, secret: names.key },
        ]
      : [],
  );
