import { warning } from '../../shared/preflight/check.ts';
import type { VaultAccess } from '../engine/use-cases/vault.ts';
import type { Arguments } from './arguments.ts';
import type { Console } from './console.ts';

const messages = {
  en: {
    passphrase: (name: string) => `passphrase for the vault of ${name}`,
    wrong: 'Wrong passphrase.',
    choose: (name: string) => `new passphrase for the vault of ${name} (empty: not encrypted)`,
    repeat: 'confirm the passphrase',
    differ: 'The passphrases do not match.',
  },
  zh: {
    passphrase: (name: string) => `${name} 凭据库的口令`,
    wrong: '口令不对。',
    choose: (name: string) => `为 ${name} 的凭据库设置口令（留空则不加密）`,
    repeat: '再输入一次',
    differ: '两次输入不一致。',
  },
};

/** Opens a vault with `--passphrase`, or by asking on the terminal. */
export function vaultAccess(args: Arguments, console: Console, signal: AbortSignal): VaultAccess {
  const msg = messages[console.language];
  const askPassphrase: VaultAccess['askPassphrase'] = ({ cluster, retry }) => {
    if (retry) console.note(msg.wrong);
    return console.secret(msg.passphrase(cluster), signal);
  };
  return {
    passphrase: args.passphrase === undefined ? undefined : { file: args.passphrase },
    askPassphrase: console.interactive ? askPassphrase : undefined,
    askNewPassphrase: args.yes ? undefined : (cluster) => promptNewPassphrase(msg.choose(cluster), console, signal),
    onWarning: (problem) => console.warnings([{ check: 'vault', ...warning(problem) }]),
  };
}

/** Asks twice for a new passphrase; undefined if there is no terminal or the answer is empty. */
export async function promptNewPassphrase(question: string, console: Console, signal: AbortSignal): Promise<string | undefined> {
  if (!console.interactive) return undefined;
  const msg = messages[console.language];
  for (;;) {
    const chosen = await console.secret(question, signal);
    if (chosen === '') return undefined;
    if ((await console.secret(msg.repeat, signal)) === chosen) return chosen;
    console.note(msg.differ);
  }
}
