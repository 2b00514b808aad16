import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Finds a bundle in the launch arguments, where the OS passes a double-clicked file. */
export function findBundleArgument(argv: readonly string[], folder: string): string | undefined {
  const file = argv.find((one) => !one.startsWith('-') && /\.barque$/i.test(one));
  if (file === undefined) return undefined;
  // the desktop entry accepts URLs (%U), and some file managers pass one even for a local file
  return file.startsWith('file:///') ? fileURLToPath(file) : resolve(folder, file);
}

/** The URL fragment that makes the UI offer a bundle for a new cluster (renderer/router/route.ts). */
export const bundleRouteHash = (file: string | undefined): string =>
  file === undefined ? '' : `#/with/${encodeURIComponent(file)}`;
