import { assumptions } from '../../shared/spec/import/assumptions.ts';
import { clusterFields } from '../../shared/spec/import/found.ts';
import { skippedItemCode, reasons, skippedKinds } from '../../shared/spec/import/skipped.ts';
import type { ImportedHostList } from '../../shared/spec/import/rows.ts';
import type { Language } from '../../shared/model/language.ts';
import { formatTable } from './columns.ts';
import { formatRoles } from '../../shared/spec/draft/row-roles.ts';

const messages = {
  en: {
    nodes: 'Nodes:',
    settings: 'Settings imported from the list:',
    assumed: 'Inferred values; please check:',
    skipped: 'Not imported:',
    colon: ': ',
  },
  zh: { nodes: '节点：', settings: '采用清单中的设置：', assumed: '以下为推断结果，请核对：', skipped: '未采用：', colon: '：' },
};

/** Summarises what an import used, assumed and skipped, like the UI's preview. Contains no secret. */
export function importSummary({ nodes, settings, assumed, skipped }: ImportedHostList, language: Language): string[] {
  const msg = messages[language];
  const table = (rows: readonly (readonly string[])[]): string[] => formatTable(rows).split('\n').filter(Boolean);
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  // one line per reason (`why`); `what` is the kind of a skipped item
  const skippedLines = [...new Set(skipped.map(({ why: reason }) => reason))].map((reason) => {
    const entries = skipped.filter((one) => one.why === reason);
    const names = entries.map(({ what, name }) => `${skippedKinds[what][language]} ${name}`);
    const [code] = entries.flatMap((one) => skippedItemCode(one) ?? []);
    return `${reasons[reason][language]}${msg.colon}${names.join(', ')}${code === undefined ? '' : ` [${code}]`}`;
  });
  const lines = [
    ...section(
      msg.nodes,
      table(
        nodes.map(({ name, address, nodeAddressV6, roles }) => [
          name,
          [address, nodeAddressV6].filter(Boolean).join(', '),
          formatRoles(roles),
        ]),
      ),
    ),
    ...section(msg.settings, table(settings.map(({ field, value }) => [clusterFields[field][language], value]))),
    ...section(
      msg.assumed,
      assumed.map(({ why: reason, nodes: names }) => `${assumptions[reason][language]}${msg.colon}${names.join(', ')}`),
    ),
    ...section(msg.skipped, skippedLines),
  ];
  // an untrusted file must not control the terminal
  return lines.map((line) => line.replace(/\p{Cc}/gu, ' '));
}
