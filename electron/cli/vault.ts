import { warning } from '../../shared/preflight/check.ts';
import type { VaultAccess } from '../engine/use-cases/vault.ts';
import type { Arguments } from './arguments.ts';
import type { Console } from './console.ts';

const words = {
  en: {
    passphrase: (name: string) => `passphrase for the vault of ${name}`,
    wrong: 'Wrong passphrase.',
    choose: (name: string) => `new passphrase for the vault of ${name} (empty: not encrypted)`,
    again: 'repeat it',
    differ: 'The passphrases differ.',
  },
  zh: {
    passphrase: (name: string) => `${name} 凭据库的口令`,
    wrong: '口令不对。',
    choose: (name: string) => `为 ${name} 的凭据库设置口令（留空则不加密）`,
    again: '再输入一次',
    differ: '两次输入不一致。',
  },
};

/** Opens a vault with `--passphrase`, or by asking on the terminal. */
export function vaultAccess(given: Arguments, console: Console, signal: AbortSignal): VaultAccess {
  const say = words[console.language];
  const askPassphrase: VaultAccess['askPassphrase'] = ({ cluster, retry }) => {
    if (retry) console.note(say.wrong);
    return console.secret(say.passphrase(cluster), signal);
  };
  return {
    passphrase: given.passphrase === undefined ? undefined : { file: given.passphrase },
    askPassphrase: console.interactive ? askPassphrase : undefined,
    askNewPassphrase: given.yes ? undefined : (cluster) => askNew(say.choose(cluster), console, signal),
    onWarning: (problem) => console.warnings([{ check: 'vault', ...warning(problem) }]),
  };
}

/** Asks twice for a new passphrase; undefined if there is no terminal or the answer is empty. */
export async function askNew(question: string, console: Console, signal: AbortSignal): Promise<string | undefined> {
  if (!console.interactive) return undefined;
  const say = words[console.language];
  for (;;) {
    const chosen = await console.secret(question, signal);
    if (chosen === '') return undefined;
    if ((await console.secret(say.again, signal)) === chosen) return chosen;
    console.note(say.differ);
  }
}
