// Needs nothing of Linux, so that the hosted workflow can run it on Windows and macOS.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packApplication } from '../../build/packaged.ts';
import { electronRuntime, startApplication } from '../desktop/application.ts';
import { openScreen } from '../desktop/screen.ts';
import { deployInPractice } from '../e2e/page-actions.ts';

test('the application, packed as for a release, deploys a simulated cluster in its window', { timeout: 900_000 }, async () => {
  const screen = process.platform === 'linux' ? await openScreen() : { display: '', close: () => undefined };
  if (screen === undefined) throw new Error('neither a screen nor Xvfb here');
  onTestFinished(() => screen.close());
  const home = await mkdtemp(join(tmpdir(), 'barque-window-'));
  onTestFinished(() => rm(home, { recursive: true, force: true, maxRetries: 10 }));
  const { program } = await packApplication(join(home, 'packed'), { runtime: electronRuntime() });
  const { page, kill, ended } = await startApplication(program, { display: screen.display, home, config: join(home, 'config') });
  onTestFinished(async () => {
    kill();
    await ended;
  });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await deployInPractice(page).finally(() => page.screenshot({ path: join('coverage', 'window.png') }));
  expect(errors).toEqual([]);
});
