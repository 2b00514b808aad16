import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bundleRouteHash, findBundleArgument } from '../../electron/desktop/opened-file.ts';
import { parseRoute, welcomeRoute } from '../../renderer/router/route.ts';

test('the welcome page offers the bundle that the application was opened with, whatever its file name', () => {
  const file = findBundleArgument(['--no-sandbox', '现场 #1%.barque'], '/media/stick');
  expect(file).toBe('/media/stick/现场 #1%.barque');
  expect(parseRoute(bundleRouteHash(file))).toEqual({ page: 'welcome', bundle: file });
});

test('a file manager may pass the bundle as a file URL', () => {
  const file = resolve('/media/stick/现场 1.barque');
  expect(findBundleArgument([pathToFileURL(file).href], '/home')).toBe(file);
});

test('starting without a bundle shows the welcome page', () => {
  const file = findBundleArgument(['--remote-debugging-port=0', '.', '--x=a.barque'], '/home');
  expect(file).toBeUndefined();
  expect(parseRoute(bundleRouteHash(file))).toEqual(welcomeRoute);
});
