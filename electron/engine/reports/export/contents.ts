import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { kubeadmLayout, type LayoutFile, cfsslLayout } from '../../../../shared/cluster/certificates/layouts.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { readmeText } from '../../../../shared/reports/readme.ts';
import { reportFiles } from '../../../../shared/reports/files.ts';
import type { Report } from '../../../../shared/reports/report.ts';
import { clusterFromSpec } from '../../../../shared/cluster/certificates/cluster-from-spec.ts';
import { deliveryDocument } from '../documents/delivery.ts';
import { buildShutdownInstructions } from '../documents/shutdown-instructions.ts';
import { listRegularFiles, openRegularFile, readChunks, readRegularFile } from '../../util/owned-file.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { manualJoinIdentity } from '../../secrets/pki/identities.ts';
import { joinCredential } from '../../secrets/pki/join-credential.ts';
import { withServer } from '../../../../shared/model/text/kubeconfig.ts';
import { pkcs12 } from './pkcs12.ts';
import type { ArchiveFile, StreamedFile } from './zip.ts';
import { checksFileOf } from '../../workspace/journal/saved-checks.ts';
import { evidenceFiles } from '../../../../shared/reports/records.ts';
import { deferredInlineValues } from '../../../../shared/spec/free-form.ts';
import { findInlineSecrets } from '../../../../shared/spec/inline-secrets.ts';
import { createBlanker } from './without-secrets.ts';

/** The content of an export besides the workspace's own files. */
export interface ExportInputs {
  readonly spec: ClusterSpec;
  readonly report: Report;
  readonly certificates: Readonly<Record<string, string>>;
  /** Keys and kubeconfigs by name; undefined if the export should contain none. */
  readonly secrets: Readonly<Record<string, string>> | undefined;
  readonly passphrase: string | undefined;
}

/** Every file of an export. Contains no secrets unless `inputs.secrets` is given. */
export async function* streamExportFiles(workspace: Workspace, inputs: ExportInputs): AsyncGenerator<StreamedFile> {
  const blanker = inputs.secrets === undefined ? await createBlanker(workspace, inputs.spec) : undefined;
  const sums: string[] = [];
  async function* withSum(path: string, content: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const hash = createHash('sha256');
    for await (const chunk of content) {
      hash.update(chunk);
      yield chunk;
    }
    sums.push(`${hash.digest('hex')}  ${path}\n`);
  }
  for (const original of await collectSmallFiles(workspace, inputs)) {
    const file = blanker?.file(original) ?? original;
    sums.push(`${createHash('sha256').update(file.content).digest('hex')}  ${file.path}\n`);
    yield file;
  }
  for await (const { path, content } of streamJournals(workspace))
    yield { path, content: withSum(path, blanker?.journal(content) ?? content) };
  yield textFile('SHA256SUMS', sums.join(''));
}

/** The files whose size does not grow with the workspace's history, sorted by path. */
async function collectSmallFiles(workspace: Workspace, inputs: ExportInputs): Promise<ArchiveFile[]> {
  const { spec, report, certificates, secrets, passphrase } = inputs;
  const cluster = clusterFromSpec(spec);
  const etcdCfsslFiles = layoutFiles('etcd-pem', cfsslLayout(cluster), certificates, secrets);
  const admin = secrets === undefined ? [] : adminFiles(report.cluster.endpoint, certificates, secrets, passphrase);
  const readme = {
    cluster: spec.name,
    practice: report.practice,
    endpoint: report.cluster.endpoint,
    keys: secrets !== undefined,
    pkcs12: admin.some(({ path }) => path.endsWith('.p12')),
    classic: etcdCfsslFiles.length > 0,
  };
  return [
    textFile('README.en.md', readmeText(readme, 'en')),
    textFile('README.zh.md', readmeText(readme, 'zh')),
    ...reportFiles(report).map(([path, content]) => textFile(path, content)),
    ...(['en', 'zh'] as const).map((language) => ({
      path: `delivery.${language}.docx`,
      content: deliveryDocument(report, language),
    })),
    ...buildShutdownInstructions(spec, report.practice === true).map(([path, content]) => ({
      path,
      content: Buffer.from(content),
    })),
    textFile('cluster.yaml', await workspace.readSpec()),
    ...layoutFiles('kubeadm', kubeadmLayout(cluster), certificates, secrets),
    ...etcdCfsslFiles,
    ...admin,
    ...(secrets === undefined
      ? []
      : valueFiles({ ...certificates, ...secrets, ...(await manualJoinCredentials(spec, { certificates, secrets })) })),
    ...(secrets === undefined ? [] : inlineValueFiles(spec)),
    ...(await readFilesBelow(join(workspace.exports, 'hosts'), 'hosts')),
  ].sort((a, b) => (a.path < b.path ? -1 : 1));
}

const textFile = (path: string, content: string): ArchiveFile => ({ path, content: Buffer.from(content) });

/** Arranges the available certificates and keys under their paths on the hosts (`layout`), in one directory per node. */
const layoutFiles = (
  root: string,
  layout: readonly LayoutFile[],
  certificates: Readonly<Record<string, string>>,
  secrets: Readonly<Record<string, string>> | undefined,
): ArchiveFile[] =>
  layout.flatMap(({ host, path, source }) => {
    const content = 'certificate' in source ? certificates[source.certificate] : secrets?.[source.secret];
    return content === undefined ? [] : [textFile(`${root}/${host}${path}`, content)];
  });

/** The certificates and secrets that the plan reads from `values/` when it is run as a shell script (`runbookShell`). */
const valueFiles = (contents: Readonly<Record<string, string>>): ArchiveFile[] =>
  Object.entries(contents).map(([name, content]) => textFile(`values/${name}`, content));

const inlineValueFiles = (spec: ClusterSpec): ArchiveFile[] =>
  [deferredInlineValues(spec), ...findInlineSecrets(spec).map(({ lines }) => lines)].flatMap(valueFiles);

/**
 * Join credentials for running that script by hand: the same for all nodes, valid for a day. Empty if the workspace no longer
 * has the CA's key.
 */
async function manualJoinCredentials(spec: ClusterSpec, pki: ClusterPki): Promise<Readonly<Record<string, string>>> {
  if (pki.secrets[pkiNames.kubernetesAuthority.key] === undefined) return {};
  const credential = await joinCredential(pki, spec, manualJoinIdentity, new Date()).catch((error: unknown) => {
    // an expired CA cannot sign, but must still be exported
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
    ...(kubeconfig === undefined ? [] : [textFile('kubeconfig/admin.conf', withServer(kubeconfig, endpoint))]),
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

/** The journal and the preflight results of each run. A file stays open until the next one is asked for. */
async function* streamJournals(workspace: Workspace): AsyncGenerator<{ path: string; content: AsyncIterable<Uint8Array> }> {
  for (const run of await workspace.runs()) {
    const { journal, checks } = evidenceFiles(run);
    for (const [path, source] of [
      [journal, workspace.journalOf(run)],
      [checks, checksFileOf(workspace, run)],
    ] as const) {
      await using file = await openRegularFile(source);
      if (file === undefined) break;
      yield { path, content: readChunks(source, file) };
    }
  }
}

/** The regular files below a directory; links and missing files are left out. */
async function readFilesBelow(directory: string, root: string): Promise<ArchiveFile[]> {
  const read = (await listRegularFiles(directory)).map(async (path): Promise<ArchiveFile[]> => {
    const content = await readRegularFile(join(directory, path));
    return content === undefined ? [] : [{ path: `${root}/${path}`, content }];
  });
  return (await Promise.all(read)).flat();
}
