import assert from 'node:assert/strict';
import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { z } from 'zod';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { merge } from '../../../../shared/model/merge.ts';
import { type Kit, buildPrograms, downloadModuleSource } from '../../kit/kit.ts';
import { e2eRecipe } from '../../kit/recipes.ts';
import { inLab, kit, labSpec, programPath } from '../../lab.ts';
import { containerdInContainer } from '../../spec.ts';
import { prepareLab, expectSuccess } from '../deploy.ts';
import type { Scenario, Stage } from '../stage.ts';
import { containerdMirrorConfig, buildTestImages, withImages } from './images.ts';
import { upgradeBundle } from '../upgrade/bundle.ts';

/** The directory for the suite's log and report. */
const reports = join(import.meta.dirname, '../../../../coverage/lab-conformance');
/** The tests mostly wait, so more of them run at once than there are processors. Serial ones run alone, at the end. */
const processes = 12;
/** The tests that need upstream's own image: they expect Alpine, and a message of busybox's shell. */
const skippedTests = ['ImageVolume should succeed with pod and pull policy of Always', 'should not write to root filesystem'];

// one minor: the upgrade scenarios compare longer paths with a new cluster, and each version is a build of a quarter of an hour
const previousVersion = '1.36.8';

/** Kubernetes' own conformance tests. Their images are stand-ins, so this is evidence and no certification. */
export const conformanceUpgraded: Scenario = {
  name: 'conformance-upgraded',
  shows: `Kubernetes' conformance tests, Serial and Slow ones included, with stand-in images; one master and two workers, stacked etcd, upgraded from ${previousVersion} to ${defaultVersion}`,
  minutes: 120,
  run: runConformance,
};

async function runConformance(stage: Stage): Promise<void> {
  const { lab, step, say, signal } = stage;
  const version = defaultVersion;
  const programs = new Map([
    ...(await kit(lab, version, say, signal)),
    ...(await buildPrograms(lab, [e2eRecipe(version)], say, signal)),
  ]);
  const sources = await downloadModuleSource(`k8s.io/kubernetes@v${version}`, signal);
  const images = await step('build substitutes for the e2e test images', () => buildTestImages(stage, programs, sources));
  const { operator, nodes } = await prepareLab(stage, { version: previousVersion, masters: 1, workers: 2, etcd: 'stacked' });
  const baseSpec = labSpec(nodes, { kubernetes: version, etcd: 'stacked' });
  await operator.writeSpec({
    ...baseSpec,
    kubernetes: { version: previousVersion },
    merge: { ...baseSpec.merge, containerd: merge(containerdInContainer, containerdMirrorConfig) },
  });
  await step(`apply: three nodes, stacked etcd, ${previousVersion}`, () => expectSuccess(operator.run('apply')));

  await step('barque upgrade', async () =>
    expectSuccess(operator.operate(['upgrade', '-b', await upgradeBundle(stage, previousVersion, version)]).ended),
  );
  const focus = process.env['BARQUE_LAB_CASES'];
  const tests = await withImages(stage, nodes, images, () =>
    step(`run the suite; its log is in ${reports}`, () => runSuite(stage, programs, operator.adminConf, focus)),
  );
  const passed = tests.filter(({ State }) => State === 'passed');
  const countWithLabel = (label: string) => passed.filter((test) => testName(test).includes(`[${label}]`)).length;
  const listed = z
    .array(z.unknown())
    .parse(load(await readFile(join(sources, 'test/conformance/testdata/conformance.yaml'), 'utf8')));
  say(
    `        ${passed.length} of ${listed.length} conformance tests passed: ${countWithLabel('Serial')} Serial, ${countWithLabel('Slow')} Slow, ${countWithLabel('Disruptive')} Disruptive`,
  );
  for (const test of tests) if (test.State !== 'passed') say(`        ${test.State}: ${testName(test)}`);
  for (const name of skippedTests) say(`        left out: ${name}`);
  await step('all upstream conformance tests pass, except the skipped ones', () => {
    assert.equal(passed.length, focus === undefined ? listed.length - skippedTests.length : tests.length);
    assert.ok(passed.length > 0);
    return Promise.resolve();
  });
}

const spec = z.object({
  ContainerHierarchyTexts: z.array(z.string()).nullable(),
  LeafNodeType: z.string(),
  LeafNodeText: z.string(),
  State: z.string(),
});
type Test = z.infer<typeof spec>;
const testName = (test: Test): string => [...(test.ContainerHierarchyTexts ?? []), test.LeafNodeText].join(' ');

/** Runs the suite, and returns the tests that were not skipped. */
async function runSuite({ lab, signal }: Stage, programs: Kit, kubeconfig: string, focus: string | undefined): Promise<Test[]> {
  await mkdir(reports, { recursive: true });
  const [log, report] = [join(reports, 'e2e.log'), join(reports, 'report.json')];
  await rm(report, { force: true });
  const ginkgo = [
    ...[programPath(programs, 'ginkgo'), `--procs=${processes}`, '--no-color', '--silence-skips', '--timeout=100m'],
    ...[
      '--label-filter=Conformance',
      ...skippedTests.map((name) => `--skip=${name}`),
      ...(focus === undefined ? [] : [`--focus=${focus}`]),
    ],
    ...[`--output-dir=${reports}`, '--json-report=report.json', programPath(programs, 'e2e.test'), '--'],
    ...[`--kubeconfig=${kubeconfig}`, `--kubectl-path=${programPath(programs, 'kubectl')}`, '--provider=skeleton'],
  ];
  // the report says which tests failed; without one, reading it fails
  await inLab(lab, ['sh', '-c', 'exec "$@" >"$0" 2>&1', log, ...ginkgo], { signal }).catch(() => signal.throwIfAborted());
  const suites = z.array(z.object({ SpecReports: z.array(spec) })).parse(JSON.parse(await readFile(report, 'utf8')));
  return suites
    .flatMap(({ SpecReports }) => SpecReports)
    .filter(({ LeafNodeType, State }) => LeafNodeType === 'It' && State !== 'skipped');
}
