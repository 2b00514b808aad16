import type { Language } from '../../shared/model/language.ts';

/** The value of `--lang`. It is needed before the command line is parsed, for the help and for usage errors. */
export function findLanguageOption(argv: readonly string[]): string | undefined {
  const index = argv.findIndex((word) => /^--lang(=|$)/.test(word));
  const value = argv[index] === '--lang' ? argv[index + 1] : argv[index]?.slice('--lang='.length);
  return value === '' || value?.startsWith('-') ? undefined : value;
}

/** Whether a value of `--lang` names a language of Barque, such as `zh` or `zh-CN`. */
export const isLanguageName = (value: string): boolean => /^(en|zh)/i.test(value);

/** Takes the language from a valid --lang, the locale (LC_ALL, LC_MESSAGES, LANG) or Windows; English by default. */
export function detectLanguage(option: string | undefined, environment: NodeJS.ProcessEnv): Language {
  const systemLocale = process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : '';
  const locale = [environment['LC_ALL'], environment['LC_MESSAGES'], environment['LANG']].find((v) => v) ?? systemLocale;
  const name = option !== undefined && isLanguageName(option) ? option : locale;
  return name.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}
