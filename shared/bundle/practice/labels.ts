import type { Language } from '../../model/language.ts';

/** A cluster as documents name it; a practice cluster is labelled as simulated. */
export interface NamedCluster {
  readonly name: string;
  readonly practice?: boolean | undefined;
}

/** The labels that mark a cluster as simulated: a sentence (`note`), and a short `suffix` for its name. */
export const practiceLabels: Readonly<Record<Language, { readonly note: string; readonly suffix: string }>> = {
  en: {
    note: 'Practice mode: these nodes are simulated. Nothing is installed on any server.',
    suffix: 'practice mode',
  },
  zh: { note: '演练模式：节点由本程序模拟，不会在任何服务器上安装。', suffix: '演练模式' },
};

/** `demo`, or `demo (practice mode)`. */
export const clusterDisplayName = ({ name, practice }: NamedCluster, language: Language): string => {
  if (practice !== true) return name;
  const { suffix } = practiceLabels[language];
  return language === 'zh' ? `${name}（${suffix}）` : `${name} (${suffix})`;
};
