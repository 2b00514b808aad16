import { expect, test } from 'vitest';
import { failedDrill } from '../../../test/fixtures/drill.ts';
import { runEvent } from '../../operations/run/event-schema.ts';
import { reduce } from '../../operations/run/reduce.ts';
import { initialRunState } from '../../operations/run/state.ts';
import { reportFiles } from '../files.ts';
import { drillFiles } from './report.ts';
import { report } from '../report.fixture.ts';

const run = failedDrill.map((event) => runEvent.parse(JSON.parse(JSON.stringify(event)))).reduce(reduce, initialRunState);
const files = new Map(reportFiles({ ...report, runs: [...report.runs, run] }));

test("the cluster's report has the latest failover drill with its verdict, its cause and a timeline of each fault", () => {
  const text = files.get('report.en.md') ?? '';
  expect(text).toContain('Drill on 2026-01-02 16:00 UTC+08:00: FAILED. 1 of 2 fault tests passed');
  expect(text).toContain('| Master isolated | m1 | 0.8 s (budget 10) | 0.0 s (budget 5) | 18.0 s | passed |');
  expect(text).toContain('w1: An outage exceeded its downtime budget: Cluster DNS. Worker isolated: 15 s');
  expect(files.get('report.zh.html')).toMatch(
    /<h2>故障切换测试<\/h2>((?!<h2>).)*<title>隔离 master 网络：m1.*<title>隔离 worker 网络：w1/s,
  );
});

test('the report mentions no drill if none was run', () => {
  expect(reportFiles(report).filter(([name, text]) => /drill/i.test(name + text))).toEqual([]);
});

test('the JSON has the verdict of the drill and of each fault', () => {
  expect(JSON.parse(files.get('drill.json') ?? '')).toMatchObject({
    format: 'barque-drill/1',
    passed: false,
    faults: [
      { passed: true, probes: expect.arrayContaining([expect.objectContaining({ longestOutageMs: 800 })]) as unknown },
      { passed: false },
    ],
    problems: [{ code: 'drill.over-budget' }],
  });
});

test('a cancelled drill is reported as not completed, and names are escaped', () => {
  const faults = (run.faults ?? []).slice(0, 1).map((fault) => ({ ...fault, host: '<img src=x>' }));
  const [[, page] = []] = drillFiles({ ...run, cluster: '<b>', status: 'cancelled', problems: [], faults }, report.generatedAt);
  expect(page).toContain('not completed');
  expect(page).not.toMatch(/<img|<b>/);
});
