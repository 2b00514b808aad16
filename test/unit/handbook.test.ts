import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { headingAnchor, parseChapter } from '../../renderer/features/handbook/sections.ts';
import { type Block, parseMarkdown } from '../../shared/model/text/markdown.ts';

const listFolder = async (folder: string) => (await readdir(folder)).sort().map((name) => `${folder}/${name}`);
const chapters = await listFolder('docs/handbook');
const files = [...chapters, ...(await listFolder('docs/reference'))];
const texts = new Map(await Promise.all(files.map(async (file) => [file, await readFile(file, 'utf8')] as const)));
const textOf = (file: string) => texts.get(file) ?? '';
const english = files.filter((file) => !file.endsWith('.zh-CN.md'));
const chineseFile = (file: string) => file.replace(/\.md$/, '.zh-CN.md');

const levels = (file: string) => parseChapter(file, textOf(file)).sections.map(({ level }) => level);
const countCodeBlocks = (file: string) => parseMarkdown(textOf(file)).filter(({ kind }) => kind === 'code').length;

describe('the handbook with its reference pages', () => {
  test.each(english)('has %s in both languages, with the same headings, tables and code', (file) => {
    expect(files).toContain(chineseFile(file));
    // the UI addresses a section by its position
    expect(levels(chineseFile(file))).toEqual(levels(file));
    expect(countCodeBlocks(chineseFile(file))).toBe(countCodeBlocks(file));
    const rows = (name: string) =>
      parseMarkdown(textOf(name)).flatMap((block) => (block.kind === 'table' ? [block.rows.length] : []));
    expect(rows(chineseFile(file))).toEqual(rows(file));
  });

  test('is bundled into the UI with all chapters and images', async () => {
    const imported = await readFile('renderer/features/handbook/chapters.ts', 'utf8');
    expect(files.filter((file) => !imported.includes(`/${file}?raw'`))).toEqual([]);
    const pictures = files.flatMap((file) => parseChapter(file, textOf(file)).sections.flatMap((section) => section.pictures));
    const bundled = await readFile('renderer/features/handbook/pictures.ts', 'utf8');
    expect([...bundled.matchAll(/'([\w-]+\.png)':/g)].map(([, file]) => file).sort()).toEqual(
      pictures.map(({ file }) => file).sort(),
    );
  });

  test.each(files)('has no broken links in %s', async (file) => {
    const broken: string[] = [];
    for (const to of listLinks(parseMarkdown(textOf(file)))) {
      const [path = '', anchor] = to.split('#');
      const target = path === '' ? file : join(dirname(file), path);
      const exists =
        existsSync(target) &&
        (anchor === undefined ||
          parseChapter(target, await readFile(target, 'utf8')).sections.some(({ title }) => headingAnchor(title) === anchor));
      if (!exists) broken.push(to);
    }
    expect(broken).toEqual([]);
  });

  test.each(files)('uses only Markdown that the UI can render in %s', (file) => {
    // other emphasis, inline images, HTML, quotes, and links that were not recognised
    const unsupported = /(?<!\*)\*\w[^*|]*\*(?!\*)|!\[|<\/?[a-z]+>|^> |\]\(|\*\*/m;
    const plainTexts = parseMarkdown(textOf(file)).flatMap((block) =>
      listSpans(block).flatMap(({ text, as }) => (as === 'code' ? [] : [text])),
    );
    expect(plainTexts.filter((text) => unsupported.test(text))).toEqual([]);
    // nested lists
    expect(textOf(file).replace(/^```[^]*?^```$/gm, '')).not.toMatch(/^ +(?:-|\d+\.) /m);
  });
});

/** Counts as `wc -w` does, so code and the bars of tables too. Chinese has no spaces: two of its characters count as one word. */
function countWords(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu) ?? [];
  const others = text.match(/[^\s\p{Script=Han}，。、；：？（）“”]+/gu) ?? [];
  return others.length + Math.ceil(characters.length / 2);
}

test('words are counted in both languages', () => {
  expect(countWords('Run `barque repair`.\n')).toBe(3);
  expect(countWords('执行 `barque repair`，修复集群。')).toBe(5);
});

test.each(['English', 'Chinese'])('the %s handbook has at most 12,000 words; details belong in docs/reference', (language) => {
  const own = chapters.filter((file) => english.includes(file) === (language === 'English'));
  expect(countWords(own.map(textOf).join('\n'))).toBeLessThanOrEqual(12_000);
});

test('the chapter on installing names pages, fields and buttons as the UI does', async () => {
  const names = (await readdir('renderer', { recursive: true })).filter((path) =>
    /^locales.+\.ts$|\b(words|page|console-pages)\.ts$/.test(path),
  );
  const uiMessages = (await Promise.all(names.map((name) => readFile(join('renderer', name), 'utf8')))).join('\n');
  for (const file of ['docs/handbook/installing.md', 'docs/handbook/installing.zh-CN.md']) {
    // a list's items may begin with a bold word of their own
    const boldLabels = [...textOf(file).matchAll(/(^- )?\*\*([^*]+)\*\*/gm)].flatMap(([, item, name = '']) =>
      item === undefined ? [name] : [],
    );
    expect(boldLabels.length).toBeGreaterThan(20);
    expect(boldLabels.filter((name) => ![`'${name}`, `\`${name}`].some((start) => uiMessages.includes(start)))).toEqual([]);
  }
});

const listSpans = (block: Block) => {
  switch (block.kind) {
    case 'heading':
    case 'paragraph':
      return block.line;
    case 'list':
      return block.items.flat();
    case 'table':
      return [block.head, ...block.rows].flat(2);
    case 'code':
      return [];
  }
};
const listLinks = (blocks: readonly Block[]) => blocks.flatMap(listSpans).flatMap(({ to }) => (to === undefined ? [] : [to]));

test('the handbook says that backups are lost with the passphrase', () => {
  expect(textOf('docs/handbook/security.md')).toContain('Without it no backup of the workspace opens');
});
