import { isAbsolute, relative } from 'node:path';
import { localCommandLine } from '../../shared/model/text/shell-quoting.ts';
import { resolveFolders } from '../engine/use-cases/folders.ts';
import {
  findNearestWorkspaces,
  findWorkspacesByName,
  type NamedWorkspace,
  type SearchPlaces,
} from '../engine/use-cases/known-clusters.ts';
import { UsageError } from './arguments.ts';
import { formatTable } from './columns.ts';
import type { Inference } from './command-line/definition.ts';
import type { Invocation } from './commands/command.ts';
import type { Console } from './console.ts';

const messages = {
  en: {
    using: (name: string, dir: string) => `${name}: using the workspace ${dir}`,
    practice: (name: string) => `${name} (practice)`,
    unreadable: '(cannot be opened)',
    none: '-f SPEC or -w DIR is missing, and there is no workspace in this directory or in the UI’s list',
    several: 'there are several clusters; specify one of them:',
    unattended: (command: string) => `barque ${command} makes changes: with --yes or without a terminal, specify the cluster:`,
    confirm: (command: string, name: string) => `Run barque ${command} for the cluster ${name}?`,
    declined: 'Nothing was started.',
  },
  zh: {
    using: (name: string, dir: string) => `${name}：使用工作区 ${dir}`,
    practice: (name: string) => `${name}（演练）`,
    unreadable: '（无法打开）',
    none: '缺少 -f 配置 或 -w 目录，且当前目录和应用的列表中都没有工作区',
    several: '有多个集群，请指定其中之一：',
    unattended: (command: string) => `barque ${command} 会进行更改：使用 --yes 或没有终端时，必须指定集群：`,
    confirm: (command: string, name: string) => `对集群 ${name} 执行 barque ${command} 吗？`,
    declined: '没有开始任何操作。',
  },
};

export const searchPlaces = (): SearchPlaces => ({ config: resolveFolders(process.env).config, directory: process.cwd() });

/** Resolves the value of `-w`, which may be the name of a known cluster. @throws {UsageError} if several have that name */
export async function resolveWorkspaceName(name: string, console: Console): Promise<string> {
  const [dir, ...others] = await findWorkspacesByName(name, searchPlaces());
  if (dir === undefined) return name;
  const all = [dir, ...others].map((one) => `\n  ${one}`).join('');
  if (others.length > 0)
    throw new UsageError({
      en: `several clusters are named ${name}; specify one of these workspaces with -w:${all}`,
      zh: `有多个集群名为 ${name}，请用 -w 指定以下工作区之一：${all}`,
    });
  console.note(messages[console.language].using(name, dir));
  return dir;
}

/**
 * The workspace of a command without `-f` and `-w`; undefined if the user declines it. A change to an inferred cluster needs a
 * person who has read its name: in a script, a missing `-w` is more likely an empty variable or the wrong directory.
 * @throws {UsageError} unless there is exactly one workspace, and the command may use it
 */
export async function inferWorkspace(
  command: string,
  inference: Exclude<Inference, 'never'>,
  { arguments: args, console, signal }: Invocation,
): Promise<string | undefined> {
  const msg = messages[console.language];
  const places = searchPlaces();
  const found = await findNearestWorkspaces(places);
  const label = ({ name, practice }: NamedWorkspace) =>
    name === undefined ? msg.unreadable : practice ? msg.practice(name) : name;
  const refuse = (reason: string) => {
    const rows = found.map((one) => [`  ${localCommandLine(['-w', shortenPath(one.dir, places.directory)])}`, label(one)]);
    return new UsageError(`${reason}\n${formatTable(rows)}`.trimEnd());
  };
  const [only] = found;
  if (only === undefined) throw refuse(msg.none);
  if (found.length > 1) throw refuse(msg.several);
  const makesChanges = inference !== 'read-only' && !args['dry-run'];
  if (makesChanges && (args.yes || !console.interactive)) throw refuse(msg.unattended(command));
  console.note(msg.using(label(only), only.dir));
  if (!makesChanges || inference === 'confirms' || (await console.confirm(msg.confirm(command, label(only)), signal)))
    return only.dir;
  console.note(msg.declined);
  return undefined;
}

/** A path below the directory is relative, any other absolute. */
function shortenPath(path: string, directory: string): string {
  const below = relative(directory, path);
  return below === '' ? '.' : /^(\.\.|-)/.test(below) || isAbsolute(below) ? path : below;
}
