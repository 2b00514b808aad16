import { expect, test } from 'vitest';
import { labUnavailableStatus } from '../lab/round.ts';
import { type Ended, formatResults, runStages } from './stages.ts';

type Behaviour = Partial<Ended> & { readonly minutes?: number };
const usual = {
  check: { minutes: 3, output: '' },
  test: { minutes: 2, output: 'Ran 100 tests\n100 passed, 0 failed\n' },
  '--prepare': { minutes: 0, output: '' },
  smoke: { minutes: 3, output: '1 passed, 0 failed, 0 skipped\n' },
  'test:changed': { output: '20 passed, 0 failed\n' },
  '--skip-unable': { output: '2 passed, 0 failed, 0 skipped\n' },
} satisfies Record<string, Behaviour>;

/** Runs the stages with commands that are known by one of their arguments. Those with `--within` use all their time. */
async function runCi(unusual: Partial<Record<keyof typeof usual, Behaviour>> = {}) {
  const commands: string[] = [];
  let now = 0;
  const run = (args: readonly string[], limit: number): Promise<Ended> => {
    commands.push(args.join(' '));
    const find = (all: Readonly<Record<string, Behaviour>>) => Object.entries(all).find(([word]) => args.includes(word))?.[1];
    const { status = 0, output = '', minutes = Number(args.at(-1)) / 60 } = { ...find(usual), ...find(unusual) };
    now += Math.min(minutes * 60, limit);
    return Promise.resolve({ status: minutes * 60 > limit ? undefined : status, output });
  };
  const lines = formatResults(await runStages({ run, elapsedSeconds: () => now }), now);
  return { commands, lines, minutes: now / 60, row: (name: string) => lines.find((line) => line.startsWith(name)) };
}

test('CI runs smoke before the slow tests, takes 30 minutes, and ends with the counts of all stages', async () => {
  const { commands, lines } = await runCi();
  expect(commands).toEqual([
    'check',
    'test',
    'test:lab -- --prepare',
    'test:lab -- smoke',
    'test:changed -- --within 792',
    'test:lab -- --skip-unable --within 528',
  ]);
  expect(lines.slice(-3)).toEqual(['lab scenarios    8:48  2 passed, 0 failed', 'in all          30:00', '123 passed, 0 failed']);
});

test.each([
  [30, 60],
  [50, 70],
])('with a lab that takes %i minutes to build, CI passes in %i', async (build, total) => {
  const { minutes, lines } = await runCi({ '--prepare': { minutes: build } });
  expect([minutes, lines.at(-1)]).toEqual([total, '123 passed, 0 failed']);
});

test.each(['--prepare', 'smoke', 'test:changed', '--skip-unable'])('CI fails within 78 minutes if %s hangs', async (word) => {
  const slow = { check: { minutes: 6 }, test: { minutes: 6 }, '--prepare': { minutes: 59 } };
  const { minutes, lines } = await runCi({ ...slow, [word]: { minutes: Infinity } });
  expect(minutes).toBeLessThanOrEqual(78);
  expect(lines.at(-1)).toContain(' 1 failed');
});

test.each<[string, Behaviour]>([
  ['fails', { status: 1, output: '0 passed, 1 failed, 0 skipped\n' }],
  ['is skipped', { output: '0 passed, 0 failed, 1 skipped\n' }],
  ['reports nothing', { output: '' }],
])('CI fails, and runs nothing more, if smoke %s', async (_, smoke) => {
  const { commands, lines, row } = await runCi({ smoke });
  expect([commands.at(-1), row('smoke')]).toEqual(['test:lab -- smoke', expect.stringContaining('FAILED')]);
  expect(lines.at(-1)).toMatch(/^100 passed, 1 failed/);
});

test('CI fails if the lab cannot be built', async () => {
  expect((await runCi({ '--prepare': { status: 1 } })).lines.at(-1)).toBe('100 passed, 1 failed, 3 skipped');
});

test('on a machine that cannot run the lab, CI says so and gives the time to the slow tests', async () => {
  const { commands, lines, row } = await runCi({ '--prepare': { status: labUnavailableStatus } });
  expect(commands.slice(3)).toEqual(['test:changed -- --within 1500']);
  expect(row('smoke')).toContain('no real node was tested');
  expect(lines.at(-1)).toBe('120 passed, 0 failed, 2 skipped');
});

test('a stage in which something did not fit is incomplete, and no failure', async () => {
  const { lines, row } = await runCi({ 'test:changed': { output: '20 passed, 0 failed, 7 skipped\n' } });
  expect(row('slow tests')).toContain('INCOMPLETE');
  expect(lines.at(-1)).toBe('123 passed, 0 failed, 7 skipped');
});

test('the scenarios get 10 minutes at most, also if no slow test had to run', async () => {
  const { commands } = await runCi({ 'test:changed': { minutes: 0 } });
  expect(commands.at(-1)).toBe('test:lab -- --skip-unable --within 600');
});
