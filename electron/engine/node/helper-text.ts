import { programFile } from '../../runtime/program-files.ts';
import type { RootScript } from '../ssh/transport.ts';

/**
 * The parts of the node helper, the shell script that carries out Barque's requests on a host, in the order in which the host
 * reads them. Only the last part starts anything, so a truncated script does nothing.
 */
export const helperParts = [
  'protocol',
  'facts',
  'files',
  'system',
  'images',
  'relay',
  'commands',
  'lease',
  'clean',
  'main',
] as const;

let text: Buffer | undefined;
/** The whole text of the helper. */
export const helperText = (): Buffer =>
  (text ??= Buffer.concat(helperParts.map((part) => programFile(`helper/${part}.sh`, import.meta.url))));

/**
 * Starts a node helper: reads its length from a line of the input, then its text, and runs it. `unset TMOUT`, because bash's
 * `read` would time out; `stty`, because a terminal echoes and edits its input.
 */
export const loader: RootScript = {
  text: [
    'unset TMOUT',
    'if [ -t 0 ]; then stty raw -echo; fi',
    'echo barque-node-ready',
    'while IFS= read -r line && [ "$line" != barque-node-begin ]; do :; done',
    'IFS= read -r size && script=$(dd bs="$size" count=1 iflag=fullblock 2>/dev/null) && eval "$script"',
  ].join('; '),
  ready: 'barque-node-ready',
  begin: 'barque-node-begin',
};
