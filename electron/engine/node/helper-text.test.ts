import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { helperParts, helperText } from './helper-text.ts';

it('consists of every file in its directory, and is started by the last one', () => {
  const files = readdirSync(new URL('helper/', import.meta.url));
  expect(helperParts.map((part) => `${part}.sh`).toSorted()).toEqual(files.toSorted());
  expect(helperText().toString('utf8')).toMatch(/\nmain "\$@"\n$/);
  expect(
    helperText()
      .toString('utf8')
      .match(/^main "\$@"$/gm),
  ).toHaveLength(1);
});

it('may remove the directory that the layout names as the store of programs', () => {
  expect(helperText().toString('utf8')).toContain(`| ${layout.programStore}) rm -rf "$1"`);
});
