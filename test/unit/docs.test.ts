import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { headingAnchor } from '../../renderer/features/handbook/sections.ts';

const documents = [
  'README.md',
  'README.zh-CN.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  ...readdirSync('docs', { recursive: true, encoding: 'utf8' }).flatMap((name) =>
    name.endsWith('.md') ? join('docs', name) : [],
  ),
];

/** A document without its code blocks. */
const readProse = (document: string): string => readFileSync(document, 'utf8').replace(/^```[^]*?^```$/gm, '');

const findMatches = (document: string, pattern: RegExp): string[] =>
  [...readProse(document).matchAll(pattern)].map(([, found = '']) => found);

function isBroken(document: string, link: string): boolean {
  const [path = '', anchor] = link.split('#');
  const target = path === '' ? document : join(dirname(document), path);
  return (
    !existsSync(target) ||
    (anchor !== undefined &&
      !findMatches(target, /^#+ (.*)/gm)
        .map(headingAnchor)
        .includes(anchor))
  );
}

test('every link in the docs points to an existing file and heading', () => {
  const broken = documents.flatMap((document) =>
    findMatches(document, /\]\((?!https?:)([^()\s]+)/g).flatMap((link) =>
      isBroken(document, link) ? `${document}: ${link}` : [],
    ),
  );
  expect(broken).toEqual([]);
});

test('every source path that a document cites exists', () => {
  // its examples name files that the reader is to create
  const citing = documents.filter((document) => document !== join('docs', 'adding.md'));
  const missing = citing.flatMap((document) =>
    findMatches(document, /`((?:shared|electron|renderer|build|test)\/[\w./-]*)`/g).flatMap((path) =>
      existsSync(path) ? [] : `${document}: ${path}`,
    ),
  );
  expect(missing).toEqual([]);
});

test.each(['README.md', 'README.zh-CN.md'])('the times that %s compares are those of docs/performance.md', (readme) => {
  const times = findMatches(readme, /\| ([\d.]+) (?:s|秒) (?=\|)/g);
  const measured = readProse('docs/performance.md');
  expect(times).not.toEqual([]);
  expect(times.filter((time) => !measured.includes(`| ${time} s (`))).toEqual([]);
});

test('the index of the docs lists every chapter and reference page', () => {
  const listed = findMatches('docs/README.md', /\]\(([^()#]+)/g).map((link) => join('docs', link));
  expect(documents.filter((document) => /^docs.(handbook|reference)/.test(document) && !listed.includes(document))).toEqual([]);
});
