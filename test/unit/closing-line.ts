import { basename } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

/** A test that has ended. */
export interface Ended {
  readonly project: string;
  readonly file: string;
  /** With the names of its suites. */
  readonly name: string;
  readonly state: 'passed' | 'failed' | 'skipped' | 'pending';
}

const countsOf = (words: readonly string[]): string =>
  [...new Set(words)].map((word) => `${words.filter((one) => one === word).length} ${word}`).join(', ');

/** What a skipped test lacks, if its name says so; or else where it is. */
function lackOf({ name, file }: Ended): string {
  const need = /\(needs ([^)]+)\)|no (Electron runtime) here/.exec(name);
  return need ? `without ${need[1] ?? need[2] ?? ''}` : `in ${basename(file)}`;
}

/** What ran, and what this machine could not run. */
export function closingLine(tests: readonly Ended[], seconds: number, isSound: boolean): string {
  const ran = tests.filter(({ state }) => state === 'passed' || state === 'failed');
  const failed = ran.filter(({ state }) => state === 'failed').length;
  const skipped = tests.filter(({ state }) => state === 'skipped');
  const time = seconds < 120 ? `${Math.round(seconds)} s` : `${Math.round(seconds / 60)} min`;
  const outcome = failed > 0 ? `${failed} failed` : isSound ? 'all passed' : 'the run failed outside of them';
  return [
    `Ran ${ran.length} tests in ${time} (${countsOf(ran.map(({ project }) => project))}): ${outcome}.`,
    skipped.length === 0 ? 'None was skipped.' : `Not run on this machine: ${countsOf(skipped.map(lackOf))}.`,
    ...(tests.every(({ project }) => project === 'quick') ? ['All other tests are run by `npm run test:full`.'] : []),
    'Real nodes are tested by `npm run test:lab`.',
  ].join(' ');
}

/** Prints the closing line after Vitest's own summary. */
export default class ClosingLine implements Reporter {
  #from = 0;

  onTestRunStart(): void {
    this.#from = performance.now();
  }

  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[], reason: string): void {
    const tests = modules.flatMap((module) => {
      const { name: project, globalConfig } = module.project;
      // Vitest also calls tests skipped that `-t` left out, or whose hook failed; these lack nothing
      const chosen = [...module.children.allTests()].filter(
        (test) => globalConfig.testNamePattern?.test(test.fullName.replaceAll(' > ', ' ')) ?? true,
      );
      return chosen.map((test) => ({
        project,
        file: module.moduleId,
        name: module.ok() ? test.fullName : '',
        state: test.result().state,
      }));
    });
    const isSound = reason === 'passed' && errors.length === 0;
    process.stdout.write(`${closingLine(tests, (performance.now() - this.#from) / 1000, isSound)}\n`);
  }
}
