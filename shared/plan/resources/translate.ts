import type { Language, LocalizedText } from '../../model/language.ts';
import { kinds } from './kind-of.ts';
import { releasedKindName } from './released-names.ts';

// Translates the resource names and differences that a plan shows.

/** The labels of file types. */
const fileTypes = {
  missing: { en: 'nothing', zh: '不存在' },
  file: { en: 'a file', zh: '文件' },
  directory: { en: 'a directory', zh: '目录' },
  link: { en: 'a link', zh: '符号链接' },
} satisfies Readonly<Record<string, LocalizedText>>;

/** Translations of diff properties and values; others are shown unchanged. */
const commonTerms = {
  mode: '权限',
  owner: '所有者',
  content: '内容',
  state: '状态',
  unit: '单元文件',
  'runs with': '运行所用的文件',
  missing: '无',
  absent: '不存在',
  loaded: '已加载',
  no: '否',
  yes: '是',
  running: '运行中',
  'not found': '不存在',
  active: '运行中',
  inactive: '未运行',
};
const chinese: ReadonlyMap<string, string> = new Map(
  [commonTerms, ...Object.values(kinds).map((kind) => kind.chineseTerms ?? {})].flatMap((words) => Object.entries(words)),
);
const toChinese = (word: string): string =>
  chinese.get(word) ?? word.replace(/^(\d+) lines$/, '$1 行').replace(/^(\d+) lines, (\d+) differ$/, '$1 行，其中 $2 行不同');

const hasKey = <T extends object>(object: T, key: string): key is keyof T & string => Object.hasOwn(object, key);

/** Translates the name of a resource (`file /etc/hosts`); names from other versions of Barque are returned unchanged. */
export function translateResourceName(name: string, language: Language): string {
  for (const [kind, { namePrefix = releasedKindName(kind), label }] of Object.entries(kinds)) {
    if (name !== namePrefix && !name.startsWith(`${namePrefix} `)) continue;
    const rest = name.slice(namePrefix.length);
    return `${label[language]}${language === 'zh' ? rest.replace(/^ \((\d+)\)$/, '（$1 个）') : rest}`;
  }
  return name;
}

/** Translates one property with its value: `mode: 0644`, or a file type. */
export function translateProperty(property: string, value: string, language: Language): string {
  if (property === 'type' && hasKey(fileTypes, value)) return fileTypes[value][language];
  return language === 'zh' ? `${toChinese(property)}：${toChinese(value)}` : `${property}: ${value}`;
}

/** Translates a line about a difference (`mode: 0644 -> 0600`); changed lines of a document are returned unchanged. */
export function translateDifference(line: string, language: Language): string {
  const [, property = '', actual = '', desired = ''] = /^([^\s+@-][^:]*): (.*) -> (.*)$/.exec(line) ?? [];
  if (property === '') return line;
  const [before, after] = [actual, desired].map((value) => {
    if (property === 'type' && hasKey(fileTypes, value)) return fileTypes[value][language];
    return language === 'zh' ? toChinese(value) : value;
  });
  const change = `${before} → ${after}`;
  if (property === 'type') return change;
  return language === 'zh' ? `${toChinese(property)}：${change}` : `${property}: ${change}`;
}
