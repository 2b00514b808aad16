import { expect, it } from 'vitest';
import { checkRows } from '../../../../shared/reports/records.ts';
import { savedCluster } from '../../simulator/saved-cluster.fixture.ts';
import { readChecks, saveChecks } from '../../workspace/journal/saved-checks.ts';
import type { Deployment } from '../deployment.ts';

it('reports N/A rather than passed for the registry and audit log checks if the cluster has neither', async () => {
  const { practice, spec } = await savedCluster(3, 1);
  try {
    const planned: Deployment[] = [];
    const request = { operation: 'deploy', bundle: practice.hosts.bundle } as const;
    await practice.operate({ ...request, accepted: [] }, { spec, onPlanned: (deployment) => void planned.push(deployment) });
    const run = (await practice.workspace.runs()).at(-1) ?? '';
    await saveChecks(planned[0] ?? expect.unreachable(), run, (text) => text);
    const saved = (await readChecks(practice.workspace, run)) ?? expect.unreachable();
    const rows = checkRows({ ...saved, run, digest: '' }, 'en');
    const resultOf = (check: string) => rows.find(({ purpose }) => purpose === check)?.result;
    expect(['Image registry', 'Audit log disk space', 'MTU'].map(resultOf)).toEqual(['N/A', 'N/A', 'passed']);
  } finally {
    await practice.close();
  }
});
