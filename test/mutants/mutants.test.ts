import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { mutants } from './mutants.ts';

const root = join(import.meta.dirname, '../..');

test.each(mutants)(
  'mutant $name: the text to replace occurs once in $file, and its tests exist',
  async ({ file, text, killers }) => {
    expect((await readFile(join(root, file), 'utf8')).split(text)).toHaveLength(2);
    for (const killer of killers) await readFile(join(root, killer));
  },
);
