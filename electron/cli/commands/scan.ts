import { scanNodes } from '../../engine/use-cases/scan.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { scanText } from '../scan-text.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';

/** `barque scan`: compares the nodes as they are with the benchmark. Changes nothing on them; the report has the latest result. */
export const scan: Command = async ({ arguments: given, console, signal }) => {
  const { scan: found, unreachable } = await scanNodes(await openSession(given, console, false, signal), signal);
  console.print(given.json ? jsonLine({ type: 'scan', ...found }) : scanText(found, console.language));
  console.problems(unreachable);
  return unreachable.length === 0 ? exit.success : exit.failed;
};
