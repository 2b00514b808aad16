import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packApplication } from '../../build/packaged.ts';
import { connectEngine } from '../../renderer/api/client.ts';
import { electronRuntime, startApplication } from '../desktop/application.ts';
import { openPagePort } from '../desktop/page-port.ts';
import { openScreen } from '../desktop/screen.ts';
import { describeEngine, followToEnd, readDraftSpec } from './engine-contract.ts';

const runtime = electronRuntime();
const screen = runtime === undefined ? undefined : await openScreen();

if (runtime === undefined) test.skip('the desktop application: no Electron runtime here (ELECTRON_OVERRIDE_DIST_PATH names one)');
else if (screen === undefined) test.skip('the desktop application: neither a screen nor Xvfb here');
else {
  const { display } = screen;
  let folder: string;
  let program: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'barque-desktop-'));
    ({ program } = await packApplication(join(folder, 'packed'), { runtime }));
  }, 300_000);
  afterAll(async () => {
    screen.close();
    // processes of a killed application may still write while they end
    await rm(folder, { recursive: true, force: true, maxRetries: 20 });
  });

  describeEngine("over Electron's IPC", async (folders) => {
    const desktop = await startApplication(program, { display, ...folders });
    const connectClient = async () => connectEngine(await openPagePort(desktop.page));
    return {
      engine: await connectClient(),
      reconnect: connectClient,
      close: async () => {
        desktop.kill();
        await desktop.ended;
      },
    };
  });

  describe('the desktop application', () => {
    const launch = (name: string) =>
      startApplication(program, { display, home: join(folder, name, 'home'), config: join(folder, name, 'config') });

    test('blocks navigation and gives the page only the channel to the engine', async () => {
      const { page, kill } = await launch('confined');
      try {
        const found = await page.evaluate(`(async () => {
          const refused = await fetch('https://example.org').then(() => false, () => true);
          const opened = window.open('https://example.org') !== null;
          const granted = (await navigator.permissions.query({ name: 'geolocation' })).state;
          location.href = 'https://example.org';
          return { refused, opened, granted, node: typeof require, bridge: Object.keys(window.barque) };
        })()`);
        expect(found).toEqual({ refused: true, opened: false, granted: 'denied', node: 'undefined', bridge: [] });
        await page.evaluate('new Promise((resolve) => setTimeout(resolve, 100))');
        expect(page.url()).toBe('app://barque/');
        expect(page.context().pages()).toHaveLength(1);
      } finally {
        kill();
      }
    });

    test('reconnects to its engine after a reload, and a second instance only activates the first', async () => {
      const first = await launch('again');
      try {
        const signal = new AbortController().signal;
        const { dir } = await connectEngine(await openPagePort(first.page))['clusters.create']({ name: 'kept' }, signal);
        await first.page.reload();
        const names = await connectEngine(await openPagePort(first.page))['secrets.names']({ dir }, signal);
        expect(names).toEqual([]);
        await expect(launch('again')).rejects.toThrow();
        expect(first.page.context().pages()).toHaveLength(1);
        await first.page.close();
        expect(await first.ended).toBe(0);
      } finally {
        first.kill();
      }
    });

    test('shows an interrupted run after it was killed, and can resume it', async () => {
      const signal = new AbortController().signal;
      const first = await launch('killed');
      const before = connectEngine(await openPagePort(first.page));
      const { dir } = await before['practice.start']({ masters: 3, workers: 0, speed: 100 }, signal);
      const { run } = await before['runs.start']({ dir, spec: await readDraftSpec(before, dir), accepted: [] }, signal);
      for await (const item of before['runs.follow']({ dir, run }, signal)) {
        if (item.type === 'question') await before['questions.answer']({ id: item.question.id, answers: [] }, signal);
        if (item.type === 'events' && item.events.some((event) => event.type === 'resource-changed')) break;
      }
      first.kill();
      await first.ended;
      const second = await launch('killed');
      try {
        const engine = connectEngine(await openPagePort(second.page));
        expect((await engine['clusters.list']({}, signal)).clusters.map(({ stage }) => stage)).toEqual(['interrupted']);
        const resumed = await engine['runs.resume']({ dir }, signal);
        expect((await followToEnd(engine, dir, resumed.run)).state).toMatchObject({ status: 'success', problems: [] });
      } finally {
        second.kill();
      }
    });
  });
}
