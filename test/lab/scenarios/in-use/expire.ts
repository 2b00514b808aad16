import assert from 'node:assert/strict';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { loadClusterPki, saveClusterPki } from '../../../../electron/engine/cluster/material/cluster-material.ts';
import { extendAuthority } from '../../../../electron/engine/secrets/pki/authority.ts';
import { HOUR, parseCertificateParts, signCertificate } from '../../../../electron/engine/secrets/pki/certificate.ts';
import { openWorkspace } from '../../../../electron/engine/workspace/workspace.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { type Lab, onNode } from '../../lab.ts';

export interface SigningAuthority {
  /** PEM. */
  readonly certificate: string;
  /** PEM. */
  readonly key: string;
}

const block = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?/g;
const inKubeconfig = /(client-certificate-data: )(\S+)/g;

/** Certificates that are in several places must stay the same in all of them. */
const resignedCache = new Map<string, string>();

/**
 * Signs each leaf certificate in a file again with its own CA, changing only the serial number and the validity: it expired an
 * hour before `now`. Leaf certificates are PEM blocks or in kubeconfigs. CAs, and certificates of other CAs, are not changed.
 */
export const withExpiredLeaves = (text: string, authorities: readonly SigningAuthority[], now: Date): string =>
  withValidity(text, authorities, { notBefore: new Date(now.getTime() - 48 * HOUR), notAfter: new Date(now.getTime() - HOUR) });

interface Validity {
  readonly notBefore: Date;
  readonly notAfter: Date;
}

export function withValidity(text: string, authorities: readonly SigningAuthority[], validity: Validity): string {
  const expire = (pem: string): string => {
    const certificate = new X509Certificate(pem);
    const signer = authorities.find((one) => certificate.checkIssued(new X509Certificate(one.certificate)));
    if (certificate.ca || !signer) return pem;
    const key = `${validity.notAfter.getTime()} ${pem.trim()}`;
    const resigned = resignedCache.get(key) ?? resign(certificate, signer, validity);
    resignedCache.set(key, resigned);
    return resigned;
  };
  return text
    .replaceAll(block, expire)
    .replaceAll(
      inKubeconfig,
      (_, field: string, data: string) =>
        `${field}${Buffer.from(expire(Buffer.from(data, 'base64').toString('utf8'))).toString('base64')}`,
    );
}

function resign(certificate: X509Certificate, { certificate: issuer, key }: SigningAuthority, validity: Validity): string {
  const [parts, signer] = [parseCertificateParts(certificate), parseCertificateParts(new X509Certificate(issuer))];
  assert.ok(parts && signer, 'a certificate that cannot be read');
  return signCertificate(
    {
      subject: parts.subject,
      issuer: signer.subject,
      publicKey: certificate.publicKey,
      validity,
      extensions: parts.extensions,
    },
    createPrivateKey(key),
  );
}

const findFilesCommand = (directories: readonly string[]) =>
  String.raw`find ${directories.join(' ')} -type f \( -name '*.crt' -o -name '*.pem' -o -name '*.conf' \) 2>/dev/null`;
const readFilesCommand = (directories: readonly string[]) =>
  `for file in $(${findFilesCommand(directories)}); do echo "$file $(base64 -w0 "$file")"; done`;
const directories = ['/etc/kubernetes', '/etc/etcd'];
/** The certificate that the kubelet renews itself, but late, and not while it is off. */
const kubeletPki = '/var/lib/kubelet/pki';
const writeFilesCommand = 'while read -r file data; do echo "$data" | base64 -d >"$file"; done';

/**
 * Makes every certificate of a cluster expire that does not renew itself, on the masters and in the workspace; and those of the
 * kubelets on the given nodes. Nothing is restarted: servers use changed files for new connections, as if time had passed.
 */
