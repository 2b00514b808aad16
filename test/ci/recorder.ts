import { execFileSync } from 'node:child_process';
import type { Reporter, SerializedError, TestModule, Vitest } from 'vitest/node';
import {
  type FileResult,
  formatFileTimes,
  inRepository,
  outcomeOf,
  readFileResults,
  recordFileResult,
  repository,
  slowProjects,
} from './results.ts';

/** The reporter of `npm run test:record`. It records each slow test file as soon as that ends, so a stopped run keeps its results. */
export default class Recorder implements Reporter {
  // changes that are not committed yet will count as changes since this commit
  readonly #commit = execFileSync('git', ['rev-parse', '--short=8', 'HEAD'], { cwd: repository, encoding: 'utf8' }).trim();
  readonly #results = new Map<string, FileResult>();

  onInit(vitest: Vitest): void {
    if (vitest.config.testNamePattern || vitest.config.bail)
      throw new Error('only whole files are recorded: leave out -t and --bail');
  }

  onTestModuleEnd(module: TestModule): void {
    if (!slowProjects.includes(module.project.name)) return;
    this.#record(inRepository(module.moduleId), { commit: this.#commit, ...outcomeOf(module) });
  }

  onTestRunEnd(_: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    for (const { VITEST_TEST_PATH: path } of unhandled) {
      const file = typeof path === 'string' ? inRepository(path) : '';
      const result = this.#results.get(file);
      if (result) this.#record(file, { ...result, outcome: 'failed' });
    }
    const failed = Object.entries(readFileResults()).flatMap(([file, { outcome }]) => (outcome === 'failed' ? [file] : []));
    const lines = [
      ...formatFileTimes(this.#results),
      `Recorded ${this.#results.size} files at ${this.#commit} in test/ci/results.json.`,
      ...(failed.length > 0 ? [`Repeat those that failed: npm run test:record -- ${failed.join(' ')}`] : []),
    ];
    process.stdout.write(`${lines.join('\n')}\n`);
  }

  #record(file: string, result: FileResult): void {
    this.#results.set(file, result);
    recordFileResult(file, result);
  }
}
