import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { savedCluster } from '../../simulator/saved-cluster.fixture.ts';

it('the report says N/A, and not passed, for a registry and an audit log that the cluster does not have', async () => {
  const { practice } = await savedCluster(3, 1);
  const report = await readFile(join(practice.workspace.exports, 'report.en.md'), 'utf8').finally(() => practice.close());
  const resultOf = (check: string) => new RegExp(`^\\| ${check} \\|.*\\| (.+) \\|$`, 'm').exec(report)?.[1];
  expect(['Image registry', 'Room for the audit log'].map(resultOf)).toEqual(['N/A', 'N/A']);
  expect(resultOf('MTU')).toBe('passed');
});
