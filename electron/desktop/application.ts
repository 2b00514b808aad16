// One window for the interface, and a separate process for the engine, which continues without the window.
import { join } from 'node:path';
import { app, type BrowserWindow, dialog, type MessageBoxOptions, powerSaveBlocker, session } from 'electron';
import type { Settings } from '../../shared/contract/application.ts';
import { rendererFiles } from '../engine/api/renderer-files.ts';
import { foldersOf } from '../engine/api/folders.ts';
import { programFolder } from '../runtime/program-files.ts';
import { EngineProcess } from './engine-process.ts';
import { confine } from './face-protocol.ts';
import { setApplicationMenu } from './menu.ts';
import { hashFor, bundleIn } from './opened-file.ts';
import { page } from './scheme.ts';
import { keepingAwake } from './wake.ts';
import { confineContents, connectRenderers, openWindow } from './window.ts';
import { language, words } from './words.ts';

const here = import.meta.dirname;
const { config } = foldersOf(process.env);
app.setPath('userData', join(config, 'window'));

/** The settings that the engine's process writes. What reads them is loaded late, because it would delay the window. */
async function settings(): Promise<Settings> {
  const { ApplicationFile } = await import('../engine/api/application-file.ts');
  return new ApplicationFile(config).settings();
}

/** The package that was opened with the application, until a window shows it. */
let opened = bundleIn(process.argv.slice(1), process.cwd());
let show = (): void => undefined;
const openWith = (file: string | undefined) => {
  opened = file;
  show();
};
// macOS tells it in this way, also before the application is ready
app.on('open-file', (event, path) => {
  event.preventDefault();
  openWith(path);
});

if (app.requestSingleInstanceLock()) void app.whenReady().then(run);
else app.quit();

async function run(): Promise<void> {
  confine(session.defaultSession, rendererFiles(programFolder('../face', import.meta.url)));
  confineContents();
  setApplicationMenu();

  const stayAwake = keepingAwake(powerSaveBlocker);
  const engine = new EngineProcess(
    join(here, 'engine.mjs'),
    (busy) => {
      stayAwake(busy);
      // the application was only open for a run in the background, which has ended
      if (!busy && shown === undefined) app.quit();
    },
    () => {
      // a run in the background waits for an answer
      if (shown === undefined) show();
    },
  );
  connectRenderers(engine);
  // now, and not when the page has loaded: its first request is for the list of clusters
  engine.start();

  let shown: BrowserWindow | undefined;
  let ending = false;
  const open = async () => {
    const window = openWindow(join(here, 'preload.cjs'));
    shown = window;
    window.on('closed', () => (shown = undefined));
    window.on('close', (event) => {
      if (!engine.busy || ending) return;
      event.preventDefault();
      void ask(window);
    });
    await load(window);
  };
  const load = async (window: BrowserWindow) => {
    const address = page + hashFor(opened);
    opened = undefined;
    await window.loadURL(address);
  };
  show = () => {
    if (shown === undefined) void open();
    else {
      if (opened !== undefined) void load(shown);
      if (shown.isMinimized()) shown.restore();
      shown.focus();
    }
  };
  let asking = false;
  /** Asks the operator what to do with a running run when the window is closed. Closing the window again does not ask again. */
  const ask = async (window: BrowserWindow | undefined) => {
    if (asking) return;
    asking = true;
    const { language: chosen = language() } = await settings().catch((): Settings => ({}));
    const say = words[chosen];
    const question: MessageBoxOptions = {
      type: 'question',
      message: say.running,
      detail: say.consequence,
      buttons: [say.background, say.stop, say.stay],
      defaultId: 0,
      cancelId: 2,
      noLink: true,
    };
    const asked = window === undefined ? dialog.showMessageBox(question) : dialog.showMessageBox(window, question);
    const { response } = await asked.finally(() => (asking = false));
    if (response === 0) window?.destroy();
    if (response === 1) end();
  };
  const end = () => {
    ending = true;
    void engine.close().finally(() => app.exit(0));
  };
  app.on('second-instance', (_event, argv, folder) => openWith(bundleIn(argv.slice(1), folder)));
  app.on('activate', () => show());
  app.on('window-all-closed', () => {
    if (!engine.busy) app.quit();
  });
  app.on('before-quit', (event) => {
    event.preventDefault();
    // macOS keeps the application in the Dock without a window
    if (engine.busy && !ending && (shown !== undefined || process.platform === 'darwin')) void ask(shown);
    else if (!ending) end();
  });
  await open();
}
