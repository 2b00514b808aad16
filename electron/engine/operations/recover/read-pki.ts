import { kubeletClientCertPath, type Leaf, listLeafCertificates } from '../../../../shared/cluster/certificates/leaves.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { kubernetesAnchor, pkiNames } from '../../../../shared/model/pki-names.ts';
import type { Site, SiteNode } from '../../../../shared/cluster/site.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { etcdFiles } from '../../../../shared/spec/etcd-files.ts';
import { autoRenewal } from '../../../../shared/templates/auto-renewal.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { read } from '../../node/verbs.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { splitPem } from '../../secrets/pki/inspect.ts';

/** A file on a node, and the name under which the workspace stores its content. */
interface PkiFile {
  readonly path: string;
  readonly certificate?: string;
  readonly secret?: string;
  readonly isLeaf?: true;
}

/** A certificate chain has a few thousand bytes. */
const maxFileBytes = 64 * 1024;

/** The certificates and keys on a node. */
export interface NodePki {
  readonly name: string;
  readonly master: boolean;
  readonly etcd: boolean;
  /**
   * Of a master: the CAs, and every leaf certificate that is stored beside its key. The CA key of an external etcd is there only
   * if automatic renewal is enabled. Of an etcd host: those of etcd, and the Kubernetes CA. Of a worker: the Kubernetes CA.
   */
  readonly pki: ClusterPki;
  /** The leaf certificates that it presents to other nodes. */
  readonly presented: readonly string[];
}

/** Reads the PKI of every connected node. A worker that fails is left out. Changes nothing. */
export async function readNodePkis(site: Site, { nodes }: Pick<Fleet, 'nodes'>, signal: AbortSignal): Promise<NodePki[]> {
  const leaves = listLeafCertificates(site);
  const readNode = async ({ name, master, etcd, layout: nodeLayout }: SiteNode): Promise<NodePki[]> => {
    const node = nodes.get(name);
    if (node === undefined) return [];
    const files: PkiFile[] = [
      ...(master ? masterAuthorityFiles(site) : [kubernetesCaFile]),
      ...(master || etcd ? [...etcdAuthorityFiles(site), ...leafFiles(leaves, name)] : []),
      { path: kubeletClientCertPath(nodeLayout), isLeaf: true },
    ];
    const requests = files.map(({ path }) => read(path, maxFileBytes));
    const texts = await node.request(requests, signal).catch((error: unknown) => {
      if (master || etcd || !(error instanceof ProblemError)) throw error;
    });
    if (texts === undefined) return [];
    const [pki, presented]: [ClusterPki, string[]] = [{ certificates: {}, secrets: {} }, []];
    files.forEach(({ certificate, secret, isLeaf }, i) => {
      const text = texts[i]?.toString('utf8');
      if (text === undefined) return;
      if (certificate !== undefined) pki.certificates[certificate] = text;
      if (secret !== undefined) pki.secrets[secret] = text;
      if (isLeaf)
        presented.push(
          ...splitPem(text)
            .filter((pem) => pem.startsWith('-----BEGIN CERTIFICATE'))
            .slice(0, 1),
        );
    });
    return [{ name, master, etcd, pki, presented }];
  };
  return (await Promise.all(site.nodes.map(readNode))).flat();
}

const kubernetesCaFile: PkiFile = {
  path: `${layout.kubernetesPki}/ca.crt`,
  certificate: pkiNames.kubernetesAuthority.certificate,
};

function masterAuthorityFiles({ spec }: Site): PkiFile[] {
  const pki = layout.kubernetesPki;
  const { kubernetesAuthority, frontProxyAuthority, serviceAccount } = pkiNames;
  return [
    kubernetesCaFile,
    { path: `${pki}/ca.key`, secret: kubernetesAuthority.key },
    { path: `${pki}/front-proxy-ca.crt`, certificate: frontProxyAuthority.certificate },
    { path: `${pki}/front-proxy-ca.key`, secret: frontProxyAuthority.key },
    { path: `${pki}/sa.pub`, certificate: serviceAccount.certificate },
    { path: `${pki}/sa.key`, secret: serviceAccount.key },
    ...(spec.certificates.parent ? [{ path: layout.kubernetesAnchor, certificate: kubernetesAnchor }] : []),
  ];
}

function etcdAuthorityFiles({ spec }: Site): PkiFile[] {
  const pki = layout.kubernetesPki;
  const { etcdAuthority } = pkiNames;
  const stacked = spec.etcd.topology === 'stacked';
  return [
    { path: stacked ? `${pki}/etcd/ca.crt` : etcdFiles(spec).ca, certificate: etcdAuthority.certificate },
    ...(stacked ? [{ path: `${pki}/etcd/ca.key`, secret: etcdAuthority.key }] : []),
    ...(!stacked && spec.certificates.autoRenew ? [{ path: autoRenewal.etcdAuthorityKey, secret: etcdAuthority.key }] : []),
  ];
}

const leafFiles = (leaves: readonly Leaf[], host: string): PkiFile[] =>
  leaves.flatMap(({ on: location, group, names }) =>
    // only certificates with a separate key file
    location?.host === host && location.storage.as === 'pair' && group !== 'kubelet'
      ? [
          { path: location.storage.certificate, certificate: names.certificate, isLeaf: true },
          { path: location.storage.key, secret: names.key },
        ]
      : [],
  );
