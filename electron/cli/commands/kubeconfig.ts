import { createKubeconfig } from '../../engine/use-cases/credentials.ts';
import { missingArgumentError, invalidValueError } from '../arguments.ts';
import { exit } from '../exit.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';
import { jsonLine } from '../json-lines.ts';

const defaultDays = 90;

const messages = {
  en: (path: string, until: string) =>
    `${path}: valid until ${until}. This kubeconfig contains a private key and cannot be revoked before it expires.`,
  zh: (path: string, until: string) => `${path}：有效期至 ${until}。其中包含私钥，到期之前无法吊销。`,
};

/** `barque kubeconfig --user NAME [--group GROUP]... [--days N]`: creates a kubeconfig for a user. Contacts no host. */
export const kubeconfig: Command = async ({ arguments: args, console, signal }) => {
  const { user, group: groups } = args;
  if (user === undefined) throw missingArgumentError('--user NAME', '--user 名称');
  const days = Number(args.days ?? defaultDays);
  if (Number.isNaN(days)) throw invalidValueError(`--days ${args.days ?? ''}`, { en: 'a number of days', zh: '天数' });
  const open = () => openSession(args, console, false, signal);
  const { path, notAfter } = await createKubeconfig(open, { user, groups, days }, console.warnings);
  const until = notAfter.toISOString();
  if (args.json) console.print(jsonLine({ type: 'kubeconfig', path, user, groups, notAfter: until }));
  else console.print(`${messages[console.language](path, until)}\n`);
  return exit.success;
};
