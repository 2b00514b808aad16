import { programFile } from '../../runtime/program-files.ts';

/**
 * The files of `helper/`, in the order in which a host reads them. Only the last one starts anything, so a truncated script does
 * nothing.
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
