import { expect, test } from 'vitest';
import { helpTopics } from '../../router/help.ts';
import { sectionAt } from './chapters.ts';

test('the help of every page is a section of the handbook', () => {
  expect(Object.values(helpTopics).filter(([chapter, anchor]) => sectionAt(chapter, anchor) === undefined)).toEqual([]);
});
