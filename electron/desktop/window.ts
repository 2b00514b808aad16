import { app, BrowserWindow, ipcMain, type IpcMainEvent, MessageChannelMain } from 'electron';
import { engineChannel, engineRequest } from './channels.ts';
import type { EngineProcess } from './engine-process.ts';
import { page } from './scheme.ts';

/** Creates the window, which appears once its page is drawn. */
export function openWindow(preload: string): BrowserWindow {
  const window = new BrowserWindow({
    width: 1280,
    height: 800,
    minWidth: 960,
    minHeight: 600,
    show: false,
    title: 'Barque',
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      spellcheck: false,
      navigateOnDragDrop: false,
      devTools: !app.isPackaged,
    },
  });
  window.once('ready-to-show', () => window.show());
  // the engine continues in its own process, and the reloaded page reconnects to it
  window.webContents.on('render-process-gone', (_event, { reason }) => {
    if (reason === 'clean-exit' || reason === 'launch-failed') return;
    // deferred, because some Electron versions crash on a reload inside this event
    setImmediate(() => window.isDestroyed() || window.webContents.reload());
  });
  return window;
}

/** The window only ever shows its own page: no navigation, no new windows, no embedded pages. The page may reload itself. */
export function restrictNavigation(): void {
  app.on('web-contents-created', (_event, contents) => {
    contents.on('will-navigate', (event) => {
      if (event.url.split('#')[0] !== page) event.preventDefault();
    });
    contents.on('will-redirect', (event) => event.preventDefault());
    contents.on('will-attach-webview', (event) => event.preventDefault());
    contents.setWindowOpenHandler(() => ({ action: 'deny' }));
  });
}

/** Whether a message comes from our page in one of our windows, and not from a frame in it. */
const isFromRenderer = ({ sender, senderFrame }: IpcMainEvent): boolean =>
  BrowserWindow.fromWebContents(sender) !== null && senderFrame === sender.mainFrame && senderFrame.url.split('#')[0] === page;

/** Connects the page to the engine, again after each reload. */
export function connectRenderers(engine: EngineProcess): void {
  ipcMain.on(engineRequest, (event) => {
    if (!isFromRenderer(event)) return;
    const { port1, port2 } = new MessageChannelMain();
    engine.connect(port1);
    event.sender.postMessage(engineChannel, null, [port2]);
  });
}
