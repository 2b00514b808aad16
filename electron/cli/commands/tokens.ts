import {
  type BootstrapToken,
  createJoinCommand,
  deleteToken,
  isTokenId,
  listTokens,
} from '../../engine/use-cases/credentials.ts';
import { missingArgumentError, invalidValueError } from '../arguments.ts';
import { padTo } from '../columns.ts';
import { exit } from '../exit.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';
import { jsonLine } from '../json-lines.ts';

const messages = {
  en: {
    none: 'no tokens',
    never: 'never expires',
    until: (when: string) => `until ${when}`,
    deleted: (id: string) => `token ${id} deleted: no more nodes can join with it`,
  },
  zh: {
    none: '没有令牌',
    never: '永不过期',
    until: (when: string) => `有效期至 ${when}`,
    deleted: (id: string) => `令牌 ${id} 已删除，不能再用于加入集群`,
  },
};

/**
 * `barque join-command [--ttl 24h]`: creates a token and prints the command with which a worker joins by hand. The token is
 * printed only to stdout and stored nowhere.
 */
export const joinCommandLine: Command = async ({ arguments: args, console, signal }) => {
  const minutes = parseTtlMinutes(args.ttl ?? '24h');
  const command = await createJoinCommand(await openSession(args, console, false, signal), minutes, signal);
  console.print(args.json ? jsonLine({ type: 'join-command', command, minutes }) : `${command}\n`);
  return exit.success;
};

/** `barque tokens list`: lists the bootstrap tokens without their secret parts. */
export const tokensList: Command = async ({ arguments: args, console, signal }) => {
  const msg = messages[console.language];
  const row = ({ id, expires, description }: BootstrapToken): string =>
    [id, padTo(expires === undefined ? msg.never : msg.until(expires), 34), description].join('  ').trimEnd();
  const tokens = await listTokens(await openSession(args, console, false, signal), signal);
  if (args.json) console.print(jsonLine({ type: 'tokens', tokens }));
  else console.print(`${tokens.length === 0 ? msg.none : tokens.map(row).join('\n')}\n`);
  return exit.success;
};

/** `barque tokens delete ID` */
export const tokensDelete: Command = async ({ arguments: args, console, signal }) => {
  const id = args.operand;
  if (id === undefined) throw missingArgumentError('ID');
  // never echo the value: it may be a whole token, whose second part is secret
  if (!isTokenId(id))
    throw invalidValueError('ID', {
      en: 'a token ID (its first six characters), as shown by `barque tokens list`',
      zh: '令牌的前六个字符，见 `barque tokens list`',
    });
  await deleteToken(await openSession(args, console, false, signal), id, signal);
  if (args.json) console.print(jsonLine({ type: 'token-deleted', id }));
  else console.print(`${messages[console.language].deleted(id)}\n`);
  return exit.success;
};

const units = { m: 1, h: 60, d: 1440 };

/** Parses a TTL such as 90m, 24h or 7d into minutes; 30 days at most. @throws {UsageError} */
export function parseTtlMinutes(ttl: string): number {
  const [, number, unit] = /^([1-9]\d{0,4})([mhd])$/.exec(ttl) ?? [];
  const minutes = Number(number) * (unit === 'm' || unit === 'h' || unit === 'd' ? units[unit] : NaN);
  if (!(minutes <= 30 * units.d))
    throw invalidValueError(`--ttl ${ttl}`, {
      en: 'a duration such as 90m, 24h or 7d, up to 30d',
      zh: '90m、24h 或 7d，最长 30d',
    });
  return minutes;
}
