// A release's components as Helm charts, and their objects: those that a release would create, and those of a stored revision.
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { Readable } from 'node:stream';
import type { ReleaseComponent } from '../../../../shared/bundle/release/manifest.ts';
import { chartOf, textOf } from '../../../../shared/bundle/release/parts.ts';
import { helmArgv } from '../../../../shared/components/application/chart/helm.ts';
import type { JsonObject } from '../../../../shared/model/merge.ts';
import type { KubernetesObject } from '../../../../shared/model/text/kubernetes-yaml.ts';
import { ManifestError } from '../../../../shared/model/text/yaml-documents.ts';
import {
  type ComponentObjects,
  parsePlainManifest,
  parseRendered,
  wrapperChart,
} from '../../../../shared/cluster/apps/objects.ts';
import { chartFiles, validationFlags } from '../../../../shared/operations/app/plan.ts';
import { type Settings, valuesOf } from '../../../../shared/operations/app/settings.ts';
import type { HelmRelease } from '../../../../shared/plan/resources/command.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Release } from '../../bundle/release/release.ts';
import { requireAnswer } from '../../cluster/apps/state.ts';
import { type CommandResult, put, remove, run } from '../../node/verbs.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { tarStream } from '../../util/tar.ts';
import { type AppSurvey, readApiVersions } from './survey.ts';

export interface Chart {
  readonly archive: Buffer;
  readonly values: JsonObject;
}

type HelmHost = Pick<AppSurvey, 'master' | 'helm'>;

/** A chart with exactly these objects, so that Helm prunes and rolls back a plain manifest too. */
async function wrapObjects(name: string, objects: readonly KubernetesObject[]): Promise<Chart> {
  const entries = Object.entries(wrapperChart(name, objects)).map(([path, text]) => {
    const content = Buffer.from(text);
    return { name: `chart/${path}`, size: content.length, open: () => Readable.from([content]) };
  });
  return { archive: gzipSync(await buffer(tarStream(entries))), values: {} };
}

export const sendChart = (files: ReturnType<typeof chartFiles>, { archive, values }: Chart) => [
  put(files.chart, 0o600, archive, 'own'),
  put(files.values, 0o600, Buffer.from(JSON.stringify(values)), 'own'),
];
export const removeChart = (files: ReturnType<typeof chartFiles>) => [remove(files.chart, 'own'), remove(files.values, 'own')];

function parsing<T>(component: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof ManifestError)) throw error;
    throw new ProblemError(problem('app.chart-refused', { component }, { evidence: extractEvidence(error.message) }));
  }
}

export interface RenderedComponent extends ComponentObjects {
  readonly component: ReleaseComponent;
  readonly chart: Chart;
}

interface Rendering extends HelmHost, Pick<AppSurvey, 'kubernetesNodes'> {
  readonly release: Release;
  readonly settings: Settings;
  readonly isUpgrade: boolean;
}

/** Lets Helm check the values and render the templates. It changes nothing. @throws {ProblemError} `app.chart-refused` */
export async function renderComponent(
  component: ReleaseComponent,
  rendering: Rendering,
  signal: AbortSignal,
): Promise<RenderedComponent> {
  const { release, settings, master } = rendering;
  const { name } = component;
  if (component.kind === 'manifest') {
    const parsed = parsing(name, () => parsePlainManifest(textOf(release.manifest, component)));
    return { ...parsed, component, chart: await wrapObjects(name, [...parsed.objects, ...parsed.hooks]) };
  }
  const archive = await buffer(release.open(chartOf(release.manifest, component).digest));
  const chart = { archive, values: valuesOf(release.manifest, component, settings) };
  // a plan takes no lease, so another may be made at the same time
  const files = chartFiles(name, `plan-${crypto.randomUUID().slice(0, 8)}`);
  try {
    await master.request(sendChart(files, chart), signal);
    const output = await template(component, files, rendering, signal);
    return { ...parsing(name, () => parseRendered(output)), component, chart };
  } finally {
    await master.request(removeChart(files), AbortSignal.timeout(30_000)).catch(() => undefined);
  }
}

async function template(
  { name, namespace }: HelmRelease,
  files: ReturnType<typeof chartFiles>,
  { master, helm, isUpgrade, kubernetesNodes }: Rendering,
  signal: AbortSignal,
): Promise<string> {
  const render = async (...flags: readonly string[]): Promise<CommandResult> => {
    const argv = [
      ...helmArgv(helm, namespace, 'template', name, files.chart),
      ...['--values', files.values, '--include-crds', ...(isUpgrade ? ['--is-upgrade'] : [])],
    ];
    return (await master.request([run(120, [...argv, ...flags])], signal))[0];
  };
  const capabilities = async (): Promise<string[]> => [
    ...['--kube-version', kubernetesNodes[0]?.status.nodeInfo.kubeletVersion ?? ''],
    ...['--api-versions', (await readApiVersions(master, signal)).join(',')],
  ];
  // Only with the server can a chart look up a password that it has generated. That fails for kinds that an earlier component
  // defines. Helm 4 then asks the server for its capabilities too.
  const withServer = await render('--dry-run=server', ...(helm.major >= 4 ? validationFlags(helm) : await capabilities()));
  const { status, output, errors } = withServer.status === 0 ? withServer : await render(...(await capabilities()));
  if (status === 0) return output;
  throw new ProblemError(problem('app.chart-refused', { component: name }, { evidence: extractEvidence(errors, 20) }));
}

/** The objects and hooks that Helm has stored for a revision. @throws {ProblemError} `app.api-failed` */
export async function readRevision(
  { master, helm }: HelmHost,
  { name, namespace }: HelmRelease,
  revision: number | undefined,
  signal: AbortSignal,
  parts: readonly ('manifest' | 'hooks')[] = ['manifest', 'hooks'],
): Promise<ComponentObjects> {
  if (revision === undefined) return parseRendered('');
  const answers = await master.request(
    parts.map((what) => run(25, [...helmArgv(helm, namespace, 'get', what, name), '--revision', String(revision)])),
    signal,
  );
  return parsing(name, () => parseRendered(answers.map((answer) => requireAnswer(master, answer)).join('\n---\n')));
}
