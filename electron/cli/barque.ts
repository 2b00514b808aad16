// The entry of the npm package. It loads the program that `build/programs.ts` has put beside it.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { cacheFolder } from '../runtime/cache-folder.ts';
import { cacheNameOf, compileWithCache } from '../runtime/code-cache.ts';
import { letHeapGrow } from '../runtime/heap.ts';
import { exit } from './exit.ts';
import type { start } from './start.ts';

type Program = (require: NodeJS.Require, directory: string, moduleUrl: string) => { readonly start: typeof start };

// first, because V8 refuses code that was compiled with other flags
letHeapGrow();
const cacheFile = join(cacheFolder('code', process.env), cacheNameOf(process.argv.slice(2)));
const { script, save } = compileWithCache(join(import.meta.dirname, 'program.js'), cacheFile);
// the build has wrapped it in this function
const program = script.runInThisContext() as Program;
await program(createRequire(import.meta.url), import.meta.dirname, import.meta.url).start();
// a mistyped command gets no file
if (process.exitCode !== exit.usage) save(process.exitCode === exit.success);
