import type { ImportedBastion } from './found.ts';
import { optionalLogin } from './found.ts';

// Extracts the bastion (jump host) from the SSH settings of an imported file.

/** Parses `user@host:port` as in ssh's -J and ProxyJump. Of several hops, only the last is returned. */
export function parseProxyJump(text: string): ImportedBastion | undefined {
  const last = text.split(',').at(-1)?.trim() ?? '';
  const [, user, address, port] = /^(?:ssh:\/\/)?(?:(?:%r|([^@\s]+))@)?([^\s:@%]+)(?::(\d+))?$/.exec(last) ?? [];
  return address === undefined || address.toLowerCase() === 'none' ? undefined : { address, port, ...optionalLogin({ user }) };
}

/** Parses the jump host from a ProxyCommand that uses `ssh -W`. */
export function parseProxyCommand(text: string): ImportedBastion | undefined {
  // the options before ssh are those of `sshpass -p secret`
  const command = /(?:^|[\s/])(ssh\s.*)$/s.exec(text)?.[1] ?? '';
  const password = /\bsshpass\s+-p\s*(["']?)(.+?)\1\s/.exec(text)?.[2];
  if (!/\s-W|\bnc\b|netcat/.test(command)) return undefined;
  const option = (letter: string): string | undefined => new RegExp(`\\s-${letter}\\s*["']?([^\\s"']+)`).exec(command)?.[1];
  // the words that remain without the options and their values
  const [, ...words] = command
    .replace(/\s-[bcDEeFIiJLlmOopQRSWw]\s*("[^"]*"|'[^']*'|\S+)/g, '')
    .replace(/\s-\w+/g, '')
    .trim()
    .split(/\s+/);
  const hop = parseProxyJump((words[0] ?? '').replace(/["']/g, ''));
  const user = option('l') ?? hop?.login?.user;
  return hop && { ...hop, port: option('p') ?? hop.port, ...optionalLogin({ user, password, keyFile: option('i') }) };
}

/** Parses the jump host from ssh arguments, such as Ansible's `ansible_ssh_common_args`. */
export function parseSshArguments(args: string): ImportedBastion | undefined {
  const [, , quoted, bare] = /ProxyCommand[= ]\s*(?:\\?(["'])(.+?)\\?\1(?:\s|$)|(\S.*)$)/s.exec(args) ?? [];
  const command = quoted ?? bare;
  if (command !== undefined) return parseProxyCommand(command);
  const [, jump] = /(?:^|\s|["'])(?:-J\s*|(?:-o\s*["']?)?ProxyJump[= ])["']?([^\s"']+)/.exec(args) ?? [];
  return jump === undefined ? undefined : parseProxyJump(jump);
}
