// `npm run pairs`; `-- --help` lists the options.
import { launchJudge } from './launch.ts';

const stopped = new AbortController();
for (const name of ['SIGINT', 'SIGTERM']) process.once(name, () => stopped.abort());
process.exitCode = await launchJudge(process.argv.slice(2), (text) => process.stdout.write(text), stopped.signal);
