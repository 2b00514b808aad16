// The second half of `npm run pictures`: replaces each picture in docs/pictures by the one that a test has just taken of that screen.
import { copyFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';

for (const file of await readdir(join('docs', 'pictures')))
  await copyFile(join('coverage', 'screens', file.replace('.png', '-light.png')), join('docs', 'pictures', file));
