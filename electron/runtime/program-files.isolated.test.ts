import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { programFile, programFolder, useEmbeddedFiles } from './program-files.ts';

test('reads program files from next to the modules, or from inside the single executable', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'barque-program-'));
  try {
    await writeFile(join(folder, 'a b%.txt'), 'beside');
    const module = pathToFileURL(join(folder, 'program.mjs')).href;
    expect(programFolder('.', module)).toEqual(new Map([['a b%.txt', Buffer.from('beside')]]));

    useEmbeddedFiles(['face/index.html', 'facets', 'notes.txt'], (name) => Buffer.from(`within: ${name}`));
    expect(programFile('notes.txt', module).toString()).toBe('within: notes.txt');
    expect(programFolder('face', module)).toEqual(new Map([['index.html', Buffer.from('within: face/index.html')]]));
  } finally {
    await rm(folder, { recursive: true });
  }
});
