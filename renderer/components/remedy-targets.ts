// Finds the buttons and pages that a remedy names, so that the sentence can show them as controls.
import type { Language } from '../../shared/model/language.ts';
import { shellMessages } from '../locales/shell.ts';
import { consolePageNames, consolePages } from '../router/console-pages.ts';
import type { ScreenName } from '../router/route.ts';

export type RemedyTarget =
  | { readonly dialog: 'repair' | 'move' | 'defrag' | 'start' | 'reset' }
  // the overview has no step
  | { readonly step: ScreenName | undefined };

export type RemedyPart = string | (RemedyTarget & { readonly label: string });

/** The operations, as remedies spell them. */
const dialogNames = [
  { dialog: 'repair', en: '“Repair”', zh: '“修复”' },
  { dialog: 'move', en: '“Change addresses…”', zh: '“更换 IP…”' },
  { dialog: 'defrag', en: 'Defragment etcd', zh: '整理 etcd 碎片' },
  { dialog: 'start', en: '“Start…”', zh: '“启动…”' },
  { dialog: 'reset', en: '“Delete this cluster”', zh: '“卸载集群”' },
] as const;

/** Where an operation's button is. That need not be said beside the button itself. */
const whereabouts: Readonly<Record<Language, string>> = { en: ' on the “Overview” page', zh: '在“概览”页面' };

function listTargets(language: Language): ReadonlyMap<string, RemedyTarget> {
  return new Map<string, RemedyTarget>([
    ...dialogNames.map((one) => [one[language], { dialog: one.dialog }] as const),
    ...consolePageNames.map((step) => [`“${consolePages[step].title[language]}”`, { step }] as const),
    [`“${shellMessages[language].overview}”`, { step: undefined }],
  ]);
}

/** Splits a remedy into its text and the controls that it names. */
export function splitRemedy(remedy: string, language: Language): RemedyPart[] {
  const targets = listTargets(language);
  const namesDialog = dialogNames.some((one) => remedy.includes(one[language]));
  const text = namesDialog ? remedy.replace(whereabouts[language], '') : remedy;
  return text
    .split(new RegExp(`(${[...targets.keys()].join('|')})`))
    .filter((piece) => piece !== '')
    .map((piece) => {
      const target = targets.get(piece);
      return target ? { ...target, label: piece.replace(/[“”]/g, '') } : piece;
    });
}
