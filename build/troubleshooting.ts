// `npx tsx build/troubleshooting.ts` writes docs/troubleshooting*.md from Barque's messages. `npm version` runs it for a release.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { knownCauses } from '../shared/causes/causes.ts';
import type { Language } from '../shared/model/language.ts';
import { selectMessages } from '../shared/model/front-end-message.ts';
import { explain, type ProblemCode, problemCodes } from '../shared/problems/problem.ts';
import { problemSamples } from '../shared/problems/samples.ts';

const labelsByLanguage = {
  en: {
    title: 'Troubleshooting',
    about:
      'Every cause of a failure that Barque recognises in the output of other programs, and every problem that it reports, with what to do. Search this page for the code, or for words of the message. It is generated from the texts of the program for each release, so it may lack later changes; the UI’s troubleshooting page is always current.',
    causes: 'Failures of other programs',
    pattern: 'The output contains',
    commands: 'Commands for the host; read them first, some change it',
    problems: 'Problems that Barque reports',
    found: 'Found, for example',
    expected: 'Expected',
    todo: 'What to do',
  },
  zh: {
    title: '故障排查',
    about:
      'Barque 能从其他程序的输出中识别的全部故障原因，以及它会报告的全部问题，均附处理办法。可按代码或报错文字在本页搜索。本页在每次发布时由程序中的文字生成，可能不含之后的改动；界面中的故障排查页面始终与程序一致。',
    causes: '其他程序的故障',
    pattern: '输出中包含',
    commands: '主机上的命令（部分会更改主机，执行前请确认）',
    problems: 'Barque 报告的问题',
    found: '发现（示例）',
    expected: '应为',
    todo: '处理办法',
  },
} as const;

/** Escapes a message for Markdown, except between backticks. */
const escapeMarkdown = (text: string) =>
  text
    .replaceAll('\n', ' ')
    .split('`')
    .map((part, at) => (at % 2 === 0 ? part.replace(/[*_<]/g, (char) => `\\${char}`) : part))
    .join('`');
const bulletList = (title: string, items: readonly string[]) =>
  items.length === 0 ? [] : [`- ${title}:`, ...items.map((item) => `  - ${item}`)];

function causes(language: Language): string[] {
  const labels = labelsByLanguage[language];
  return knownCauses.flatMap(({ id, source: component, pattern, messages, commands }) => {
    const { what, remedies } = messages[language]('…', '…', '…');
    return [
      `### ${id}`,
      `${escapeMarkdown(what)}${language === 'zh' ? '。' : '.'}`,
      '',
      `- ${labels.pattern} (${component}): \`${pattern.source.replaceAll('`', "'")}\``,
      ...bulletList(labels.todo, selectMessages('cli', remedies).map(escapeMarkdown)),
      ...bulletList(
        labels.commands,
        (commands?.('…', '…', '…') ?? []).map((command) => `\`${command}\``),
      ),
      '',
    ];
  });
}

function problem(code: ProblemCode, language: Language): string[] {
  const labels = labelsByLanguage[language];
  const [params = {}] = problemSamples[code];
  const { what, found, expected, remedies } = explain({ code, params }, language);
  return [
    `### ${code}`,
    `${escapeMarkdown(what)}${language === 'zh' ? '。' : '.'}`,
    '',
    `- ${labels.found}: ${escapeMarkdown(found)}`,
    `- ${labels.expected}: ${escapeMarkdown(expected)}`,
    ...bulletList(labels.todo, remedies.map(escapeMarkdown)),
    '',
  ];
}

export function troubleshootingPage(language: Language): string {
  const labels = labelsByLanguage[language];
  return [
    `# ${labels.title}`,
    labels.about,
    '',
    `## ${labels.causes}`,
    ...causes(language),
    `## ${labels.problems}`,
    ...[...problemCodes].sort().flatMap((code) => problem(code, language)),
  ].join('\n');
}

if (process.argv[1] === import.meta.filename) {
  const docs = join(import.meta.dirname, '..', 'docs');
  await writeFile(join(docs, 'troubleshooting.md'), troubleshootingPage('en'));
  await writeFile(join(docs, 'troubleshooting.zh-CN.md'), troubleshootingPage('zh'));
}
