import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { z } from 'zod';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { previousVersion } from '../../kit/recipes.ts';
import { merge } from '../../../../shared/model/merge.ts';
import { labSpec } from '../../lab.ts';
import { containerdInContainer } from '../../spec.ts';
import { prepareLab, expectSuccess } from '../deploy.ts';
import type { Scenario, Stage } from '../stage.ts';
import { containerdMirrorConfig, withImages } from './images.ts';
import { buildSuite, runSuite, testName } from './suite.ts';
import { upgradeBundle } from '../upgrade/bundle.ts';

/** The directory for the suite's log and report. */
const reports = join(import.meta.dirname, '../../../../coverage/lab-conformance');
/** The tests that need upstream's own image: they expect Alpine, and a message of busybox's shell. */
const skippedTests = ['ImageVolume should succeed with pod and pull policy of Always', 'should not write to root filesystem'];

/** Kubernetes' own conformance tests. Their images are stand-ins, so this is evidence and no certification. */
export const conformanceUpgraded: Scenario = {
  name: 'conformance-upgraded',
  shows:
    "Kubernetes' conformance tests, Serial and Slow ones included, with stand-in images; one master and two workers, stacked etcd, upgraded by one minor version",
  minutes: 120,
  run: runConformance,
};

async function runConformance(stage: Stage): Promise<void> {
  const { step, say } = stage;
  const version = defaultVersion;
  const { programs, sources, images } = await buildSuite(stage, version);
  const { operator, nodes } = await prepareLab(stage, {
    version: previousVersion,
    masters: 1,
    workers: 2,
    etcd: 'stacked',
    // as `check.silent-nameserver` advises: the DNS tests look up full names, which go through the node's search domain first
    without: ['silent-nameserver'],
  });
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
    step(`run the suite; its log is in ${reports}`, () =>
      runSuite(stage, programs, operator.adminConf, { reports, labels: 'Conformance', skipped: skippedTests, focus }),
    ),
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
