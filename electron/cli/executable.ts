// The entry of the single executable, which contains Node.js and every file that Barque needs (build/executable.ts).
import { getAsset } from 'node:sea';
import { z } from 'zod';
import { useEmbeddedFiles } from '../runtime/program-files.ts';
import { start } from './start.ts';

useEmbeddedFiles(z.array(z.string()).parse(JSON.parse(getAsset('names', 'utf8'))), (name) => Buffer.from(getAsset(name)));
void start();
