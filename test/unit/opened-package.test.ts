import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { hashFor, bundleIn } from '../../electron/desktop/opened-file.ts';
import { parseRoute, welcome } from '../../renderer/router/route.ts';

test('the welcome page offers the bundle that the application was opened with, whatever its file name', () => {
  const file = bundleIn(['--no-sandbox', '现场 #1%.barque'], '/media/stick');
  expect(file).toBe('/media/stick/现场 #1%.barque');
  expect(parseRoute(hashFor(file))).toEqual({ page: 'welcome', bundle: file });
});

test('a file manager may pass the bundle as a file URL', () => {
  const file = resolve('/media/stick/现场 1.barque');
  expect(bundleIn([pathToFileURL(file).href], '/home')).toBe(file);
});

test('starting without a bundle shows the welcome page', () => {
  const file = bundleIn(['--remote-debugging-port=0', '.', '--x=a.barque'], '/home');
  expect(file).toBeUndefined();
  expect(parseRoute(hashFor(file))).toEqual(welcome);
});
