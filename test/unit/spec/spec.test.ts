import { expect, test } from 'vitest';
import type { Format } from '../../../shared/model/format.ts';
import type { Language, LocalizedText } from '../../../shared/model/language.ts';
import { limits } from '../../../shared/model/limits.ts';
import { formatsEn, formatsZh } from '../../../shared/problems/formats.ts';
import { type Row, listSpecSettings, type Value } from './rows.ts';

/** Short names of the formats that settings have. */
const formatNames: Readonly<Partial<Record<Format, LocalizedText>>> = {
  address: { en: 'address', zh: '地址' },
  nfsExport: { en: 'server:/path', zh: '服务器:/路径' },
  addressOrName: { en: 'address or name', zh: '地址或域名' },
  cidr: { en: 'network', zh: '网段' },
  port: { en: 'port', zh: '端口' },
  portRange: { en: 'range of ports', zh: '端口范围' },
  hostname: { en: 'host name', zh: '主机名' },
  dnsName: { en: 'DNS name', zh: 'DNS 名称' },
  interface: { en: 'NIC', zh: '网卡' },
  path: { en: 'path', zh: '路径' },
  repositoryPath: { en: 'project', zh: '项目路径' },
  packageChoice: { en: 'OS package', zh: '系统软件包' },
  partName: { en: 'file name', zh: '文件名' },
  namespace: { en: 'namespace', zh: '命名空间' },
  releaseName: { en: 'release', zh: 'release 名称' },
  secretName: { en: 'secret', zh: '凭据名称' },
  certificate: { en: 'certificate', zh: '证书' },
  days: { en: 'days', zh: '天数' },
  count: { en: 'number', zh: '数量' },
  quota: { en: 'size', zh: '大小' },
  user: { en: 'user', zh: '用户名' },
  bastionLogin: { en: 'login name', zh: '登录名格式' },
  version: { en: 'version', zh: '版本' },
  labelKey: { en: 'label key', zh: '标签键' },
  labelValue: { en: 'label value', zh: '标签值' },
  routerId: { en: 'router ID', zh: '路由器 ID' },
  text: { en: 'text', zh: '文本' },
  map: { en: 'map', zh: '映射' },
  list: { en: 'list', zh: '列表' },
};

const formatNumber = (limit: number): string => limit.toLocaleString('en-US');

const messages = {
  en: {
    title: 'Settings of a cluster',
    about: `[中文](#集群的全部设置)

Every setting of the spec, \`cluster.yaml\`. \`barque spec new\` writes one after a few questions, \`barque spec example\` prints one with comments, and
\`barque spec check FILE\` lists every mistake in one.

This page is made from the schema of the spec, \`shared/spec/cluster-spec.ts\`: \`npx vitest run test/unit/spec -u\` writes it anew.

A dot leads into a map, and \`[]\` into each entry of a list: \`nodes[].name\` is \`name\` in the entries of \`nodes\`. What is in brackets behind a setting is
the \`kind\` that has it; for \`time\` it is the \`source\`. A **required** setting may only be missing together with the map that it is in.

A spec has at most ${formatNumber(limits.nodes)} nodes and ${formatNumber(limits.specCharacters)} characters. A file of more than ${formatNumber(limits.fileBytes)} bytes is not read.`,
    general: 'General',
    values: 'Values',
    head: '| setting | value | default | later | what it is |',
    required: '**required**',
    and: ', ',
    only: (kinds: string) => ` (${kinds})`,
    list: (of: string) => `list: ${of}`,
    like: (other: string) => `as \`${other}\``,
    laterHead: '| later | another value in an existing cluster |',
    later: { yes: 'yes', partly: 'partly', rejoin: 'rejoin', no: 'no' },
    meaning: {
      yes: '`barque apply` changes it',
      partly: '`barque apply` changes some of what is in it',
      rejoin: 'a node gets it when it is removed and joins again',
      no: '`barque apply` refuses it. `barque upgrade` changes the Kubernetes version, and `barque move` the nodes’ addresses and the endpoint’s kind and address (not with LVS); the others are permanent',
    },
    valuesHead: '| value | what is allowed |',
    formats: formatsEn,
  },
  zh: {
    title: '集群的全部设置',
    about: `配置文件（\`cluster.yaml\`）中的全部设置。\`barque spec new\` 在回答几个问题后生成配置，\`barque spec example\` 输出带注释的示例，\`barque spec check 文件\` 列出其中的全部错误。

本页由配置的 schema（\`shared/spec/cluster-spec.ts\`）生成：\`npx vitest run test/unit/spec -u\` 会重新写入。

点号表示映射中的一项，\`[]\` 表示列表中的每一项：\`nodes[].name\` 即 \`nodes\` 各项中的 \`name\`。设置后面括号中的内容，是具有该设置的 \`kind\`；对于 \`time\` 则是 \`source\`。标为 **必填** 的设置，只有在其所在的映射整体省略时才能省略。

一份配置最多包含 ${formatNumber(limits.nodes)} 个节点、${formatNumber(limits.specCharacters)} 个字符。超过 ${formatNumber(limits.fileBytes)} 字节的文件不会被读取。`,
    general: '常规',
    values: '取值',
    head: '| 设置 | 取值 | 默认 | 之后更改 | 说明 |',
    required: '**必填**',
    and: '、',
    only: (kinds: string) => `（${kinds}）`,
    list: (of: string) => `列表：${of}`,
    like: (other: string) => `同 \`${other}\``,
    laterHead: '| 之后更改 | 已有集群能否使用其他值 |',
    later: { yes: '可以', partly: '部分可以', rejoin: '重新加入', no: '不可以' },
    meaning: {
      yes: '由 `barque apply` 更改',
      partly: '其中一部分可由 `barque apply` 更改',
      rejoin: '节点移除后重新加入时采用新值',
      no: '`barque apply` 会拒绝。Kubernetes 版本由 `barque upgrade` 更改；节点 IP 以及 API 地址的类型和地址由 `barque move` 更改（LVS 除外）；其余不能更改',
    },
    valuesHead: '| 取值 | 允许的内容 |',
    formats: formatsZh,
  },
} as const;

