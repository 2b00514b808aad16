import { type CommandDefinition, type RawArguments, listCommandOptions } from './definition.ts';
import type { OptionName } from './options.ts';

/** In the first release these commands shared their options and ignored the unused ones. Scripts still pass them. */
const sharedOptions: readonly { readonly commands: readonly string[]; readonly options: readonly OptionName[] }[] = [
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

/** Options that the first release already rejected, by command. */
const rejected: Readonly<Record<string, OptionName>> = { apply: 'skip', verify: 'skip' };

/** Legacy aliases of current options, by command. */
const aliases: Readonly<Record<string, readonly [alias: OptionName, target: OptionName]>> = {
  'bundle pack': ['size', 'split'],
  'bundle split': ['split', 'size'],
};

/** The options that a command accepts only for backward compatibility. Help and completion omit them. */
export function legacyOptions(definition: CommandDefinition): readonly OptionName[] {
  const { options = [] } = sharedOptions.find(({ commands }) => commands.includes(definition.commandName)) ?? {};
  const current = new Set(listCommandOptions(definition).map(({ name }) => name));
  return options.filter((name) => !current.has(name) && name !== rejected[definition.commandName]);
}

/** Resolves an alias and drops the other legacy options, so that the command cannot act on them. */
export function dropLegacyOptions(
  definition: CommandDefinition,
  all: RawArguments['values'],
): Pick<RawArguments, 'values' | 'ignored'> {
  const [alias, target] = aliases[definition.commandName] ?? [];
  const ignored: readonly string[] = legacyOptions(definition).filter((name) => name !== alias && name in all);
  const values = Object.fromEntries(Object.entries(all).filter(([name]) => !ignored.includes(name)));
  return { values: alias && target && alias in values ? { [target]: values[alias], ...values } : values, ignored };
}
