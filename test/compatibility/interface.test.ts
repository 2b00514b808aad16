import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { readCommandLine } from '../../electron/cli/command-line/program.ts';
import { explain, isProblemCode } from '../../shared/problems/problem.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { brokenFields } from './fields.ts';
import { readInterface, releaseNames, wordsOf } from './interface.ts';
import { presentInterface, withBuilt } from './present.ts';

const present = presentInterface();
const records = await Promise.all((await releaseNames()).map(async (name) => [name, await readInterface(name)] as const));

/** The options that a command gets from a call. @throws {WrongCall} */
function valuesOf(call: string): Readonly<Record<string, unknown>> {
  const asked = readCommandLine(wordsOf(call), 'en');
  return 'given' in asked ? asked.given.values : expect.unreachable(call);
}

describe.each(records)('a program that was written for %s', (_, released) => {
  test('finds its commands and exit codes', () => {
    expect(present.bin).toMatchObject(released.bin);
    expect(present.exitCodes).toMatchObject(released.exitCodes);
  });

  test('has its flags read', () => {
    for (const [call, flags] of Object.entries(released.commands)) {
      const names = wordsOf(flags).flatMap((flag) => /^--([\w-]+)/.exec(flag)?.[1] ?? []);
      expect(Object.keys(valuesOf(`${call} ${flags}`)), call).toEqual(expect.arrayContaining(names));
    }
  });

  test('may still give flags that were ignored', () => {
    for (const [call, flags] of Object.entries(released.ignoredFlags))
      expect(() => valuesOf(`${call} ${flags}`), call).not.toThrow();
  });

  test.each([
    ['json', 'reads'],
    ['spec', 'writes'],
    ['requests', 'writes'],
    ['answers', 'reads'],
  ] as const)('finds every field that it knows: %s', (section, program) => {
    const broken = Object.entries(released[section]).flatMap(([name, fields]) => {
      const now = present[section][name];
      if (now === undefined) return [`${name} is gone`];
      return brokenFields(wordsOf(fields), wordsOf(now), program).map((fault) => `${name}: ${fault}`);
    });
    expect(broken).toEqual([]);
  });

  test('finds every problem code with its parameters, and its problems are still explained', () => {
    const broken = Object.entries(released.problems).flatMap(([code, params]) => {
      if (!isProblemCode(code)) return [`${code} is gone`];
      const names = new Set(problemSamples[code].flatMap((sample) => Object.keys(sample)));
      const gone = Object.keys(params).flatMap((name) => (names.has(name) ? [] : [`${code}: ${name} is gone`]));
      try {
        const texts = (['en', 'zh'] as const).map((language) => JSON.stringify(explain({ code, params }, language)));
        return [...gone, ...texts.flatMap((text) => (/undefined|NaN/.test(text) ? [`${code}: ${text}`] : []))];
      } catch (error) {
        return [...gone, `${code}: ${String(error)}`];
      }
    });
    expect(broken).toEqual([]);
  });
});

test('the entry files of every release are built, and barque-web.mjs is `barque web`', () =>
  withBuilt(async (entryFiles, folder) => {
    expect(entryFiles).toEqual(expect.arrayContaining(records.flatMap(([, released]) => released.entryFiles)));
    const { stdout } = await promisify(execFile)(process.execPath, [join(folder, 'dist/barque-web.mjs'), '--lang=en', '--help']);
    expect(stdout).toMatch(/^Usage: barque web /);
  }));

test.each([
  ['a b', 'a', 'reads', ['b is gone']],
  ['a', 'a?', 'reads', ['a may be absent']],
  ['a?', 'a b', 'reads', []],
  ['a?', 'a', 'writes', ['a is required']],
  ['a=x|y', 'a=x|z', 'writes', ['a=y is gone']],
  ['a a[].b', 'a a[].b a[].c', 'writes', ['a[].c is new and required']],
  ['a a.kind=x a.b', 'a a<x> a<x>.b a<y>', 'writes', []],
  ['a a.kind=x', 'a a<y>', 'writes', ['a.kind is gone']],
  ['a', 'a? b? b.c a<new> a<new>.d', 'writes', []],
] as const)('fields `%s` that become `%s`, for a program that %s them', (before, now, program, broken) => {
  expect(brokenFields(wordsOf(before), wordsOf(now), program)).toEqual(broken);
});
