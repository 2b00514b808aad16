import { expect, test } from 'vitest';
import { detectLanguage, findLanguageOption } from './language.ts';

test.each([
  [undefined, {}, 'en'],
  [undefined, { LANG: 'zh_CN.UTF-8' }, 'zh'],
  [undefined, { LANG: 'zh_CN.UTF-8', LC_ALL: 'C' }, 'en'],
  [undefined, { LANG: 'de_DE.UTF-8', LC_MESSAGES: 'zh_TW' }, 'zh'],
  [undefined, { LC_ALL: '', LANG: 'zh_CN' }, 'zh'],
  ['en', { LC_ALL: 'zh_CN.UTF-8' }, 'en'],
  ['zh-CN', { LANG: 'C' }, 'zh'],
  ['ZH', {}, 'zh'],
  ['cn', { LANG: 'zh_CN.UTF-8' }, 'zh'],
  ['cn', { LANG: 'C' }, 'en'],
])('--lang %s with the environment %j gives %s', (option, environment, expected) => {
  expect(detectLanguage(option, environment)).toBe(expected);
});

test.each([
  [['--lang', 'cn', 'list'], 'cn'],
  [['list', '--lang=中文'], '中文'],
  [['list', '--lang='], undefined],
  [['list', '--lang', '--json'], undefined],
  [['reboot', '--run', 'patch --lang fr'], undefined],
])('the language option of %j is %s', (argv, value) => {
  expect(findLanguageOption(argv)).toBe(value);
});
