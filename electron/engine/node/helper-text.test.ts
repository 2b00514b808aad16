import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { helperParts, helperText } from './helper-text.ts';

it('the node helper script includes every shell file of helper/, and calls main only on its last line', () => {
  const files = readdirSync(new URL('helper/', import.meta.url)).filter((name) => name.endsWith('.sh'));
  expect(helperParts.map((part) => `${part}.sh`).toSorted()).toEqual(files.toSorted());
  expect(helperText().toString('utf8')).toMatch(/\nmain "\$@"\n$/);
  expect(
    helperText()
      .toString('utf8')
      .match(/^main "\$@"$/gm),
  ).toHaveLength(1);
});

it('the node helper is allowed to delete the binary cache at its configured path', () => {
  expect(helperText().toString('utf8')).toContain(`| ${layout.programStore}) rm -rf "$1"`);
});
