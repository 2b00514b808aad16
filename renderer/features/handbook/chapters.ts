import adopting from '../../../docs/handbook/adopting.md?raw';
import adoptingZh from '../../../docs/handbook/adopting.zh-CN.md?raw';
import bastions from '../../../docs/handbook/bastions.md?raw';
import bastionsZh from '../../../docs/handbook/bastions.zh-CN.md?raw';
import glossary from '../../../docs/handbook/glossary.md?raw';
import glossaryZh from '../../../docs/handbook/glossary.zh-CN.md?raw';
import installing from '../../../docs/handbook/installing.md?raw';
import installingZh from '../../../docs/handbook/installing.zh-CN.md?raw';
import operations from '../../../docs/handbook/operations.md?raw';
import operationsZh from '../../../docs/handbook/operations.zh-CN.md?raw';
import packages from '../../../docs/handbook/packages.md?raw';
import packagesZh from '../../../docs/handbook/packages.zh-CN.md?raw';
import security from '../../../docs/handbook/security.md?raw';
import securityZh from '../../../docs/handbook/security.zh-CN.md?raw';
import symptoms from '../../../docs/handbook/symptoms.md?raw';
import symptomsZh from '../../../docs/handbook/symptoms.zh-CN.md?raw';
import tasks from '../../../docs/handbook/tasks.md?raw';
import tasksZh from '../../../docs/handbook/tasks.zh-CN.md?raw';
import type { Language } from '../../../shared/model/language.ts';
import { headingAnchor, type Chapter, parseChapter } from './sections.ts';

/** The files of docs/handbook in the order in which they are read. */
const texts: Readonly<Record<string, Readonly<Record<Language, string>>>> = {
  installing: { en: installing, zh: installingZh },
  tasks: { en: tasks, zh: tasksZh },
  symptoms: { en: symptoms, zh: symptomsZh },
  operations: { en: operations, zh: operationsZh },
  adopting: { en: adopting, zh: adoptingZh },
  packages: { en: packages, zh: packagesZh },
  bastions: { en: bastions, zh: bastionsZh },
  security: { en: security, zh: securityZh },
  glossary: { en: glossary, zh: glossaryZh },
};

/** The handbook in a language. */
export const loadChapters = (language: Language): readonly Chapter[] =>
  Object.entries(texts).map(([name, text]) => parseChapter(name, text[language]));

/** The position of a section, by the anchor of its English title. */
export function findSectionIndex(name: string | undefined, anchor: string): number | undefined {
  const sections = loadChapters('en').find((chapter) => chapter.name === name)?.sections ?? [];
  const index = sections.findIndex(({ title }) => headingAnchor(title) === anchor);
  return index < 0 ? undefined : index;
}
