import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { hashFor, bundleIn } from '../../electron/desktop/opened-file.ts';
import { parseRoute, welcome } from '../../renderer/router/route.ts';

test('the page offers the package that was opened, whatever its name', () => {
  const file = bundleIn(['--no-sandbox', '现场 #1%.barque'], '/media/stick');
  expect(file).toBe('/media/stick/现场 #1%.barque');
  expect(parseRoute(hashFor(file))).toEqual({ page: 'welcome', bundle: file });
});

test('a file manager may name the package by its URL', () => {
  const file = resolve('/media/stick/现场 1.barque');
  expect(bundleIn([pathToFileURL(file).href], '/home')).toBe(file);
});

test('a start without a package shows the first page', () => {
  const file = bundleIn(['--remote-debugging-port=0', '.', '--x=a.barque'], '/home');
  expect(file).toBeUndefined();
  expect(parseRoute(hashFor(file))).toEqual(welcome);
});
