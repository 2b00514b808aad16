import { exportArchive } from '../../engine/use-cases/export.ts';
import { exit } from '../exit.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';
import { jsonLine } from '../json-lines.ts';

const words = {
  en: {
    written: (path: string, size: number) => `${path} (${size} bytes)`,
    keys: 'It contains private keys: anybody who has them can become administrator of the cluster.',
    open: 'It is not encrypted. To encrypt it, use --new-passphrase FILE.',
    noKeys: 'It contains no private keys (--keys adds them).',
  },
  zh: {
    written: (path: string, size: number) => `${path}（${size} 字节）`,
    keys: '其中包含私钥：持有者可以成为集群管理员。',
    open: '未加密：使用 --new-passphrase 文件 可加密。',
    noKeys: '其中不含私钥（--keys 可加入）。',
  },
};

/** `barque export`: writes everything that the operator takes away into one zip. Contacts no host. */
export const exportCommand: Command = async ({ arguments: given, console, signal }) => {
  const { to, keys, owner, customer, project, 'new-passphrase': file } = given;
  const passphrase = file === undefined ? undefined : { file };
  const session = await openSession(given, console, false, signal);
  const { path, size } = await exportArchive(session, { to, keys, owner, customer, project, passphrase }, signal);
  if (given.json) {
    console.print(jsonLine({ type: 'export', path, size, keys: given.keys, encrypted: passphrase !== undefined }));
    return exit.success;
  }
  const say = words[console.language];
  const notes = given.keys ? [say.keys, ...(passphrase === undefined ? [say.open] : [])] : [say.noKeys];
  console.print([say.written(path, size), ...notes, ''].join('\n'));
  return exit.success;
};
