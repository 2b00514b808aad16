import { quotedForLocalShell } from '../../../shared/model/text/shell-quoting.ts';
import { exportHostKeys, hostKeyLines, importHostKeys, listHostKeys, removeHostKey } from '../../engine/use-cases/host-keys.ts';
import { missingArgumentError, invalidValueError } from '../arguments.ts';
import { padTo } from '../columns.ts';
import { exit } from '../exit.ts';
import { loadAnyWorkspaceFromArgs } from '../session.ts';
import type { Command } from './command.ts';
import { jsonLine } from '../json-lines.ts';

const messages = {
  en: {
    hashed: '(hashed)',
    imported: (added: number, known: number, skipped: number) =>
      `${added} host keys added, ${known} already known, ${skipped} other lines ignored`,
    conflict: (host: string) =>
      `${host}: not imported, because a different host key is already trusted. If the new key is correct, first run: barque known-hosts remove ${quotedForLocalShell(host)}`,
    exported: (added: number, to: string) => `${to}: ${added} host keys added`,
    removed: (host: string) => `${host}: host key removed; the next connection prompts you to trust the host again`,
    unknown: (host: string) => `${host}: no trusted key`,
  },
  zh: {
    hashed: '（已散列）',
    imported: (added: number, known: number, skipped: number) =>
      `新增 ${added} 个主机密钥，${known} 个已存在，略过 ${skipped} 行其他内容`,
    conflict: (host: string) =>
      `${host}：已记录另一个密钥，未替换。若新密钥无误：barque known-hosts remove ${quotedForLocalShell(host)}`,
    exported: (added: number, to: string) => `${to}：新增 ${added} 个主机密钥`,
    removed: (host: string) => `${host}：已删除，下次连接视为首次连接`,
    unknown: (host: string) => `${host}：没有已记录的密钥`,
  },
};

/** `barque known-hosts list`: the trusted host keys. Hashed names are shown if they belong to hosts of the spec. */
export const knownHostsList: Command = async ({ arguments: args, console }) => {
  const keys = await listHostKeys(await loadAnyWorkspaceFromArgs(args));
  if (args.json) console.print(jsonLine({ type: 'known-hosts', keys }));
  else
    for (const { host = messages[console.language].hashed, type, fingerprint } of keys)
      console.print(`${padTo(host, 24)} ${padTo(type, 20)} ${fingerprint}\n`);
  return exit.success;
};

/** `barque known-hosts import FILE`: exit code 1 if a host has another known key. */
export const knownHostsImport: Command = async ({ arguments: args, console }) => {
  const from = args.operand;
  if (from === undefined) throw missingArgumentError('FILE', '文件');
  const msg = messages[console.language];
  // may create the workspace, so that keys can be pinned before the first connection
  const workspace = await loadAnyWorkspaceFromArgs(args, true);
  const { added, known, skipped, conflicts } = await importHostKeys(workspace, from);
  if (args.json) console.print(jsonLine({ type: 'imported', added, known, skipped, conflicts }));
  else console.print([msg.imported(added, known, skipped), ...conflicts.map(msg.conflict), ''].join('\n'));
  return conflicts.length === 0 ? exit.success : exit.failed;
};

/** `barque known-hosts export [--to FILE]`: prints the host keys, or adds them to a file. */
export const knownHostsExport: Command = async ({ arguments: args, console }) => {
  const workspace = await loadAnyWorkspaceFromArgs(args);
  if (args.to === undefined) console.print((await hostKeyLines(workspace)).map((line) => `${line}\n`).join(''));
  else console.print(`${messages[console.language].exported(await exportHostKeys(workspace, args.to), args.to)}\n`);
  return exit.success;
};

/** `barque known-hosts remove ADDRESS[:PORT]`. */
export const knownHostsRemove: Command = async ({ arguments: args, console }) => {
  const host = args.operand;
  if (host === undefined) throw missingArgumentError('ADDRESS[:PORT]', '地址[:端口]');
  const [, address, port = '22'] = /^\[?([^\s:[\]]+)\]?(?::(\d{1,5}))?$/.exec(host) ?? [];
  if (address === undefined) throw invalidValueError(host, { en: 'ADDRESS[:PORT]', zh: '地址[:端口]' });
  const removed = await removeHostKey(await loadAnyWorkspaceFromArgs(args), { address, port });
  const msg = messages[console.language];
  console.print(`${removed ? msg.removed(host) : msg.unknown(host)}\n`);
  return removed ? exit.success : exit.failed;
};
