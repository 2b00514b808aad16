import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The package among the arguments of a start, where the system puts a file that was double-clicked. */
export function bundleIn(argv: readonly string[], folder: string): string | undefined {
  const file = argv.find((one) => !one.startsWith('-') && /\.barque$/i.test(one));
  if (file === undefined) return undefined;
  // the desktop entry takes URLs (%U), and some file managers give one for a local file too
  return file.startsWith('file:///') ? fileURLToPath(file) : resolve(folder, file);
}

/** What follows the address of the page, so that it offers a package for a new cluster (renderer/router/route.ts). */
export const hashFor = (file: string | undefined): string => (file === undefined ? '' : `#/with/${encodeURIComponent(file)}`);
