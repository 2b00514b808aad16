import { expect, test } from 'vitest';
import { commitHere, commitsOfThisProduct, commitsSince } from './commits.ts';
import { newRepository } from './repository.fixture.ts';

const records = ['test/lab/results.json', 'test/lab/last-round.json', 'docs/lab-results.md', 'docs/reference/downtime.md'];

test('committing the records of a run does not change the commit that it resumes at', async () => {
  const { cwd, change, commit } = await newRepository();
  const tested = (await commit('shared/code.ts')).slice(0, 8);
  await commit(...records);
  await change('test/lab/results.json');
  expect(commitHere(cwd)).toBe(tested);

  await change('shared/code.ts');
  expect(commitHere(cwd)).toBe(`${tested}+`);
  const mended = await commit(...records);
  expect(commitHere(cwd)).toBe(mended.slice(0, 8));
});

test('a base that only records results stands for the commit that they tested', async () => {
  const { cwd, commit } = await newRepository();
  await commit('shared/code.ts');
  const commits = [await commit('shared/code.ts'), await commit(...records), await commit('shared/code.ts')];
  expect(commitsSince('HEAD~1', cwd).toSorted()).toEqual(commits.toSorted());
  expect(commitsSince('HEAD', cwd)).toEqual(commits.slice(2));
  expect(() => commitsSince('0123abcd', cwd)).toThrow("this clone has no commit '0123abcd'");
});

test('a release keeps its passes when a test or a document is mended, and loses them when the product is', async () => {
  const { cwd, change, commit } = await newRepository();
  await commit('shared/code.ts');
  const commits = [
    await commit('package-lock.json'),
    await commit('test/lab/scenarios/smoke.ts', 'README.md', 'docs/bundle.md'),
    await commit('shared/health/code.test.ts', 'electron/engine/code.fixture.ts'),
  ];
  expect(commitsOfThisProduct(cwd).toSorted()).toEqual(commits.toSorted());

  await change('shared/code.ts');
  expect(commitsOfThisProduct(cwd)).toEqual([]);
  const mended = await commit('test/lab/scenarios/smoke.ts');
  expect(commitsOfThisProduct(cwd)).toEqual([mended]);
});
