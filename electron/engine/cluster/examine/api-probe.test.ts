import { expect, test } from 'vitest';
import { printRows } from '../../../../shared/cluster/api-answer.fixture.ts';
import { dryRunFields, dryRunFindings } from '../../../../shared/health/new-pods/dry-run.ts';
import { parseSystemWorkloads } from '../../../../shared/health/workloads.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { probeApi } from './api-probe.ts';

test('permissions are reviewed also with the kubectl of 1.23, which refuses a dry run of that', async () => {
  const host = new MemoryNode();
  const refusal = `error when creating "STDIN": authorization.k8s.io/v1, Kind=SubjectAccessReview doesn't support dry-run`;
  host.run = (argv) => {
    if (!argv.includes('create')) return { status: 0 };
    const kinds = [...(argv[3] ?? '').matchAll(/"kind":"(?!List)(\w+)"/g)].map(([, kind]) => ({ kind, allowed: true }));
    if (!argv.includes('--dry-run=server')) {
      expect(new Set(kinds.map(({ kind }) => kind))).toEqual(new Set(['SubjectAccessReview']));
      return printRows(dryRunFields, kinds);
    }
    return printRows(
      dryRunFields,
      kinds.filter(({ kind }) => kind !== 'SubjectAccessReview'),
      refusal,
    );
  };
  const listing = Promise.resolve(parseSystemWorkloads([]));
  const { newPods } = await probeApi([{ host, hostname: 'm1', ownServer: [] }], listing, undefined, new AbortController().signal);
  expect(dryRunFindings(undefined, newPods?.dryRun ?? expect.unreachable(), undefined)).toEqual([]);
});
