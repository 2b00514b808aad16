import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join, normalize } from 'node:path';
import { describe, expect, test } from 'vitest';
import { anchorOf, chapterOf } from '../../renderer/features/handbook/sections.ts';
import { type Block, blocksOf } from '../../shared/model/text/markdown.ts';

const folder = 'docs/handbook';
const files = (await readdir(folder)).sort();
const texts = new Map(await Promise.all(files.map(async (file) => [file, await readFile(join(folder, file), 'utf8')] as const)));
const textOf = (file: string) => texts.get(file) ?? '';
const english = files.filter((file) => !file.endsWith('.zh-CN.md'));
const inChinese = (file: string) => file.replace(/\.md$/, '.zh-CN.md');

const levels = (file: string) => chapterOf(file, textOf(file)).sections.map(({ level }) => level);
const codeIn = (file: string) => blocksOf(textOf(file)).filter(({ kind }) => kind === 'code').length;

describe('the handbook', () => {
  test.each(english)('has %s in both languages, with the same headings, tables and code', (file) => {
    expect(files).toContain(inChinese(file));
    // the address of a section in the window is its position
    expect(levels(inChinese(file))).toEqual(levels(file));
    expect(codeIn(inChinese(file))).toBe(codeIn(file));
    const rows = (name: string) => blocksOf(textOf(name)).flatMap((block) => (block.kind === 'table' ? [block.rows.length] : []));
    expect(rows(inChinese(file))).toEqual(rows(file));
  });

  test('is complete in the window', async () => {
    const imported = await readFile('renderer/features/handbook/chapters.ts', 'utf8');
    expect(files.filter((file) => !imported.includes(`/${folder}/${file}?raw'`))).toEqual([]);
    const pictures = files.flatMap((file) => chapterOf(file, textOf(file)).sections.flatMap((section) => section.pictures));
    const bundled = await readFile('renderer/features/handbook/pictures.ts', 'utf8');
    expect([...bundled.matchAll(/'([\w-]+\.png)':/g)].map(([, file]) => file).sort()).toEqual(
      pictures.map(({ file }) => file).sort(),
    );
  });

  test.each(files)('%s has only links that lead to a document or one of its headings', async (file) => {
    const broken: string[] = [];
    for (const to of linksIn(blocksOf(textOf(file)))) {
      const [path = '', anchor] = to.split('#');
      const target = path === '' ? join(folder, file) : normalize(join(folder, path));
      const isThere =
        existsSync(target) &&
        (anchor === undefined ||
          chapterOf(target, await readFile(target, 'utf8')).sections.some(({ title }) => anchorOf(title) === anchor));
      if (!isThere) broken.push(to);
    }
    expect(broken).toEqual([]);
  });

  test.each(files)('%s has only what the window can show', (file) => {
    // other emphasis, pictures within a line, HTML, quotes, and links that were not recognised
    const strange = /(?<!\*)\*\w[^*|]*\*(?!\*)|!\[|<\/?[a-z]+>|^> |\]\(|\*\*/m;
    const shown = blocksOf(textOf(file)).flatMap((block) =>
      spansIn(block).flatMap(({ text, as }) => (as === 'code' ? [] : [text])),
    );
    expect(shown.filter((text) => strange.test(text))).toEqual([]);
    // a list in a list
    expect(textOf(file).replace(/^```[^]*?^```$/gm, '')).not.toMatch(/^ +(?:-|\d+\.) /m);
  });
});

test('the chapter on installing names pages, fields and buttons as the window does', async () => {
  const names = (await readdir('renderer', { recursive: true })).filter((path) =>
    /^locales.+\.ts$|\b(words|page|console-pages)\.ts$/.test(path),
  );
  const words = (await Promise.all(names.map((name) => readFile(join('renderer', name), 'utf8')))).join('\n');
  for (const file of ['installing.md', inChinese('installing.md')]) {
    // a list's items may begin with a bold word of their own
    const named = [...textOf(file).matchAll(/(^- )?\*\*([^*]+)\*\*/gm)].flatMap(([, item, name = '']) =>
      item === undefined ? [name] : [],
    );
    expect(named.length).toBeGreaterThan(20);
    expect(named.filter((name) => ![`'${name}`, `\`${name}`].some((start) => words.includes(start)))).toEqual([]);
  }
});

const spansIn = (block: Block) => {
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
const linksIn = (blocks: readonly Block[]) => blocks.flatMap(spansIn).flatMap(({ to }) => (to === undefined ? [] : [to]));

test('the handbook says that backups are lost with the passphrase', () => {
  expect(textOf('security.md')).toContain('Without it no backup of the workspace opens');
});
