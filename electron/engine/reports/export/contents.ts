import { createHash } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { kubeadmLayout, type LayoutFile, paperLayout } from '../../../../shared/cluster/certificates/layouts.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { readmeText } from '../../../../shared/reports/readme.ts';
import { reportFiles } from '../../../../shared/reports/files.ts';
import type { Report } from '../../../../shared/reports/report.ts';
import { unsurveyed } from '../../../../shared/cluster/certificates/unsurveyed.ts';
import { powerSheets } from '../documents/power-sheets.ts';
import { codeOf, unusable } from '../../util/durable-file.ts';
import { readPlain } from '../../util/own-file.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { joiningByHand } from '../../secrets/pki/identities.ts';
import { joinCredential } from '../../secrets/pki/join-credential.ts';
import { withServer } from '../../secrets/pki/kubeconfig.ts';
import { pkcs12 } from './pkcs12.ts';
import type { ArchiveFile } from './zip.ts';
import { checksFileOf } from '../../workspace/journal/saved-checks.ts';
import { evidenceFiles } from '../../../../shared/reports/records.ts';

/** The content of an export besides the workspace's own files. */
export interface Material {
  readonly spec: ClusterSpec;
  readonly report: Report;
  readonly certificates: Readonly<Record<string, string>>;
  /** Keys and kubeconfigs by name; undefined if the export should contain none. */
  readonly secrets: Readonly<Record<string, string>> | undefined;
  readonly passphrase: string | undefined;
}

/** Every file of an export, sorted by path. Contains no secrets unless `material.secrets` is given. */
export async function contentsOf(workspace: Workspace, material: Material): Promise<ArchiveFile[]> {
  const { spec, report, certificates, secrets, passphrase } = material;
  const cluster = unsurveyed(spec);
  const classic = trees('etcd-pem', paperLayout(cluster), certificates, secrets);
  const admin = secrets === undefined ? [] : adminFiles(report.cluster.endpoint, certificates, secrets, passphrase);
  const readme = {
    cluster: spec.name,
    practice: report.practice,
    endpoint: report.cluster.endpoint,
    keys: secrets !== undefined,
    pkcs12: admin.some(({ path }) => path.endsWith('.p12')),
    classic: classic.length > 0,
  };
  const files = [
    text('README.en.md', readmeText(readme, 'en')),
    text('README.zh.md', readmeText(readme, 'zh')),
    ...reportFiles(report).map(([path, content]) => text(path, content)),
    ...powerSheets(spec, report.practice === true).map(([path, content]) => ({ path, content: Buffer.from(content) })),
    text('cluster.yaml', await workspace.readSpec()),
    ...trees('kubeadm', kubeadmLayout(cluster), certificates, secrets),
    ...classic,
    ...admin,
    ...(secrets === undefined
      ? []
      : values({ ...certificates, ...secrets, ...(await joinsByHand(spec, { certificates, secrets })) })),
    ...(await filesBelow(join(workspace.exports, 'hosts'), 'hosts')),
    ...(await journals(workspace)),
  ].sort((a, b) => (a.path < b.path ? -1 : 1));
  const sums = files.map(({ path, content }) => `${createHash('sha256').update(content).digest('hex')}  ${path}\n`);
  return [...files, text('SHA256SUMS', sums.join(''))];
}

const text = (path: string, content: string): ArchiveFile => ({ path, content: Buffer.from(content) });

/** The certificate files of a layout that the workspace keeps, each below its node's name. */
const trees = (
  root: string,
  layout: readonly LayoutFile[],
  certificates: Readonly<Record<string, string>>,
  secrets: Readonly<Record<string, string>> | undefined,
): ArchiveFile[] =>
  layout.flatMap(({ host, path, of }) => {
    const content = 'certificate' in of ? certificates[of.certificate] : secrets?.[of.secret];
    return content === undefined ? [] : [text(`${root}/${host}${path}`, content)];
  });

/** The files that the plan's shell script refers to (`runbookShell`). */
const values = (kept: Readonly<Record<string, string>>): ArchiveFile[] =>
  Object.entries(kept).map(([name, content]) => text(`values/${name}`, content));

/**
 * Join credentials for whoever runs the script by hand, valid for a day; all nodes have the same. None if the workspace no longer has the CA's
 * key.
 */
async function joinsByHand(spec: ClusterSpec, pki: ClusterPki): Promise<Readonly<Record<string, string>>> {
  if (pki.secrets[pkiNames.kubernetesAuthority.key] === undefined) return {};
  const credential = await joinCredential(pki, spec, joiningByHand, new Date()).catch((error: unknown) => {
    // a CA that has expired signs nothing any more, and is exported all the same
    if (error instanceof ProblemError) return undefined;
    throw error;
  });
  if (credential === undefined) return {};
  return Object.fromEntries(spec.nodes.map(({ name }) => [pkiNames.join(name).kubeconfig, credential]));
}

function adminFiles(
  endpoint: string,
  certificates: Readonly<Record<string, string>>,
  secrets: Readonly<Record<string, string>>,
  passphrase: string | undefined,
): ArchiveFile[] {
  const { admin, kubernetesAuthority } = pkiNames;
  const kubeconfig = secrets[admin.kubeconfig];
  const [certificate, key] = [certificates[admin.certificate], secrets[admin.key]];
  const authority = certificates[kubernetesAuthority.certificate];
  return [
    ...(kubeconfig === undefined ? [] : [text('kubeconfig/admin.conf', withServer(kubeconfig, endpoint))]),
    ...(passphrase === undefined || certificate === undefined || key === undefined
      ? []
      : [
          {
            path: 'kubeconfig/admin.p12',
            content: pkcs12({ certificate, key }, authority === undefined ? [] : [authority], passphrase),
          },
        ]),
  ];
}

const journals = async (workspace: Workspace): Promise<ArchiveFile[]> => {
  const read = (await workspace.runs()).map(async (run): Promise<ArchiveFile[]> => {
    const content = await readPlain(workspace.journalOf(run));
    if (content === undefined) return [];
    const checks = await readPlain(checksFileOf(workspace, run));
    const paths = evidenceFiles(run);
    return [{ path: paths.journal, content }, ...(checks === undefined ? [] : [{ path: paths.checks, content: checks }])];
  });
  return (await Promise.all(read)).flat();
};

/** The regular files below a directory; links and missing files are left out. */
async function filesBelow(directory: string, root: string): Promise<ArchiveFile[]> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true }).catch((error: unknown) => {
    if (codeOf(error) === 'ENOENT') return [];
    throw unusable(directory, error);
  });
  const read = entries
    .filter((entry) => entry.isFile())
    .map(async ({ parentPath, name }): Promise<ArchiveFile[]> => {
      const path = join(parentPath, name);
      const content = await readPlain(path);
      return content === undefined ? [] : [{ path: `${root}/${relative(directory, path).split(sep).join('/')}`, content }];
    });
  return (await Promise.all(read)).flat();
}
