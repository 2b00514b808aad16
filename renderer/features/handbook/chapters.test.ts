import { expect, test } from 'vitest';
import { consolePages } from '../../router/console-pages.ts';
import { helpTopics } from '../../router/help.ts';
import { findSectionIndex, loadChapters } from './chapters.ts';

test('the help link of every page leads to a section of the handbook', () => {
  const topics = [...Object.values(helpTopics), ...Object.values(consolePages).map(({ help }) => help)];
  expect(topics.filter(([chapter, anchor]) => findSectionIndex(chapter, anchor) === undefined)).toEqual([]);
});

test('no reference page has the name of a chapter', () => {
  const names = loadChapters('en').map(({ name }) => name);
  expect(names).toEqual([...new Set(names)]);
});
