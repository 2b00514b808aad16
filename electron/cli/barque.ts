import { enableCompileCache } from 'node:module';
import { cacheFolder } from '../runtime/cache-folder.ts';

// Only later imports use it. Its default place is the temporary directory, where others could plant code.
enableCompileCache(cacheFolder('code', process.env));
await (await import('./start.ts')).start();
