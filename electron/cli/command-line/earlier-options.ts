import { type CommandDefinition, type Given, optionsOf } from './definition.ts';
import type { OptionName } from './options.ts';

/** In the first release these commands shared their options, and each ignored those that it did not need. Scripts still give them. */
const shared: readonly { readonly commands: readonly string[]; readonly options: readonly OptionName[] }[] = [
  {
    commands: [
      ...['spec example', 'spec check', 'plan', 'apply', 'resume', 'verify', 'status', 'probe', 'doctor', 'export'],
      ...['certs list', 'certs renew', 'kubeconfig', 'join-command', 'tokens list', 'tokens delete'],
      ...['status', 'protect', 'passphrase', 'hand-over', 'forget'].map((verb) => `vault ${verb}`),
      ...['list', 'import', 'export', 'remove'].map((verb) => `known-hosts ${verb}`),
    ],
    options: [
      ...(['file', 'bundle', 'workspace', 'secrets', 'local', 'preset', 'to', 'passphrase', 'new-passphrase'] as const),
      ...(['confirm', 'inventory', 'within', 'only', 'node', 'skip', 'user', 'group', 'days', 'ttl', 'keys'] as const),
      ...(['allow-unsigned', 'markdown', 'shell', 'yes', 'json'] as const),
    ],
  },
  {
    commands: ['build', 'inspect', 'verify', 'pack', 'split', 'keygen', 'sign', 'trust'].map((verb) => `bundle ${verb}`),
    options: [
      ...(['out', 'key', 'size', 'split', 'for', 'kubernetes', 'network', 'arch', 'programs', 'registry', 'image'] as const),
      ...(['chart', 'file', 'mirror', 'os', 'package', 'repository', 'repository-keys', 'iso-sha256'] as const),
      ...(['credentials', 'cache', 'parallel', 'json'] as const),
    ],
  },
];

/** Options that were refused then too. */
const refused: Readonly<Record<string, OptionName>> = { apply: 'skip', verify: 'skip' };

/** Options that were another name of one that the command has. */
const aliases: Readonly<Record<string, readonly [alias: OptionName, of: OptionName]>> = {
  'bundle pack': ['size', 'split'],
  'bundle split': ['split', 'size'],
};

/** The options that a command accepts only because it once did. Help and completion leave them out. */
export function earlierOptions(definition: CommandDefinition): readonly OptionName[] {
  const { options = [] } = shared.find(({ commands }) => commands.includes(definition.words)) ?? {};
  const own = new Set(optionsOf(definition).map(({ name }) => name));
  return options.filter((name) => !own.has(name) && name !== refused[definition.words]);
}

/** Resolves an alias, and takes out the other earlier options, so that the command cannot act on them. */
export function withoutEarlier(definition: CommandDefinition, all: Given['values']): Pick<Given, 'values' | 'ignored'> {
  const [alias, of] = aliases[definition.words] ?? [];
  const ignored: readonly string[] = earlierOptions(definition).filter((name) => name !== alias && name in all);
  const values = Object.fromEntries(Object.entries(all).filter(([name]) => !ignored.includes(name)));
  return { values: alias && of && alias in values ? { [of]: values[alias], ...values } : values, ignored };
}
