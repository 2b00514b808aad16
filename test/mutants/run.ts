// npm run mutants [-- NAME...]: mutation testing. Introduces one bug at a time in a copy of the repository;
// the tests must detect each.
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Mutant, mutants } from './mutants.ts';
import { runTestFile } from './run-test-file.ts';

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
/** Directories that the copy does not need, or that are linked into it. */
const excluded = ['.git', 'node_modules', 'dist', 'coverage'];

const print = (line: string) => process.stdout.write(`${line}\n`);

async function copyRepository(): Promise<string> {
  const copy = await mkdtemp(join(tmpdir(), 'barque-mutants-'));
  await cp(root, copy, { recursive: true, filter: (path) => !excluded.includes(relative(root, path)) });
  await symlink(join(root, 'node_modules'), join(copy, 'node_modules'), 'dir');
  return copy;
}

/** Checks the tests themselves: one that fails without a mutation, or does not run on this machine, proves nothing. */
async function checkTestsPass(copy: string, files: Iterable<string>): Promise<string[]> {
  const errors: string[] = [];
  for (const file of files) {
    const { passed, failed } = await runTestFile(copy, file);
    if (failed !== undefined) errors.push(`${file} fails without a mutation: ${failed}`);
    else if (passed === 0) errors.push(`${file} runs no test on this machine, or fails outside its tests`);
  }
  return errors;
}

/** Applies a mutant to the copy and runs its tests. Returns an error for each test file that does not detect it. */
async function tryMutant(copy: string, { name, file, text, replacement, killers }: Mutant): Promise<string[]> {
  const path = join(copy, file);
  const before = await readFile(path, 'utf8');
  const times = before.split(text).length - 1;
  if (times !== 1) return [`${name}: its text occurs ${times} times in ${file}, and not once`];
  await writeFile(
    path,
    before.replace(text, () => replacement),
  );
  try {
    const errors: string[] = [];
    for (const killer of killers) {
      const { passed, failed } = await runTestFile(copy, killer);
      if (failed !== undefined) print(`${name} killed by ${killer}: ${failed}`);
      else errors.push(`${name} ${passed > 0 ? 'survives' : 'causes a failure outside the tests'}: ${killer}`);
    }
    return errors;
  } finally {
    await writeFile(path, before);
  }
}

function selectMutants(names: readonly string[]): readonly Mutant[] {
  const unknown = names.filter((name) => !mutants.some((mutant) => mutant.name === name));
  if (unknown.length > 0)
    throw new TypeError(`no mutant '${unknown.join(', ')}'; there are: ${mutants.map((m) => m.name).join(', ')}`);
  return mutants.filter(({ name }) => names.length === 0 || names.includes(name));
}

async function main(names: readonly string[]): Promise<number> {
  const selected = selectMutants(names);
  const copy = await copyRepository();
  try {
    const errors = await checkTestsPass(copy, new Set(selected.flatMap(({ killers }) => killers)));
    if (errors.length === 0) for (const mutant of selected) errors.push(...(await tryMutant(copy, mutant)));
    for (const line of errors) print(`ERROR: ${line}`);
    print(errors.length === 0 ? `all ${selected.length} mutants killed` : `${errors.length} errors`);
    return errors.length === 0 ? 0 : 1;
  } finally {
    await rm(copy, { recursive: true, force: true });
  }
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof TypeError)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}
