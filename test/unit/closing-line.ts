import { basename } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';
import { formatCounts } from '../ci/counts.ts';

/** A test that has ended. */
export interface FinishedTest {
  readonly project: string;
  readonly file: string;
  /** With the names of its suites. */
  readonly name: string;
  readonly state: 'passed' | 'failed' | 'skipped' | 'pending';
}

const countLabels = (labels: readonly string[]): string =>
  [...new Set(labels)].map((label) => `${labels.filter((one) => one === label).length} ${label}`).join(', ');

/** The missing prerequisite of a skipped test, if its name states one; otherwise its file. */
function formatSkipReason({ name, file }: FinishedTest): string {
  const need = /\(needs ([^)]+)\)|no (Electron runtime) here/.exec(name);
  return need ? `without ${need[1] ?? need[2] ?? ''}` : `in ${basename(file)}`;
}

/** A one-line summary of the tests that ran and of those that this machine could not run. */
export function formatTestSummary(tests: readonly FinishedTest[], seconds: number, isRunOk: boolean): string {
  const ran = tests.filter(({ state }) => state === 'passed' || state === 'failed');
  const failed = ran.filter(({ state }) => state === 'failed').length;
  const skipped = tests.filter(({ state }) => state === 'skipped');
  const time = seconds < 120 ? `${Math.round(seconds)} s` : `${Math.round(seconds / 60)} min`;
  const outcome = failed > 0 ? `${failed} failed` : isRunOk ? 'all passed' : 'the run failed outside of them';
  return [
    `Ran ${ran.length} tests in ${time} (${countLabels(ran.map(({ project }) => project))}): ${outcome}.`,
    skipped.length === 0 ? 'None was skipped.' : `Not run on this machine: ${countLabels(skipped.map(formatSkipReason))}.`,
    ...(tests.every(({ project }) => project === 'quick') ? ['All other tests are run by `npm run test:full`.'] : []),
    'Real nodes are tested by `npm run test:lab`.',
  ].join(' ');
}

/** Prints the one-line summary and the counts after Vitest's own summary. */
export default class ClosingLine implements Reporter {
  #from = 0;

  onTestRunStart(): void {
    this.#from = performance.now();
  }

  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[], reason: string): void {
    const tests = modules.flatMap((module) => {
      const { name: project, globalConfig } = module.project;
      // Vitest also reports tests as skipped if `-t` excluded them or their hook failed; no prerequisite is missing for these
      const selected = [...module.children.allTests()].filter(
        (test) => globalConfig.testNamePattern?.test(test.fullName.replaceAll(' > ', ' ')) ?? true,
      );
      return selected.map((test) => ({
        project,
        file: module.moduleId,
        name: module.ok() ? test.fullName : '',
        state: test.result().state,
      }));
    });
    const isRunOk = reason === 'passed' && errors.length === 0;
    process.stdout.write(`${formatTestSummary(tests, (performance.now() - this.#from) / 1000, isRunOk)}\n`);
    const count = (wanted: FinishedTest['state']): number => tests.filter(({ state }) => state === wanted).length;
    const failed = Math.max(count('failed'), isRunOk ? 0 : 1);
    process.stdout.write(`${formatCounts({ passed: count('passed'), failed, skipped: count('skipped') })}\n`);
  }
}
