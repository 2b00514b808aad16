import { sizeText } from '../../../shared/model/text/size.ts';
import { createSupportBundle, openSupportTarget } from '../../engine/use-cases/support.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { sessionOptions } from '../session.ts';
import { version } from '../version.ts';
import type { Command } from './command.ts';

const words = {
  en: (path: string, size: string) => `${path} (${size}). Secrets were replaced. Read it before you give it away.`,
  zh: (path: string, size: string) => `${path}（${size}）。其中的凭据已替换。发送前请先查看内容。`,
};

/** `barque support`: writes a support bundle, also if hosts do not answer. */
export const support: Command = async ({ arguments: given, console, signal }) => {
  const target = await openSupportTarget(sessionOptions(given, console, false, signal), signal);
  const request = { to: given.to, hideAddresses: given['hide-addresses'], version };
  const { path, size, unreachable } = await createSupportBundle(target, request, signal);
  console.problems(unreachable);
  if (given.json) console.print(jsonLine({ type: 'support', path, size }));
  else console.print(`${words[console.language](path, sizeText(size))}\n`);
  return exit.success;
};
