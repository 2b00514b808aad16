import { readdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { options } from '../../electron/cli/command-line/options.ts';
import { knownCauses } from '../../shared/causes/causes.ts';
import type { Language } from '../../shared/model/language.ts';
import { selectMessages } from '../../shared/model/front-end-message.ts';
import { explainForUi, type Problem, problemCodes } from '../../shared/problems/problem.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { checkMethods, testMethods } from '../../shared/reports/methods.ts';
import { events, report } from '../../shared/reports/report.fixture.ts';
import { reportText } from '../../shared/reports/report.ts';
import { reduce } from '../../shared/operations/run/reduce.ts';
import { initialRunState } from '../../shared/operations/run/state.ts';
import { allOperations, clusterOperations } from '../../shared/operations/requests.ts';
import { phaseLabels } from '../../shared/plan/phases.ts';
import { consolePages } from '../../renderer/router/console-pages.ts';
import { formFields } from '../../shared/spec/form-fields.ts';

/** Matches CLI terms: `barque` with a command, flags, ways to pass a secret, and environment variables. */
const commandLine = new RegExp(
  `(?<![\\w.])barque [a-z]|(?<![\\w-])--(?:${Object.keys(options).join('|')})(?![\\w-])|\\bfd:|BARQUE_|HTTPS_PROXY|npm (?:run|start)`,
);
/** Words that occur in English sentences, but not in names, commands or technical terms. */
const english =
  /(?<![\w./-])(?:the|is|are|of|and|not|with|has|have|was|were|to|for|by|its?|an|be|that|cannot|nothing|from|there|does|too|than|any)(?![\w./-])/i;

/** Whether a message contains English outside of quotations, such as those from a log. */
const isEnglish = (text: string) => english.test(text.replace(/“[ -~]+”/g, ''));

/** Every message of a dictionary, including those with parameters. */
function listMessages(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value === 'function') return listMessages(callWithSamples(value));
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listMessages) : [];
}

const sampleArguments: readonly unknown[] = [3, 'x', { nodes: ['x'], backup: '20260131-093005', address: 'x' }];
type AnyFunction = Parameters<typeof Reflect.apply>[0];
function callWithSamples(text: AnyFunction): unknown {
  for (const sample of sampleArguments) {
    try {
      const args = Array.from({ length: Math.max(1, text.length) }, () => sample);
      return Reflect.apply(text, undefined, args) as unknown;
    } catch {
      // the message has another parameter type
    }
  }
  throw new Error(`no sample argument fits ${text.name}`);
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
  ...Object.values(phaseLabels).map(({ headings }) => headings),
  ...Object.values(consolePages).map(({ title }) => title),
  ...clusterOperations.flatMap(({ dialog: { fields = [] } }) => fields.map(({ label }) => label)),
  ...allOperations
    .flatMap(({ display: { result = {}, variantResults = {} } = {} }) => [result, ...Object.values(variantResults)])
    .flatMap(({ note }) => note ?? []),
];

describe('UI messages', () => {
  const uiMessages = (language: Language) => dictionaries.flatMap((dictionary) => listMessages(dictionary[language]));
  test.each(['en', 'zh'] as const)('mention no CLI command or flag (%s)', (language) => {
    expect(uiMessages(language).length).toBeGreaterThan(500);
    expect(uiMessages(language).filter((text) => commandLine.test(text))).toEqual([]);
  });
  test('contain no English in the Chinese locale', () => {
    expect(uiMessages('zh').filter(isEnglish)).toEqual([]);
  });
});

/** Problems whose messages quote the output of a command or a host, or an exception. */
const codesWithQuotes = [
  'cluster.silent',
  'cluster.locked-out',
  'cluster.split',
  'cluster.foreign',
  'engine.fault',
  'run.step-crashed',
];

describe('an error message in the UI', () => {
  const samples = problemCodes.flatMap((code) => problemSamples[code].map((params): Problem => ({ code, params })));
  const listTexts = (problem: Problem, language: Language) => {
    const { what, found, expected, remedies } = explainForUi(problem, language);
    return [what, found, expected, ...remedies].map((text) => `${problem.code}: ${text}`);
  };
  test.each(['en', 'zh'] as const)('mentions no CLI command or flag, and suggests a remedy (%s)', (language) => {
    // these are about the variables on a host
    const checked = samples.filter(({ code }) => !code.startsWith('check.proxy'));
    expect(checked.flatMap((one) => listTexts(one, language)).filter((text) => commandLine.test(text))).toEqual([]);
    expect(samples.filter((one) => explainForUi(one, language).remedies.length === 0).map(({ code }) => code)).toEqual([]);
  });
  test('contains no English in the Chinese locale', () => {
    const checked = samples.filter(({ code }) => !codesWithQuotes.includes(code));
    expect(checked.flatMap((one) => listTexts(one, 'zh')).filter(isEnglish)).toEqual([]);
  });
});

test('known causes of failures mention no CLI command in the UI, and contain no English in the Chinese locale', () => {
  const listTexts = (language: Language) =>
    knownCauses.flatMap(({ id, messages }) => {
      const { what, remedies } = messages[language]('x', 'x', 'x');
      return [what, ...selectMessages('ui', remedies)].map((text) => `${id}: ${text}`);
    });
  expect([...listTexts('en'), ...listTexts('zh')].filter((text) => commandLine.test(text))).toEqual([]);
  expect(listTexts('zh').filter(isEnglish)).toEqual([]);
});

test('the report mentions no CLI command in the UI, and contains no English in the Chinese locale', () => {
  const skipped = events.map((event) => (event.type === 'step-finished' ? { ...event, outcome: 'skipped' as const } : event));
  const fullReport = { ...report, accepted: [], runs: [skipped.reduce(reduce, initialRunState)] };
  const listTexts = (language: Language) => [
    ...reportText(fullReport, language, 'ui').split('\n'),
    ...Object.values({ ...checkMethods, ...testMethods }).flatMap((method) => method[language]),
  ];
  expect(listTexts('en')).toContain('## Skipped steps');
  expect([...listTexts('en'), ...listTexts('zh')].filter((text) => commandLine.test(text))).toEqual([]);
  expect(listTexts('zh').filter(isEnglish)).toEqual([]);
});

test('messages use standard terms such as VIP and NIC, and never call the bundle a package', () => {
  const avoided =
    /virtual address|network card|somebody who helps|not proven|cluster[’']s page|cluster address|\b(?:make|choose|open) (?:a|the) package|虚拟地址|集群页面|集群地址|拆除|网络与存储|审核|有运行正在|目前就未|分钟以内/i;
  const samples = problemCodes.flatMap((code) => problemSamples[code].map((params): Problem => ({ code, params })));
  const texts = (['en', 'zh'] as const).flatMap((language) => [
    ...dictionaries.flatMap((dictionary) => listMessages(dictionary[language])),
    ...samples.flatMap((one) => listMessages(explainForUi(one, language))),
    ...reportText(report, language, 'ui').split('\n'),
  ]);
  expect(texts.filter((text) => avoided.test(text))).toEqual([]);
});

test.each(['en', 'zh'] as const)('advice to import an image by hand also pins it against garbage collection (%s)', (language) => {
  const advice = (['leave.local-images', 'upgrade.unmanaged-nodes', 'health.image-missing'] as const).flatMap((code) =>
    problemSamples[code].map((params) => explainForUi({ code, params }, language).remedies.join('\n')),
  );
  expect(advice.filter((text) => !text.includes('io.cri-containerd.pinned=pinned'))).toEqual([]);
});
