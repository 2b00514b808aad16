import { expect, it } from 'vitest';
import { lineDiff } from './line-diff.ts';

it('shows changed lines with a few lines around them', () => {
  expect(lineDiff('a\nb\nc\nd\nold\ne\nf\ng\nh\n', 'a\nb\nc\nd\nnew\nnewer\ne\nf\ng\nh\n')).toBe(
    '@@ line 5 @@\n b\n c\n d\n-old\n+new\n+newer\n e\n f\n g',
  );
});

it('shows a new file and an emptied file', () => {
  expect(lineDiff('', 'a\nb\n')).toBe('@@ line 1 @@\n+a\n+b');
  expect(lineDiff('a\n', '')).toBe('@@ line 1 @@\n-a');
});

it('shows an empty diff if nothing has changed', () => {
  expect(lineDiff('a\nb\n', 'a\nb\n')).toBeUndefined();
  expect(lineDiff('', '')).toBeUndefined();
});

it('shows the removal of one of two equal lines', () => {
  expect(lineDiff('a\na\n', 'a\n')).toBe('@@ line 2 @@\n a\n-a');
});

const numbered = (count: number): string[] => Array.from({ length: count }, (_, i) => `line ${i + 1}`);

it('shows distant changes as separate hunks, without the lines between them', () => {
  const lines = numbered(50_000);
  expect(lineDiff(lines.join('\n'), ['first', ...lines.slice(0, -1)].join('\n'))?.split('\n')).toEqual([
    ...['@@ line 1 @@', '+first', ' line 1', ' line 2', ' line 3'],
    ...['@@ line 50001 @@', ' line 49997', ' line 49998', ' line 49999', '-line 50000'],
  ]);
});

it('shows a large file that differs everywhere as replaced', () => {
  const lines = numbered(50_000);
  const reversed = lines.toReversed();
  expect(lineDiff(lines.join('\n'), reversed.join('\n'))).toBe(
    ['@@ line 1 @@', ...lines.map((line) => `-${line}`), ...reversed.map((line) => `+${line}`)].join('\n'),
  );
});

it('ignores a missing line break at the end', () => {
  expect(lineDiff('a\nb', 'a\nb\n')).toBeUndefined();
  expect(lineDiff('a\nb', 'a\nc')).toBe('@@ line 2 @@\n a\n-b\n+c');
});
