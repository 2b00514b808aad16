import { tellingLines } from '../../../shared/problems/causes/telling-lines.ts';
import { run } from '../node/verbs.ts';
import { evidenceOf } from '../ssh/evidence.ts';
import type { ResourceContext } from './context.ts';

/** How many lines of a log are searched for the reason, and how many of the last ones are shown. */
const LOOKED_AT = 200;
const SHOWN = 12;
/** How many lines of the answer to the test are shown. */
const ANSWERED = 4;

/**
 * The evidence why a unit does not work: its answer to the test (`said`), the lines of its log that explain it, and the end of
 * the log.
 */
export async function logOf(unit: string, said: string, { node, signal }: ResourceContext): Promise<string[]> {
  const argv = ['journalctl', '--unit', unit, '--lines', String(LOOKED_AT), '--no-pager', '--output', 'cat'];
  const [log] = await node.ask([run(15, argv)], signal);
  return [...evidenceOf(said, ANSWERED), ...tellingLines(evidenceOf(log.output, LOOKED_AT), SHOWN)];
}
