import { once } from 'node:events';
import { z } from 'zod';
import type { Language } from '../../../shared/model/language.ts';
import { programFolder } from '../../runtime/program-files.ts';
import { launchWeb } from '../../web/launch.ts';
import { invalidValueError } from '../arguments.ts';
import type { RawArguments } from '../command-line/definition.ts';
import type { Console } from '../console.ts';
import { exit, type Exit } from '../exit.ts';
import { version } from '../version.ts';

const options = z.object({ port: z.string().default('0'), 'no-browser': z.boolean().default(false) });

const messages: Readonly<Record<Language, (address: string) => string>> = {
  en: (address) => `Barque is running at ${address}
Keep this URL private: anyone who has it can act as you. Ctrl+C stops Barque and interrupts its runs.
`,
  zh: (address) => `Barque 的地址： ${address}
此地址仅供您本人使用：任何人拿到它都能以您的身份操作。按 Ctrl+C 结束 Barque，正在进行的运行会中断。
`,
};

/** `barque web`: serves the UI to a browser on this machine until interrupted. */
export async function web({ values }: RawArguments, console: Console, signal: AbortSignal): Promise<Exit> {
  const args = options.parse(values);
  const port = parsePort(args.port);
  // `face` is the folder of the built UI
  const uiFiles = programFolder('face', import.meta.url);
  const launched = await launchWeb({ uiFiles, port, version }).catch((error: unknown) => {
    throw isPortUnavailable(error)
      ? invalidValueError(args.port, { en: 'a free port that this user is allowed to bind', zh: '未被占用且有权使用的端口' })
      : error;
  });
  console.print(messages[console.language](launched.address));
  if (!args['no-browser']) await launched.openBrowser();
  if (!signal.aborted) await once(signal, 'abort');
  await launched.close();
  return exit.success;
}

const isPortUnavailable = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && (error.code === 'EADDRINUSE' || error.code === 'EACCES');

function parsePort(text: string): number {
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65_535)
    throw invalidValueError(text, {
      en: 'a port from 0 to 65535 (0 means any free one)',
      zh: '0 到 65535 的端口（0 表示任意空闲端口）',
    });
  return Number(text);
}
