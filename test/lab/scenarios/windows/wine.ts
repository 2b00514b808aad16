import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run, succeeds } from '../../command.ts';
import { argvInLab, inLab, trustedKeysOf } from '../../lab.ts';
import { hasCommand, installPackages } from '../../needs.ts';
import type { Stage } from '../stage.ts';

/** A command line that cmd.exe runs. */
export interface WindowsCommand {
  /** Its standard output and error so far. */
  readonly output: () => Promise<string>;
  readonly status: Promise<number | null>;
}

/** Wine's cmd.exe in the lab's network, with barque.exe in its PATH. */
export interface WindowsShell {
  /** Runs a line as if it were typed at the prompt. */
  readonly start: (line: string) => Promise<WindowsCommand>;
  /** The same, and returns its output. @throws unless it exits with 0 */
  readonly run: (line: string) => Promise<string>;
  /** Ends every process of this Wine prefix. */
  readonly killAll: () => Promise<void>;
}

/** Installs Debian's Wine if it is missing. Returns whether this machine has Wine. */
export async function provideWine(): Promise<boolean> {
  if (!(await hasCommand('wine'))) await installPackages(['wine', 'wine64']);
  return hasCommand('wine');
}

/** Wine's name for a path of this machine. */
export const windowsPath = (path: string): string => `Z:${path.replaceAll('/', '\\')}`;

/** Creates a Wine prefix for a shell whose working directory is `cwd`, and whose PATH has the directory `programs`. */
export async function openWindowsShell(
  stage: Stage,
  { programs, cwd }: { programs: string; cwd: string },
): Promise<WindowsShell> {
  const { lab, signal } = stage;
  const directory = await stage.directory();
  const env = {
    WINEPREFIX: join(directory, 'prefix'),
    WINEPATH: windowsPath(programs),
    WINEDEBUG: '-all',
    // Wine decodes file names by the locale
    LC_ALL: 'C.UTF-8',
    BARQUE_TRUSTED_KEYS: windowsPath(trustedKeysOf(lab)),
    BARQUE_HOME: windowsPath(join(directory, 'home')),
  };
  // Node.js needs Windows 10, and Wine's server creates the sockets, so it must start in the lab's network
  await inLab(lab, ['sh', '-c', 'wine winecfg -v win10 >/dev/null 2>&1'], { env, signal });
  let count = 0;
  const start = async (line: string): Promise<WindowsCommand> => {
    // Node.js under Wine cannot write to a Unix pipe
    const path = join(directory, `output-${++count}`);
    const file = await open(path, 'a');
    // in a variable, because Wine would quote an argument again
    const [program, ...args] = argvInLab(lab, ['wine', 'cmd', '/c', '%LINE%']);
    const child = spawn(program, args, {
      cwd,
      env: { ...process.env, ...env, LINE: line },
      stdio: ['ignore', file.fd, file.fd],
      signal,
    });
    const status = once(child, 'close').then(
      () => child.exitCode,
      () => null,
    );
    await file.close();
    return { output: () => readFile(path, 'utf8'), status };
  };
  return {
    start,
    run: async (line) => {
      const command = await start(line);
      const status = await command.status;
      const output = await command.output();
      if (status !== 0) throw new Error(`${line}: exit status ${status}\n${output.split('\n').slice(-40).join('\n')}`);
      return output;
    },
    killAll: async () => {
      // it fails if the server has already exited
      await succeeds('wineserver', ['--kill'], { env });
      await run('wineserver', ['--wait'], { env });
    },
  };
}