const rows = listSpecSettings();
const nameOf = ({ path, with: kinds }: Row) => (kinds.length === 0 ? path : `${path} (${kinds.join(', ')})`);

test('every setting of the spec has a description', () => {
  expect(rows.filter(({ about }) => about === undefined).map(nameOf)).toEqual([]);
});

test('docs/spec.md lists every setting of the spec in both languages', async () => {
  await expect(`${renderReference('en')}\n\n${renderReference('zh')}\n`).toMatchFileSnapshot('../../../docs/spec.md');
});

function renderReference(language: Language): string {
  const texts = messages[language];
  const topLevelKey = ({ path }: Row) => /^\w+/.exec(path)?.[0] ?? '';
  const groups = [...new Set(rows.map(topLevelKey))].map((key) => ({ key, all: rows.filter((row) => topLevelKey(row) === key) }));
  const isSingle = ({ all }: (typeof groups)[number]) => all.length === 1;
  const formats = new Set(rows.flatMap(({ value }) => formatOf(value) ?? []));
  const page = [
    `# ${texts.title}\n\n${texts.about}\n`,
    ...[texts.laterHead, '|---|---|'],
    ...(['yes', 'partly', 'rejoin', 'no'] as const).map(
      (mutability) => `| ${texts.later[mutability]} | ${texts.meaning[mutability]} |`,
    ),
    ...renderSection(
      texts.general,
      groups.filter(isSingle).flatMap(({ all }) => all),
      language,
    ),
    ...groups.filter((group) => !isSingle(group)).flatMap(({ key, all }) => renderSection(key, all, language)),
    ...[`\n## ${texts.values}\n`, texts.valuesHead, '|---|---|'],
    ...[...formats]
      .filter((format) => !['text', 'map', 'list'].includes(format))
      .map((format) => `| ${formatNames[format]?.[language] ?? format} | ${texts.formats[format]} |`),
  ];
  return page.join('\n');
}

function renderSection(title: string, all: readonly Row[], language: Language): string[] {
  const texts = messages[language];
  const lines = all.map((row) => {
    const kinds = row.with.length === 0 ? '' : texts.only(row.with.map((kind) => `\`${kind}\``).join(texts.and));
    const defaultCell = row.isRequired ? texts.required : row.defaultValue === undefined ? '' : `\`${row.defaultValue}\``;
    const mutability = row.later === undefined ? '' : texts.later[row.later];
    const cells = [
      `\`${row.path}\`${kinds}`,
      formatValue(row.value, language),
      defaultCell,
      mutability,
      row.about?.[language] ?? '',
    ];
    return `| ${cells.join(' | ')} |`;
  });
  return [`\n## ${title}\n`, texts.head, '|---|---|---|---|---|', ...lines];
}

function formatValue(value: Value, language: Language): string {
  const texts = messages[language];
  if ('one' in value) return value.one.map((one) => `\`${one}\``).join(texts.and);
  if ('like' in value) return texts.like(value.like);
  if ('listOf' in value) return texts.list(formatValue(value.listOf, language));
  return formatNames[value.format]?.[language] ?? value.format;
}

const formatOf = (value: Value): Format | undefined =>
  'listOf' in value ? formatOf(value.listOf) : 'format' in value ? value.format : undefined;
