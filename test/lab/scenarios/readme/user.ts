import { appendFileSync } from 'node:fs';
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../command.ts';
import { argvInLab, password, vipAddress } from '../../lab.ts';
import { behindProxy } from '../bundle/proxy.ts';
import type { Stage } from '../stage.ts';
import { readmeCommands, type ReadmeCommands } from './readme-commands.ts';
import { type Answers, type Terminal, runInTerminal } from './terminal.ts';

const repository = join(import.meta.dirname, '../../../..');
/** The file for the terminal's output. */
const transcript = join(repository, 'coverage/lab-readme.txt');

/** The user enters the hosts, the login and the VIP, and accepts all other defaults. */
const answersFor = ([first = '', ...others]: readonly string[]): Answers => [
  [/^> $/, first, ...others, ''],
  [/^SSH user.*: $/, 'ops'],
  [/^Virtual IP.*: $/, vipAddress(1)],
  [/\[y\/N\] $/, 'y'],
  [/passphrase.*: $/i, 'the passphrase of the lab'],
  [/(secret|password).*[^\]]: $/i, password],
  [/\]: $/, ''],
];

/** A user who has arrived at the site with a bundle. */
export interface ReadmeUser {
  readonly commands: ReadmeCommands;
  readonly directory: string;
  /** Types a line on the site's terminal, and returns what appeared. */
  readonly type: (line: string) => Promise<string>;
}

/**
 * Installs Barque and builds a bundle by the README's commands, and carries it to the site.
 * @param hosts the lines that the user enters when asked for the hosts
 */
export async function followReadme(stage: Stage, hosts: readonly string[]): Promise<ReadmeUser> {
  const { lab, step, say } = stage;
  const commands = readmeCommands(await readFile(join(repository, 'README.md'), 'utf8'));
  await mkdir(join(transcript, '..'), { recursive: true });
  await writeFile(transcript, '');
  const bin = await step('Barque is packed and installed with npm', () => installCheckout(stage));
  const [office, site] = [await createUserTerminal(stage, bin, hosts), await createUserTerminal(stage, bin, hosts)];
  const type = async (line: string, terminal: Terminal): Promise<string> => {
    terminal.onText(`$ ${line}\n`);
    const [command, from] = [line.replace(/\s+#.*/, ''), performance.now()];
    const screen = await step(command, () => runInTerminal(line, terminal));
    if (/ (apply|verify) /.test(command)) say(`        ${command}: ${((performance.now() - from) / 60_000).toFixed(1)} min`);
    return screen;
  };
  await behindProxy(stage, async ({ env, mirrors }) => {
    for (const line of commands.online) await type(line, { ...office, env: { ...office.env, ...env, ...mirrors } });
  });
  for (const file of ['site.barque', 'ours.pub']) await copyFile(join(office.cwd, file), join(site.cwd, file));
  return { commands, directory: site.cwd, type: (line) => type(line, { ...site, through: argvInLab(lab, []) }) };
}

/** Installs this checkout as the README says, but into a directory of its own. Returns the directory of its commands. */
async function installCheckout({ directory, signal }: Stage): Promise<string> {
  const prefix = await directory();
  const tarball = await run('npm', ['pack', '--silent', '--pack-destination', prefix], { cwd: repository, signal });
  // `npm run` passes on this project's settings, which a user's shell does not have
  const unset = Object.keys(process.env).flatMap((name) => (name.startsWith('npm_') ? ['-u', name] : []));
  await run('env', [...unset, 'npm', 'install', '-g', '--offline', '--prefix', prefix, join(prefix, tarball.trim())], { signal });
  return join(prefix, 'bin');
}

/** An empty home directory, with `barque` on the path. */
async function createUserTerminal({ directory, signal }: Stage, bin: string, hosts: readonly string[]): Promise<Terminal> {
  const cwd = await directory();
  const folders = { HOME: cwd, XDG_CONFIG_HOME: join(cwd, '.config'), XDG_CACHE_HOME: join(cwd, '.cache') };
  const env = { ...folders, PATH: `${bin}:${process.env['PATH'] ?? ''}`, LANG: 'C.UTF-8', LC_ALL: 'C.UTF-8', TERM: 'xterm' };
  return { cwd, env, answers: answersFor(hosts), signal, onText: (text) => appendFileSync(transcript, text) };
}
