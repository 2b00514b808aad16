import { describe, expect, test } from 'vitest';
import { buildFoundCluster } from '../../../test/fixtures/found-cluster.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import { backUp } from './back-up.ts';
import { formatBackupName } from '../../cluster/backups/backup.ts';
import type { HostQueryResult } from '../queries.ts';
import { planWith } from '../queries.fixture.ts';
import { backupNamesInStep } from '../planner/snapshot/steps.ts';

const cluster = buildFoundCluster({ ...buildTestSpec(), backup: { interval: '6h', retention: 14 } });
const nameHoursAgo = (hours: number): string => formatBackupName(new Date(cluster.observed.at - hours * 3_600_000)).slice(0, 15);
const listing = (...hours: readonly number[]): HostQueryResult => ({
  status: 0,
  output: hours.map((one) => `${nameHoursAgo(one)}.db\n`).join(''),
});
const noDirectory: HostQueryResult = { status: 2, output: '' };
const timedOut: HostQueryResult = { status: 124, output: '' };

function planFetch(...answers: readonly HostQueryResult[]) {
  const { refused, warnings, steps } = planWith(
    backUp,
    cluster,
    { operation: 'back-up', name: nameHoursAgo(0), fetch: true },
    ({ host }) => answers[cluster.masters.findIndex(({ name }) => name === host)],
  );
  const fetched = steps.flatMap(({ resources }) => resources.flatMap((one) => (one.kind === 'backup' ? [one.name] : [])));
  return { refused: refused.map(({ code }) => code), warnings, kept: fetched };
}

test('a scheduled snapshot is fetched by name, also after the data was replaced, which is not backed up', () => {
  const replaced = { ...cluster, state: { kind: 'split' as const, said: [] } };
  const plan = (snapshot?: string) => {
    const request = { operation: 'back-up', name: nameHoursAgo(0), ...(snapshot && { fetch: true as const, snapshot }) } as const;
    const { refused, steps } = planWith(backUp, replaced, request, () => listing(1, 7, 13));
    return refused[0]?.code ?? steps.flatMap(backupNamesInStep).join();
  };
  expect([plan(nameHoursAgo(7)), plan(nameHoursAgo(2)), plan()]).toEqual([
    nameHoursAgo(7),
    'backup.no-such-snapshot',
    'cluster.not-now',
  ]);
});

describe('a backup without a quorum', () => {
  /** The master that is backed up, or the refusal. The record last saw revision 1000. */
  function chooseSource(...revisions: readonly (string | undefined)[]) {
    const hosts = cluster.observed.hosts.map(({ etcd, ...view }, index) => {
      const revision = revisions[index];
      const member = etcd && revision && { ...etcd, revision, hasLeader: false, leads: false, members: undefined };
      return { ...view, api: undefined, ...(member && { etcd: member }) };
    });
    const found = { ...cluster, observed: { ...cluster.observed, hosts } };
    const { refused, steps } = planWith(backUp, found, { operation: 'back-up', name: nameHoursAgo(0) }, () => undefined);
    return refused[0]?.code ?? steps[0]?.node.name;
  }

  test.each([
    [['1', '1200', '1100'], 'm2'],
    [['1'], 'backup.other-data'],
    [['1', '900'], 'backup.other-data'],
    [[], 'backup.no-member'],
  ])('of members at the revisions %j gives %s', (revisions, expected) => {
    expect(chooseSource(...revisions)).toBe(expected);
  });
});

describe('fetching a scheduled backup', () => {
  test('takes the newest snapshot, and ignores file names with future timestamps', () => {
    expect(planFetch(listing(7, -9000), listing(1), noDirectory)).toEqual({ refused: [], warnings: [], kept: [nameHoursAgo(1)] });
    expect(planFetch(listing(-9000), listing(), noDirectory).refused).toEqual(['backup.none-scheduled']);
  });

  test('warns about an old backup, with its age', () => {
    expect(planFetch(listing(2160), listing(), listing())).toMatchObject({
      warnings: [{ code: 'backup.scheduled-old', params: { hours: 2160 } }],
      kept: [nameHoursAgo(2160)],
    });
  });

  test('reports a master whose query failed instead of assuming that it has no backups', () => {
    expect(planFetch(listing(), timedOut, listing()).refused).toEqual(['backup.scheduled-unknown']);
    expect(planFetch(listing(1), timedOut, listing()).warnings).toMatchObject([
      { code: 'backup.scheduled-unknown', params: { hosts: ['m2'] } },
    ]);
  });
});
