import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { BaseWindow, MessageBoxOptions } from 'electron';
import { _electron, type ElectronApplication, type Page } from 'playwright';

/** How to start the application. */
export interface LaunchOptions {
  /** The packaged application; its main process can be inspected. */
  readonly program: string;
  readonly display: string;
  /** The directory for its clusters and settings. */
  readonly home: string;
  readonly config: string;
  /** Additional environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** A file that is opened with it. */
  readonly file?: string;
}

const args = [...(process.getuid?.() === 0 ? ['--no-sandbox'] : []), '--lang=en-GB'];
const buildEnv = ({ display, home, config, env }: LaunchOptions) => ({
  ...Object.fromEntries(Object.entries(process.env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]))),
  DISPLAY: display,
  BARQUE_HOME: home,
  BARQUE_CONFIG: config,
  ...env,
});

/** The application with its window. Playwright can control its main process, which is needed for dialogs. */
export class DesktopWindow {
  readonly #start: LaunchOptions;
  readonly #application: ElectronApplication;
  readonly #process: ChildProcess;
  /** Resolves with the exit code. */
  readonly ended: Promise<number | null>;

  private constructor(start: LaunchOptions, application: ElectronApplication) {
    this.#start = start;
    this.#application = application;
    this.#process = application.process();
    this.ended = new Promise((resolve) => this.#process.once('exit', resolve));
  }

  static async open(start: LaunchOptions): Promise<DesktopWindow> {
    const application = await _electron.launch({
      executablePath: start.program,
      args: [...args, ...(start.file === undefined ? [] : [start.file])],
      env: buildEnv(start),
    });
    return new DesktopWindow(start, application);
  }

  /** The page of the open window, or of the next one to open. */
  async page(): Promise<Page> {
    const page = await this.#application.firstWindow();
    // long enough for a busy machine
    page.setDefaultTimeout(120_000);
    await page.waitForURL(/^app:\/\/barque\//);
    return page;
  }

  /**
   * Closes the window with its button and answers the question that may follow; returns the question, unless the application
   * ended.
   */
  async closeWindow(page: Page, answer: 'background' | 'stop' | 'stay'): Promise<string> {
    const response = ['background', 'stop', 'stay'].indexOf(answer);
    const prompt = await this.#application.evaluateHandle(({ dialog }, chosen) => {
      const question = new Promise<string>((resolve) => {
        dialog.showMessageBox = (windowOrOptions: BaseWindow | MessageBoxOptions, options?: MessageBoxOptions) => {
          resolve(options?.message ?? ('message' in windowOrOptions ? windowOrOptions.message : ''));
          return Promise.resolve({ response: chosen, checkboxChecked: false });
        };
      });
      return { question };
    }, response);
    const closed = answer === 'stay' ? undefined : page.waitForEvent('close');
    await this.#application.evaluate(({ BrowserWindow }) => {
      for (const window of BrowserWindow.getAllWindows()) window.close();
    });
    await closed;
    return answer === 'stop' ? '' : await prompt.evaluate(async ({ question }) => question);
  }

  /** Starts the application again; the first one is notified and opens a window if it has none. */
  async startSecondInstance(): Promise<Page> {
    const opened = this.#application.waitForEvent('window');
    spawn(this.#start.program, args, { env: buildEnv(this.#start), stdio: 'ignore' });
    const page = await opened;
    // long enough for a busy machine
    page.setDefaultTimeout(120_000);
    await page.waitForURL(/^app:\/\/barque\//);
    return page;
  }

  /** Opens a file with the running application, as a double click on it does. */
  openFile(file: string): void {
    spawn(this.#start.program, [...args, file], { env: buildEnv(this.#start), stdio: 'ignore' });
  }

  /** Kills the engine's process; the window stays. */
  async killEngine(): Promise<void> {
    const pid = await this.#application.evaluate(
      ({ app }) =>
        app
          .getAppMetrics()
          .find(({ type, serviceName, name }) => type === 'Utility' && `${name}${serviceName}`.includes('Barque'))?.pid,
    );
    if (pid === undefined) throw new Error('the application has no engine');
    process.kill(pid, 'SIGKILL');
    await waitForExit(pid);
  }

  /** Returns the file that the page downloads after a click, without showing the save dialog. */
  async captureDownload(click: () => Promise<void>): Promise<{ name: string; content: Buffer }> {
    const folder = await mkdtemp(join(this.#start.home, 'saved-'));
    const downloadHandle = await this.#application.evaluateHandle(({ session }, directory) => {
      const name = new Promise<string>((resolve) => {
        session.defaultSession.once('will-download', (_event, item) => {
          item.setSavePath(`${directory}/${item.getFilename()}`);
          item.once('done', () => resolve(item.getFilename()));
        });
      });
      return { name };
    }, folder);
    await click();
    const name = await downloadHandle.evaluate(async (download) => download.name);
    return { name, content: await readFile(join(folder, name)) };
  }

  /** Kills the application like a power cut, and waits until its engine has ended too. */
  async kill(): Promise<void> {
    const processes = await this.#application.evaluate(({ app }) => app.getAppMetrics().map(({ pid }) => pid)).catch(() => []);
    this.#process.kill('SIGKILL');
    await this.ended;
    for (const pid of processes) await waitForExit(pid);
  }
}

/** Waits for the end of a process that is not a child of this one. */
async function waitForExit(pid: number): Promise<void> {
  for (;;) {
    try {
      process.kill(pid, 0);
    } catch {
      return;
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
