// `barque-web.mjs` of the first release: the same as `barque web`.
import { start } from './start.ts';

await start('web');
