// `barque-web.mjs`, an alias of `barque web` that the first release shipped.
import { start } from './start.ts';

await start('web');