export async function expireCertificates(
  lab: Lab,
  masters: readonly string[],
  workspacePath: string,
  kubelets: readonly string[] = [],
): Promise<void> {
  const { workspace, material, authorities } = await loadMaterial(workspacePath);
  const now = new Date();
  const expired = (text: string) => withExpiredLeaves(text, authorities, now);
  const all = (texts: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, expired(text)]));
  await rewriteOnNodes(lab, masters, kubelets, expired);
  await saveClusterPki(workspace, { certificates: all(material.certificates), secrets: all(material.secrets) }, material);
  const adminConf = join(workspace.exports, 'admin.conf');
  await writeFile(adminConf, expired(await readFile(adminConf, 'utf8')));
}

/** Makes the CAs expire an hour ago, on the nodes and in the workspace, and all other certificates with them. */
export async function expireAuthorities(
  lab: Lab,
  masters: readonly string[],
  nodes: readonly string[],
  path: string,
): Promise<void> {
  await expireCertificates(lab, masters, path, nodes);
  const { workspace, material, authorities } = await loadMaterial(path);
  const validity = { notBefore: new Date(Date.now() - 48 * HOUR), notAfter: new Date(Date.now() - HOUR) };
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  const replacements = authorities.flatMap((authority) => {
    const pair = [authority.certificate, extendAuthority(authority, validity)];
    return [pair, pair.map(base64)];
  });
  const expired = (text: string) => replacements.reduce((result, [from = '', to = '']) => result.replaceAll(from, to), text);
  const all = (texts: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, expired(text)]));
  await rewriteOnNodes(lab, nodes, [], expired, 2);
  await saveClusterPki(workspace, { certificates: all(material.certificates), secrets: all(material.secrets) }, material);
}

/** Makes the certificate in one file of a node expire. */
export async function expireFile(lab: Lab, node: string, path: string, workspace: string): Promise<void> {
  const { authorities } = await loadMaterial(workspace);
  const input = withExpiredLeaves(await onNode(lab, node, `cat ${path}`), authorities, new Date());
  await onNode(lab, node, `cat >${path}`, { input });
}

/** Changes the validity of the masters' certificates, as if they had been issued long ago. */
export async function backdateLeaves(
  lab: Lab,
  masters: readonly string[],
  workspace: string,
  validity: Validity,
  minFiles?: number,
): Promise<void> {
  const { authorities } = await loadMaterial(workspace);
  await rewriteOnNodes(lab, masters, [], (text) => withValidity(text, authorities, validity), minFiles);
}

async function loadMaterial(path: string) {
  const workspace = await openWorkspace(path);
  const material = await loadClusterPki(workspace);
  assert.ok(material, 'the workspace has no certificates');
  const authorities = [pkiNames.etcdAuthority, pkiNames.kubernetesAuthority, pkiNames.frontProxyAuthority].map((names) => ({
    certificate: material.certificates[names.certificate] ?? '',
    key: material.secrets[names.key] ?? '',
  }));
  return { workspace, material, authorities };
}

async function rewriteOnNodes(
  lab: Lab,
  masters: readonly string[],
  kubelets: readonly string[],
  change: (text: string) => string,
  minFilesOnMasters = 6,
) {
  await Promise.all(
    [...new Set([...masters, ...kubelets])].map(async (node) => {
      const isMaster = masters.includes(node);
      const found = [...(isMaster ? directories : []), ...(kubelets.includes(node) ? [kubeletPki] : [])];
      const lines = (await onNode(lab, node, readFilesCommand(found))).trimEnd().split('\n');
      const changed = lines.flatMap((line) => {
        const [file = '', data = ''] = line.split(' ');
        const text = Buffer.from(data, 'base64').toString('utf8');
        return change(text) === text ? [] : [`${file} ${Buffer.from(change(text)).toString('base64')}\n`];
      });
      assert.ok(
        changed.length >= (isMaster ? minFilesOnMasters : 1),
        `${node}: too few leaf certificates in ${lines.length} files`,
      );
      await onNode(lab, node, writeFilesCommand, { input: changed.join('') });
    }),
  );
}
