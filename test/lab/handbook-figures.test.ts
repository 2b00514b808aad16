import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fillFigures, handbookPages, operationRows } from './handbook-figures.ts';
import type { Result, Results } from './result.ts';
import { readResults } from './results.ts';
import { wholeName } from './round.ts';
import { scenarios } from './scenarios/all.ts';

const page = readFileSync('docs/reference/downtime.md', 'utf8');

const run = (date: string, measured: string[], passed = true): Result => ({
  commit: '0123abcd',
  date,
  seconds: 60,
  passed,
  measured,
});

/** The lines of `whileWriting`. */
const written = (title: string, seconds: number, downtimeMs: number): string[] => [
  `${title}: ${seconds} s`,
  'new connections: idle 150 ms; away 160 ms at most; 0 of 50 writes failed',
  `reused connections: idle 150 ms; away ${downtimeMs} ms at most, 0.6 s after {"step":"a/m1"}; 1 of 50 writes failed: 1 x reset`,
];

const findRow = (results: Results, name: string): string | undefined =>
  fillFigures(page, results, 'en')
    .split('\n')
    .find((line) => line.startsWith(`| ${name}`));

test.each(handbookPages)('the handbook (%s) shows the recorded lab measurements', async (language, path) => {
  await expect(fillFigures(readFileSync(path, 'utf8'), readResults(), language)).toMatchFileSnapshot(`../../${path}`);
});

test("each lab scenario in the handbook's table exists, and recorded the expected measurement if it passed", () => {
  const results = readResults();
  const known = scenarios.map(({ name }) => wholeName(name));
  const faulty = operationRows.flatMap(({ name, cases }) =>
    cases.flatMap(({ scenarios: names, line, partialLine }) =>
      names.flatMap((scenario) => {
        const runs = scenarios.filter((one) => wholeName(one.name) === scenario).map((one) => results[one.name]);
        const [passed, measured] = [runs.every((one) => one?.passed), runs.flatMap((one) => one?.measured ?? [])];
        const lacksLine = passed && line !== undefined && !measured.some((one) => line.test(one) || partialLine?.test(one));
        return lacksLine || !known.includes(scenario) ? `${name.en} ${scenario}` : [];
      }),
    ),
  );
  expect(faulty).toEqual([]);
});

test('a handbook row shows the range of durations and the longest downtime of its own operation', () => {
  const measured = [
    ...written('replaced at the same address', 56, 380),
    ...written('3 to 5 masters', 200, 900),
    ...written('replaced at another address', 83, 450),
    'replaced at another address: median 337 ms of 417, 291',
  ];
  expect(findRow({ 'members-stacked/replace': run('2026-01-02', measured) }, 'replace:')).toContain('| 56 to 83 s | 0.5 s |');
});

test('a failed lab run contributes no measurement to the handbook', () => {
  const restore = run('2026-01-02', written('barque backup', 7, 200), false);
  expect(findRow({ restore }, 'backup:')).toContain('| not measured | not measured |');
});

test('a row names only the scenarios that measured it', () => {
  const results = { 'extend-ca': run('2026-01-02', ['extended after expiry in 126 s']) };
  expect(findRow(results, 'extend the CAs:')).toMatch(/\| `extend-ca` \|$/);
  expect(findRow({}, 'extend the CAs:')).toMatch(/\| – \|$/);
});

test('a resumed operation contributes its downtime to the handbook, but not its duration', () => {
  const hardening = run('2026-01-02', [...written('resumed', 20, 700), ...written('back to standard', 379, 260)]);
  expect(findRow({ hardening }, 'change `hardening`')).toContain('| 379 s | 0.7 s |');
});

test('a handbook row combines the parts of a scenario that passed', () => {
  const results = {
    'reconfigure/a': run('2026-01-02', written('time', 8, 200)),
    'reconfigure/b': run('2026-01-03', written('network.nodePorts', 90, 300)),
    'reconfigure/c': run('2026-01-04', written('network.nodePorts', 156, 900), false),
  };
  expect(findRow(results, 'change settings:')).toContain('| 8 to 90 s | 0.3 s |');
});

test('the failover row shows the worse downtime of the etcd faults, from the drill with that endpoint', () => {
  const fault = (what: string, writes: string, reused: string) =>
    `nginx, ${what}: writes ${writes} s (independent client none), reused ${reused}, DNS 0.00, Service 0.00, pod to pod 0.00`;
  const results = {
    'drill/nginx': run('2026-01-03', [fault('etcd-member on m1', '0.31', '5.35'), fault('etcd-leader on m3', '1.21', '3.13')]),
  };
  expect(findRow(results, 'with NGINX')).toBe(
    '| with NGINX | not measured | not measured | not measured | 1.2, 5.4 | not measured |',
  );
});

test('a handbook page without a row for a measurement is refused', () => {
  expect(() => fillFigures(page.replace('| backup:', '| back up:'), {}, 'en')).toThrow(
    '0 rows of the handbook begin with "backup:"',
  );
});
