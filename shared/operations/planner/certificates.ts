import * as core from '../../plan/steps/core.ts';
import { listKubeadmLeaves } from '../../cluster/certificates/leaves.ts';
import { certificate, secret } from '../../model/content.ts';
import { layout } from '../../model/layout.ts';
import { kubernetesAnchor, pkiNames, type PairNames } from '../../model/pki-names.ts';
import { etcdFilesOn, etcdFiles } from '../../spec/etcd-files.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import { isJoining, type Site, type SiteNode } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';

/** A certificate and its key at the given paths. */
export const keyPairFiles = (paths: { readonly certificate: string; readonly key: string }, names: PairNames): FileResource[] => [
  { kind: 'file', path: paths.certificate, mode: 0o644, content: [certificate(names.certificate)] },
  { kind: 'file', path: paths.key, mode: 0o600, content: [secret(names.key)] },
];

/** A certificate beside its key, with the file names of kubeadm and etcd. */
export const certificatePair = (directory: string, name: string, names: PairNames, extension = 'crt'): FileResource[] =>
  keyPairFiles({ certificate: `${directory}/${name}.${extension}`, key: `${directory}/${name}.key` }, names);

/**
 * Whether the cluster is bootstrapped. From then on an apply does not change leaf certificates, because they are renewed one
 * master at a time. Before that they are reconciled with the spec.
 */
export const isBootstrapped = ({ scope }: Pick<Site, 'scope'>): boolean => scope.kind !== 'create' || scope.initStarted;

/**
 * Whether a node's existing leaf certificates are preserved. Those left by a failed join are replaced: the node's names may have
 * been corrected, and kubeadm rejects certificates without the names of all masters.
 */
export const preservesLeafCertificates = (site: Site, node: SiteNode): boolean => isBootstrapped(site) && !isJoining(site, node);

/** The leaf certificates of a master. kubeadm uses existing files instead of issuing its own. */
const leafCertificates = (site: Site, node: SiteNode): FileResource[] =>
  listKubeadmLeaves(site).flatMap(({ names, on: location }) =>
    location.host === node.name
      ? keyPairFiles(location.storage, names).map((file) => ({ ...file, unlessPresent: preservesLeafCertificates(site, node) }))
      : [],
  );

/** The self-signed trust anchor for pods, next to the `ca.crt` that the corporate CA signed. */
const trustAnchor: FileResource = {
  kind: 'file',
  path: layout.kubernetesAnchor,
  mode: 0o644,
  content: [certificate(kubernetesAnchor)],
};

/**
 * Phase 7: installs the CAs before kubeadm runs, so that init and joins need no upload of certificates, and no certificate key is
 * parsed from kubeadm's output.
 */
export const certificates = (site: Site): StepDraft[] =>
  site.masters.map((node) => ({
    phase: 'certificates',
    kind: core.certificates,
    node,
    needs: [stepId(core.prepare, node)],
    resources: [
      { kind: 'directory', path: layout.kubernetesPki, mode: 0o755 },
      ...certificatePair(layout.kubernetesPki, 'ca', pkiNames.kubernetesAuthority),
      ...(site.spec.certificates.parent ? [trustAnchor] : []),
      ...certificatePair(layout.kubernetesPki, 'front-proxy-ca', pkiNames.frontProxyAuthority),
      ...certificatePair(layout.kubernetesPki, 'sa', pkiNames.serviceAccount, 'pub'),
      ...(site.spec.etcd.topology === 'stacked'
        ? [
            { kind: 'directory', path: `${layout.kubernetesPki}/etcd`, mode: 0o755 } as const,
            ...certificatePair(`${layout.kubernetesPki}/etcd`, 'ca', pkiNames.etcdAuthority),
          ]
        : []),
      ...(node.etcd
        ? []
        : [{ kind: 'directory', path: etcdFiles(site.spec).directory, mode: 0o755 } as const, ...etcdPki(site, node)]),
      ...leafCertificates(site, node),
    ],
  }));

/** A node's files of an external etcd: the CA certificate, its member's certificates, and the API server's client certificate. */
export function etcdPki({ spec }: Pick<Site, 'spec'>, node: Pick<SiteNode, 'name' | 'layout' | 'etcd'>): FileResource[] {
  const { ca, server, peer, client } = etcdFilesOn(spec, node.layout);
  return [
    { kind: 'file', path: ca, mode: 0o644, content: [certificate(pkiNames.etcdAuthority.certificate)] },
    ...(node.etcd
      ? [...keyPairFiles(server, pkiNames.etcdServer(node.name)), ...keyPairFiles(peer, pkiNames.etcdPeer(node.name))]
      : []),
    ...keyPairFiles(client, pkiNames.etcdClient),
  ];
}
