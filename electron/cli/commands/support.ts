import { formatSize } from '../../../shared/model/text/size.ts';
import { createSupportBundle, openSupportTarget } from '../../engine/use-cases/support.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { buildSessionOptions } from '../session.ts';
import { version } from '../version.ts';
import type { Command } from './command.ts';

const messages = {
  en: (path: string, size: string) => `${path} (${size}). Secrets were redacted. Review the support bundle before you share it.`,
  zh: (path: string, size: string) => `${path}（${size}）。其中的凭据已替换。发送前请先查看内容。`,
};

/** `barque support`: writes a support bundle, even if hosts are unreachable. */
export const support: Command = async ({ arguments: args, console, signal }) => {
  const target = await openSupportTarget(buildSessionOptions(args, console, false, signal), signal);
  const request = { to: args.to, hideAddresses: args['hide-addresses'], version };
  const { path, size, unreachable } = await createSupportBundle(target, request, signal);
  console.problems(unreachable);
  if (args.json) console.print(jsonLine({ type: 'support', path, size }));
  else console.print(`${messages[console.language](path, formatSize(size))}\n`);
  return exit.success;
};
