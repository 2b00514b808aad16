import { readdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { options } from '../../electron/cli/command-line/options.ts';
import { knownCauses } from '../../shared/causes/causes.ts';
import type { Language } from '../../shared/model/language.ts';
import { sentencesFor } from '../../shared/model/sentence.ts';
import { explainInWindow, type Problem, problemCodes } from '../../shared/problems/problem.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { checkMethods, testMethods } from '../../shared/reports/methods.ts';
import { events, report } from '../../shared/reports/report.fixture.ts';
import { reportText } from '../../shared/reports/report.ts';
import { reduce } from '../../shared/operations/run/reduce.ts';
import { initialRunState } from '../../shared/operations/run/state.ts';
import { allOperations, clusterOperations } from '../../shared/operations/requests.ts';
import { phaseWords } from '../../shared/plan/phases.ts';
import { consolePages } from '../../renderer/router/console-pages.ts';
import { formFields } from '../../shared/spec/form-fields.ts';

/** Words of the command line: its name with a command, its options, its ways to pass a secret, variables of the environment. */
const commandLine = new RegExp(
  `(?<![\\w.])barque [a-z]|(?<![\\w-])--(?:${Object.keys(options).join('|')})(?![\\w-])|\\bfd:|BARQUE_|HTTPS_PROXY|npm (?:run|start)`,
);
/** Words that English sentences have and names, commands and terms do not. */
const english =
  /(?<![\w./-])(?:the|is|are|of|and|not|with|has|have|was|were|to|for|by|its?|an|be|that|cannot|nothing|from|there|does|too|than|any)(?![\w./-])/i;

/** Whether a text says something in English; what it quotes, as from a log, may be. */
const isEnglish = (text: string) => english.test(text.replace(/“[ -~]+”/g, ''));

/** Every text of a dictionary, also those with something filled in. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value === 'function') return textsIn(filledIn(value));
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

const fillings: readonly unknown[] = [3, 'x', { nodes: ['x'], backup: '20260131-093005', address: 'x' }];
type AnyFunction = Parameters<typeof Reflect.apply>[0];
function filledIn(text: AnyFunction): unknown {
  for (const filling of fillings) {
    try {
      const given = Array.from({ length: Math.max(1, text.length) }, () => filling);
      return Reflect.apply(text, undefined, given) as unknown;
    } catch {
      // it takes something else
    }
  }
  throw new Error(`nothing can be filled into ${text.name}`);
}

const isDictionary = (value: unknown): value is Readonly<Record<Language, unknown>> =>
  typeof value === 'object' && value !== null && 'en' in value && 'zh' in value;
const files = (await readdir('renderer', { recursive: true })).filter((path) =>
  /^(locales.[a-z-]+|features.+\bwords)\.ts$/.test(path),
);
const modules = await Promise.all(files.map(async (path): Promise<unknown> => import(resolve('renderer', path))));
const dictionaries = [
  ...modules.flatMap((module) => Object.values(Object(module) as object).filter(isDictionary)),
  ...formFields.flatMap(({ label, hint, choiceLabels = {} }) => [label, hint ?? [], Object.values(choiceLabels)].flat()),
  ...Object.values(phaseWords).map(({ heads }) => heads),
  ...Object.values(consolePages).map(({ title }) => title),
  ...clusterOperations.flatMap(({ dialog: { fields = [] } }) => fields.map(({ label }) => label)),
  ...allOperations
    .flatMap(({ display: { result = {}, variantResults = {} } = {} }) => [result, ...Object.values(variantResults)])
    .flatMap(({ note }) => note ?? []),
];

describe('the texts of the interface', () => {
  const textsOf = (language: Language) => dictionaries.flatMap((dictionary) => textsIn(dictionary[language]));
  test.each(['en', 'zh'] as const)('name no command and no option (%s)', (language) => {
    expect(textsOf(language).length).toBeGreaterThan(500);
    expect(textsOf(language).filter((text) => commandLine.test(text))).toEqual([]);
  });
  test('are Chinese in Chinese', () => {
    expect(textsOf('zh').filter(isEnglish)).toEqual([]);
  });
});

/** Their texts quote what a program or a host said, or an exception. */
const quoting = ['cluster.silent', 'cluster.locked-out', 'cluster.split', 'cluster.foreign', 'engine.fault', 'run.step-crashed'];

describe('a problem in the window', () => {
  const samples = problemCodes.flatMap((code) => problemSamples[code].map((params): Problem => ({ code, params })));
  const told = (problem: Problem, language: Language) => {
    const { what, found, expected, remedies } = explainInWindow(problem, language);
    return [what, found, expected, ...remedies].map((text) => `${problem.code}: ${text}`);
  };
  test.each(['en', 'zh'] as const)('names no command and no option, and says what to do (%s)', (language) => {
    // these are about the variables on a host
    const own = samples.filter(({ code }) => !code.startsWith('check.proxy'));
    expect(own.flatMap((one) => told(one, language)).filter((text) => commandLine.test(text))).toEqual([]);
    expect(samples.filter((one) => explainInWindow(one, language).remedies.length === 0).map(({ code }) => code)).toEqual([]);
  });
  test('is told in Chinese in Chinese', () => {
    const own = samples.filter(({ code }) => !quoting.includes(code));
    expect(own.flatMap((one) => told(one, 'zh')).filter(isEnglish)).toEqual([]);
  });
});

test('the causes of failures name no command of Barque in the window, and are Chinese in Chinese', () => {
  const told = (language: Language) =>
    knownCauses.flatMap(({ id, words }) => {
      const { what, todo } = words[language]('x', 'x', 'x');
      return [what, ...sentencesFor('window', todo)].map((text) => `${id}: ${text}`);
    });
  expect([...told('en'), ...told('zh')].filter((text) => commandLine.test(text))).toEqual([]);
  expect(told('zh').filter(isEnglish)).toEqual([]);
});

test('the report names no command in the window, and is Chinese in Chinese', () => {
  const skipped = events.map((event) => (event.type === 'step-finished' ? { ...event, outcome: 'skipped' as const } : event));
  const whole = { ...report, accepted: [], runs: [skipped.reduce(reduce, initialRunState)] };
  const told = (language: Language) => [
    ...reportText(whole, language, 'window').split('\n'),
    ...Object.values({ ...checkMethods, ...testMethods }).flatMap((method) => method[language]),
  ];
  expect(told('en')).toContain('## Skipped steps');
  expect([...told('en'), ...told('zh')].filter((text) => commandLine.test(text))).toEqual([]);
  expect(told('zh').filter(isEnglish)).toEqual([]);
});

test("messages use the trade's words, and one word for the bundle", () => {
  const avoided =
    /virtual address|network card|somebody who helps|not proven|cluster[’']s page|cluster address|\b(?:make|choose|open) (?:a|the) package|虚拟地址|集群页面|集群地址|拆除|网络与存储/i;
  const samples = problemCodes.flatMap((code) => problemSamples[code].map((params): Problem => ({ code, params })));
  const texts = (['en', 'zh'] as const).flatMap((language) => [
    ...dictionaries.flatMap((dictionary) => textsIn(dictionary[language])),
    ...samples.flatMap((one) => textsIn(explainInWindow(one, language))),
    ...reportText(report, language, 'window').split('\n'),
  ]);
  expect(texts.filter((text) => avoided.test(text))).toEqual([]);
});
