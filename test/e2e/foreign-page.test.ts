import { createServer, type Server } from 'node:http';
import type { Browser, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { launchBrowser, openUi, type UiSession } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();

/** A page of another program on this machine: without our security policy, from another origin. */
async function serveForeign(): Promise<Server> {
  const server = createServer((_request, response) => {
    response.writeHead(200, { 'content-type': 'text/html' }).end('<!doctype html><title>elsewhere</title>');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}
const originOf = (server: Server) => {
  const address = server.address();
  return `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`;
};

describe.skipIf(browser === undefined)('requests from a real page of another origin (needs chromium)', () => {
  let ui: UiSession;
  let uiUrl: URL;
  let token: string;
  let foreign: Server;
  let other: Browser;
  let page: Page;
  beforeAll(async () => {
    ui = await openUi(browser ?? '');
    await ui.page.getByRole('heading', { level: 1 }).waitFor();
    uiUrl = new URL(ui.page.url());
    token = await ui.page.evaluate<string>("sessionStorage.getItem('barque-token')");
    foreign = await serveForeign();
    // a foreign name that resolves to this machine, as in DNS rebinding
    other = await launchBrowser(browser ?? '', ['--host-resolver-rules=MAP rebound.example 127.0.0.1']);
    page = await other.newPage();
    await page.goto(originOf(foreign));
  }, 60_000);
  afterAll(async () => {
    await other.close();
    foreign.close();
    await ui.close();
  });

  /** Whether a page can open a WebSocket to the engine. */
  const canConnect = (from: Page, accessToken: string, host = uiUrl.host) =>
    from.evaluate<boolean>(`new Promise((resolve) => {
      const socket = new WebSocket('ws://${host}/engine', ['barque', '${accessToken}']);
      socket.onopen = () => resolve(true);
      socket.onerror = () => resolve(false);
    })`);

  test('the UI’s own page can open a WebSocket with the token, but not without it', async () => {
    expect(await canConnect(ui.page, token)).toBe(true);
    expect(await canConnect(ui.page, 'none')).toBe(false);
    expect(await canConnect(ui.page, `${token.slice(1)}A`)).toBe(false);
  });

  test('a tab without the token reports that in its language, and accepts the printed URL', async () => {
    const tab = await other.newPage({ locale: 'zh-CN' });
    await tab.goto(uiUrl.origin);
    await tab.getByRole('heading', { name: '此标签页无权访问 Barque' }).waitFor();
    await tab.getByRole('textbox').fill(ui.address);
    await tab.keyboard.press('Enter');
    await tab.getByRole('heading', { name: '离线部署 Kubernetes' }).waitFor();
    await tab.close();
  });

  test('another origin cannot open a WebSocket, even with the token, under any host name', async () => {
    expect(await canConnect(page, token)).toBe(false);
    expect(await canConnect(page, token, `localhost:${uiUrl.port}`)).toBe(false);
    expect(await canConnect(page, token, `rebound.example:${uiUrl.port}`)).toBe(false);
  });

  test('another origin can neither read the UI nor embed it in a frame', async () => {
    const read = await page.evaluate(`fetch('${uiUrl.origin}/').then(() => 'read', () => 'refused')`);
    expect(read).toBe('refused');
    await page.evaluate(`new Promise((resolve) => {
      const frame = document.createElement('iframe');
      frame.src = '${uiUrl.origin}/';
      frame.onload = resolve;
      document.body.append(frame);
    })`);
    const framed = page.frames().find((frame) => frame !== page.mainFrame());
    expect(framed?.url()).not.toContain(uiUrl.origin);
  });

  test('a DNS rebinding name that resolves to loopback is refused', async () => {
    const rebound = await other.newPage();
    const answered = rebound.waitForEvent('response');
    await rebound.goto(`http://rebound.example:${uiUrl.port}/`).catch(() => undefined);
    expect((await answered).status()).toBe(403);
    await rebound.close();
  });
});
