import { assumptions } from '../../shared/spec/import/assumed.ts';
import { clusterFields } from '../../shared/spec/import/found.ts';
import { codeOfLeft, reasons, subjects } from '../../shared/spec/import/left.ts';
import type { Imported } from '../../shared/spec/import/rows.ts';
import type { Language } from '../../shared/model/language.ts';
import { tableOf } from './columns.ts';

const words = {
  en: { nodes: 'Nodes:', settings: 'Settings from the list:', assumed: 'Assumed, check these:', left: 'Not taken:', colon: ': ' },
  zh: { nodes: '节点：', settings: '采用清单中的设置：', assumed: '以下为推断结果，请核对：', left: '未采用：', colon: '：' },
};

/** What an import took, assumed and left out, as the window's preview shows it. Contains no secret. */
export function importSummary({ nodes, settings, assumed, left }: Imported, language: Language): string[] {
  const say = words[language];
  const table = (rows: readonly (readonly string[])[]): string[] => tableOf(rows).split('\n').filter(Boolean);
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  const leftOut = [...new Set(left.map(({ why }) => why))].map((why) => {
    const these = left.filter((one) => one.why === why);
    const names = these.map(({ what, name }) => `${subjects[what][language]} ${name}`);
    const [code] = these.flatMap((one) => codeOfLeft(one) ?? []);
    return `${reasons[why][language]}${say.colon}${names.join(', ')}${code === undefined ? '' : ` [${code}]`}`;
  });
  const lines = [
    ...section(
      say.nodes,
      table(nodes.map(({ name, address, roles }) => [name, address, roles === 'both' ? 'master, worker' : roles])),
    ),
    ...section(say.settings, table(settings.map(({ field, value }) => [clusterFields[field][language], value]))),
    ...section(
      say.assumed,
      assumed.map(({ why, nodes: names }) => `${assumptions[why][language]}${say.colon}${names.join(', ')}`),
    ),
    ...section(say.left, leftOut),
  ];
  // a file from elsewhere must not control the terminal
  return lines.map((line) => line.replace(/\p{Cc}/gu, ' '));
}
