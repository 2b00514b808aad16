import type { Language } from '../../shared/model/language.ts';

/** Takes the language from --lang, the locale (LC_ALL, LC_MESSAGES, LANG) or Windows; English by default. */
export function detectLanguage(option: string | undefined, environment: NodeJS.ProcessEnv): Language {
  const systemLocale = process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : '';
  const name = option ?? [environment['LC_ALL'], environment['LC_MESSAGES'], environment['LANG']].find((v) => v) ?? systemLocale;
  return name.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}
