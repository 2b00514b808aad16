import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';

const program = join(import.meta.dirname, '../../node_modules/vitest/vitest.mjs');

const vitestReport = z.object({
  numPassedTests: z.number(),
  success: z.boolean(),
  testResults: z.array(z.object({ assertionResults: z.array(z.object({ status: z.string(), fullName: z.string() })) })),
});
/** The number of tests in a file that passes, or its first failed test. A file that fails outside its tests has neither. */
interface TestResult {
  readonly passed: number;
  readonly failed: string | undefined;
}

/** Runs a test file in a copy of the repository until its first failure. */
export async function runTestFile(copy: string, file: string): Promise<TestResult> {
  const report = join(copy, 'mutants-report.json');
  await rm(report, { force: true });
  // a different snapshot has to fail and must not be updated
  const args = [program, 'run', file, '--bail=1', '--no-cache', '--reporter=json', `--outputFile=${report}`];
  const vitest = spawn(process.execPath, args, { cwd: copy, stdio: 'ignore', env: { ...process.env, CI: '1' } });
  await once(vitest, 'exit');
  const parsed = vitestReport.safeParse(JSON.parse(await readFile(report, 'utf8').catch(() => 'null')));
  if (!parsed.success) return { passed: 0, failed: undefined };
  const { numPassedTests, success, testResults } = parsed.data;
  const failed = testResults.flatMap(({ assertionResults }) => assertionResults).find(({ status }) => status === 'failed');
  return { passed: success ? numPassedTests : 0, failed: failed?.fullName };
}
