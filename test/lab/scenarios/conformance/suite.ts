import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { buildPrograms, downloadModuleSource, kit, type Kit, programPath } from '../../kit/kit.ts';
import { e2eRecipe } from '../../kit/recipes.ts';
import { inLab } from '../../lab.ts';
import type { Stage } from '../stage.ts';
import { buildTestImages, type TestImages } from './images.ts';

/** The tests mostly wait, so more of them run at once than there are processors. Serial ones run alone, at the end. */
const processes = 12;

/** Builds Kubernetes' e2e suite and its images. `sources` is the directory of Kubernetes' module. */
export async function buildSuite(stage: Stage, version: string): Promise<{ programs: Kit; sources: string; images: TestImages }> {
  const { lab, step, say, signal } = stage;
  const programs = new Map([
    ...(await kit(lab, version, say, signal)),
    ...(await buildPrograms(lab, [e2eRecipe(version)], say, signal)),
  ]);
  const sources = await downloadModuleSource(`k8s.io/kubernetes@v${version}`, signal);
  const images = await step('build substitutes for the e2e test images', () => buildTestImages(stage, programs, sources));
  return { programs, sources, images };
}

const spec = z.object({
  ContainerHierarchyTexts: z.array(z.string()).nullable(),
  LeafNodeType: z.string(),
  LeafNodeText: z.string(),
  State: z.string(),
  /** Also of a test that has skipped itself, unlike one that was not selected. */
  Failure: z.object({ Message: z.string() }).optional(),
});
type Test = z.infer<typeof spec>;
export const testName = (test: Test): string => [...(test.ContainerHierarchyTexts ?? []), test.LeafNodeText].join(' ');

interface Selection {
  /** The directory for the suite's log and report. */
  readonly reports: string;
  /** Ginkgo's label filter. */
  readonly labels: string;
  readonly skipped: readonly string[];
  readonly focus: string | undefined;
}

/** Runs the suite, and returns the selected tests. */
export async function runSuite(
  { lab, signal }: Stage,
  programs: Kit,
  kubeconfig: string,
  { reports, labels, skipped, focus }: Selection,
): Promise<Test[]> {
  await mkdir(reports, { recursive: true });
  const [log, report] = [join(reports, 'e2e.log'), join(reports, 'report.json')];
  await rm(report, { force: true });
  const ginkgo = [
    ...[programPath(programs, 'ginkgo'), `--procs=${processes}`, '--no-color', '--silence-skips', '--timeout=100m'],
    ...[
      `--label-filter=${labels}`,
      ...skipped.map((name) => `--skip=${name}`),
      ...(focus === undefined ? [] : [`--focus=${focus}`]),
    ],
    ...[`--output-dir=${reports}`, '--json-report=report.json', programPath(programs, 'e2e.test'), '--'],
    ...[`--kubeconfig=${kubeconfig}`, `--kubectl-path=${programPath(programs, 'kubectl')}`, '--provider=skeleton'],
    // both scenarios have two workers; without this, tests that need two nodes skip themselves
    '--num-nodes=2',
  ];
  // the report says which tests failed; without one, reading it fails
  await inLab(lab, ['sh', '-c', 'exec "$@" >"$0" 2>&1', log, ...ginkgo], { signal }).catch(() => signal.throwIfAborted());
  const suites = z.array(z.object({ SpecReports: z.array(spec) })).parse(JSON.parse(await readFile(report, 'utf8')));
  return suites
    .flatMap(({ SpecReports }) => SpecReports)
    .filter(({ LeafNodeType, State, Failure }) => LeafNodeType === 'It' && (State !== 'skipped' || Failure !== undefined));
}
