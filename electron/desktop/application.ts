// The desktop application: one window for the UI, and a separate process for the engine, which outlives the window.
import { join } from 'node:path';
import { app, type BrowserWindow, dialog, Menu, type MessageBoxOptions, powerSaveBlocker, session } from 'electron';
import type { Settings } from '../../shared/contract/application.ts';
import { rendererFiles } from '../engine/api/renderer-files.ts';
import { resolveFolders } from '../engine/use-cases/folders.ts';
import { programFolder } from '../runtime/program-files.ts';
import { EngineProcess } from './engine-process.ts';
import { restrictSession } from './ui-protocol.ts';
import { setApplicationMenu } from './menu.ts';
import { bundleRouteHash, findBundleArgument } from './opened-file.ts';
import { page } from './scheme.ts';
import { createSuspendBlocker } from './wake.ts';
import { restrictNavigation, connectRenderers, openWindow } from './window.ts';
import { systemLanguage, desktopMessages } from './messages.ts';

const moduleDir = import.meta.dirname;
const { config } = resolveFolders(process.env);
app.setPath('userData', join(config, 'window'));
// otherwise Electron builds its default menu first
Menu.setApplicationMenu(null);

/** Reads the settings that the engine process writes. The reader is loaded lazily, because it would delay the window. */
async function readSettings(): Promise<Settings> {
  const { ApplicationFile } = await import('../engine/use-cases/application-file.ts');
  return new ApplicationFile(config).settings();
}

/** The bundle that the application was opened with, until a window shows it. */
let pendingBundle = findBundleArgument(process.argv.slice(1), process.cwd());
let show = (): void => undefined;
const openWith = (file: string | undefined) => {
  pendingBundle = file;
  show();
};
// macOS reports an opened file with this event, possibly before the application is ready
app.on('open-file', (event, path) => {
  event.preventDefault();
  openWith(path);
});

if (app.requestSingleInstanceLock()) void app.whenReady().then(run);
else app.quit();

async function run(): Promise<void> {
  // `face` is the folder of the built UI
  restrictSession(session.defaultSession, rendererFiles(programFolder('../face', import.meta.url)));
  restrictNavigation();
  setApplicationMenu();

  const setBusy = createSuspendBlocker(powerSaveBlocker);
  const engine = new EngineProcess(
    join(moduleDir, 'engine.mjs'),
    (busy) => {
      setBusy(busy);
      // the application was only open for a run in the background, which has ended
      if (!busy && mainWindow === undefined) app.quit();
    },
    () => {
      // a run in the background waits for an answer
      if (mainWindow === undefined) show();
    },
  );
  connectRenderers(engine);

  let mainWindow: BrowserWindow | undefined;
  let isQuitting = false;
  const open = async () => {
    const window = openWindow(join(moduleDir, 'preload.cjs'));
    mainWindow = window;
    window.on('closed', () => (mainWindow = undefined));
    window.on('close', (event) => {
      if (!engine.busy || isQuitting) return;
      event.preventDefault();
      void confirmClose(window);
    });
    await load(window);
  };
  const load = async (window: BrowserWindow) => {
    const address = page + bundleRouteHash(pendingBundle);
    pendingBundle = undefined;
    await window.loadURL(address);
  };
  show = () => {
    if (mainWindow === undefined) void open();
    else {
      if (pendingBundle !== undefined) void load(mainWindow);
      if (mainWindow.isMinimized()) mainWindow.restore();
      mainWindow.focus();
    }
  };
  let isDialogOpen = false;
  /** Asks what to do with an active run when the window is closed. Only one such dialog is open at a time. */
  const confirmClose = async (window: BrowserWindow | undefined) => {
    if (isDialogOpen) return;
    isDialogOpen = true;
    const { language: preferred = systemLanguage() } = await readSettings().catch((): Settings => ({}));
    const msg = desktopMessages[preferred];
    const question: MessageBoxOptions = {
      type: 'question',
      message: msg.running,
      detail: msg.consequence,
      buttons: [msg.background, msg.stop, msg.stay],
      defaultId: 0,
      cancelId: 2,
      noLink: true,
    };
    const dialogResult = window === undefined ? dialog.showMessageBox(question) : dialog.showMessageBox(window, question);
    const { response } = await dialogResult.finally(() => (isDialogOpen = false));
    if (response === 0) window?.destroy();
    if (response === 1) quit();
  };
  const quit = () => {
    isQuitting = true;
    void engine.close().finally(() => app.exit(0));
  };
  app.on('second-instance', (_event, argv, folder) => openWith(findBundleArgument(argv.slice(1), folder)));
  app.on('activate', () => show());
  app.on('window-all-closed', () => {
    if (!engine.busy) app.quit();
  });
  app.on('before-quit', (event) => {
    event.preventDefault();
    // macOS keeps the application in the Dock without a window
    if (engine.busy && !isQuitting && (mainWindow !== undefined || process.platform === 'darwin')) void confirmClose(mainWindow);
    else if (!isQuitting) quit();
  });
  const opened = open();
  // after the window is created, which needs no engine, but before the page asks for the list of clusters
  engine.start();
  await opened;
}
