import type { Language, LocalizedText } from '../../../shared/model/language.ts';
import { type CommandDefinition, groups, listCommandOptions } from './definition.ts';
import { type OptionDefinition, options } from './options.ts';
import { programMessages } from './program-messages.ts';

export const shells = ['bash', 'zsh', 'powershell'] as const;
export type Shell = (typeof shells)[number];

/** A completion candidate, with its description. */
interface Choice {
  readonly word: string;
  readonly about: LocalizedText;
}

/** The completions that are valid after a command prefix. */
interface CompletionContext {
  /** `certs renew`; empty right after `barque`. */
  readonly commandName: string;
  readonly choices: readonly Choice[];
  /** The kind of path that the operand is; undefined if it cannot be completed. */
  readonly operand: 'file' | 'directory' | undefined;
}

const listFlags = (name: string, { short }: OptionDefinition): string[] => [
  ...(short === undefined ? [] : [`-${short}`]),
  `--${name}`,
];
const listChoices = (name: string, option: OptionDefinition): Choice[] =>
  listFlags(name, option).map((word) => ({ word, about: option.about }));

const help = listChoices('help', options.help);
const helpCommand: Choice = { word: 'help', about: { en: programMessages.en.helpCommand, zh: programMessages.zh.helpCommand } };

function buildContexts(definitions: readonly CommandDefinition[]): CompletionContext[] {
  const topLevel = definitions
    .filter(({ commandName }) => !commandName.includes(' '))
    .map(({ commandName, about }) => ({ word: commandName, about }));
  const globalOptions = [...help, ...listChoices('version', options.version), ...listChoices('lang', options.lang)];
  const subcommandsOf = (word: string): Choice[] =>
    definitions
      .filter(({ commandName }) => commandName.startsWith(`${word} `))
      .map(({ commandName, about }) => ({ word: commandName.slice(word.length + 1), about }));
  return [
    { commandName: '', choices: [...topLevel, ...groups, helpCommand, ...globalOptions], operand: undefined },
    ...groups.map(({ word }): CompletionContext => ({
      commandName: word,
      choices: [...subcommandsOf(word), ...help],
      operand: undefined,
    })),
    ...definitions.map((definition): CompletionContext => {
      const { commandName, about, operand } = definition;
      const completes = operand?.completes;
      const fixed = typeof completes === 'object' ? completes.map((word) => ({ word, about })) : subcommandsOf(commandName);
      return {
        commandName,
        choices: [...fixed, ...listCommandOptions(definition).flatMap((one) => listChoices(one.name, one)), ...help],
        operand: typeof completes === 'object' ? undefined : completes,
      };
    }),
  ];
}

/** The options that take a value, and how it is completed. An option has the same kind of value in every command. */
const valueOptions = Object.entries<OptionDefinition>(options).flatMap(([name, option]) =>
  option.value === undefined ? [] : [{ flags: listFlags(name, option), completes: option.completes }],
);
const valueFlags = valueOptions.flatMap(({ flags }) => flags);

/** Generates the shell completion script for the commands, options, fixed values and file names of `barque`. */
export const completionScript = (shell: Shell, definitions: readonly CommandDefinition[], language: Language): string =>
  ({ bash, zsh, powershell })[shell](buildContexts(definitions), language);

/** Generates a `case` branch that completes the value of each option that takes one. */
const valueCases = (
  completers: Readonly<Record<'file' | 'directory' | 'nothing', string>>,
  fixed: (words: string) => string,
): string =>
  valueOptions
    .map(({ flags, completes = 'nothing' as const }) => {
      const completed = typeof completes === 'object' ? fixed(completes.join(' ')) : completers[completes];
      return `    ${flags.join('|')}) ${completed}; return ;;`;
    })
    .join('\n');

const commandPattern = (contexts: readonly CompletionContext[]): string =>
  contexts.flatMap(({ commandName }) => (commandName === '' ? [] : [`'${commandName}'`])).join('|');

function bash(contexts: readonly CompletionContext[]): string {
  const cases = contexts.map(
    ({ commandName, choices, operand = '' }) =>
      `    '${commandName}') choices='${choices.map(({ word }) => word).join(' ')}'; operand='${operand}' ;;`,
  );
  const complete = (compgenArgs: string) => `COMPREPLY=($(compgen ${compgenArgs} -- "$cur"))`;
  const names = (compgenArgs: string) => `compopt -o filenames 2>/dev/null; ${complete(compgenArgs)}`;
  return `# bash completion for barque: source this file, or save it as /etc/bash_completion.d/barque
_barque() {
  local IFS=$' \\t\\n' cur="\${COMP_WORDS[COMP_CWORD]}" command='' choices='' operand='' i
  for ((i = 1; i < COMP_CWORD; i++)); do
    case "\${COMP_WORDS[i]}" in
      ${valueFlags.join('|')}) i=$((i + 1)) ;;
      -*) ;;
      *) case "\${command:+$command }\${COMP_WORDS[i]}" in
        ${commandPattern(contexts)}) command="\${command:+$command }\${COMP_WORDS[i]}" ;;
      esac ;;
    esac
  done
  case "$command" in
${cases.join('\n')}
  esac
  local IFS=$'\\n'
  case "\${COMP_WORDS[COMP_CWORD-1]}" in
${valueCases({ file: names('-f'), directory: names('-d'), nothing: 'COMPREPLY=()' }, (words) => complete(`-W $'${words.replaceAll(' ', '\\n')}'`))}
  esac
  if [[ $cur != -* && $operand == file ]]; then ${names('-f')}; return; fi
  if [[ $cur != -* && $operand == directory ]]; then ${names('-d')}; return; fi
  ${complete('-W "${choices// /$IFS}"')}
}
complete -F _barque barque
`;
}

function zsh(contexts: readonly CompletionContext[], language: Language): string {
  const quoted = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;
  const cases = contexts.map(({ commandName, choices, operand }) => {
    const all = choices.map(({ word, about }) => `      ${quoted(`${word}:${about[language].replaceAll(':', '\\:')}`)}`);
    const files = operand === undefined ? '' : `; operand=${operand}`;
    return `    '${commandName}') choices=(\n${all.join('\n')}\n    )${files} ;;`;
  });
  return `#compdef barque
# zsh completion for barque: save it as _barque in a directory of $fpath, or source it after compinit
_barque() {
  local command='' candidate operand='' i
  local -a choices
  case "$words[CURRENT-1]" in
${valueCases({ file: '_files', directory: '_files -/', nothing: ':' }, (words) => `compadd -- ${words}`)}
  esac
  for ((i = 2; i < CURRENT; i++)); do
    case "$words[i]" in
      ${valueFlags.join('|')}) ((i++)) ;;
      -*) ;;
      *)
        candidate="\${command:+$command }$words[i]"
        case "$candidate" in
          ${commandPattern(contexts)}) command="$candidate" ;;
        esac ;;
    esac
  done
  case "$command" in
${cases.join('\n')}
  esac
  if [[ "$words[CURRENT]" != -* ]]; then
    case "$operand" in
      file) _files; return ;;
      directory) _files -/; return ;;
    esac
  fi
  _describe barque choices
}
if [[ "$funcstack[1]" == _barque ]]; then _barque "$@"; else compdef _barque barque; fi
`;
}

function powershell(contexts: readonly CompletionContext[], language: Language): string {
  const quoted = (text: string) => `'${text.replaceAll("'", "''")}'`;
  const table = contexts.map(({ commandName, choices }) => {
    const all = choices.map(({ word, about }) => `      ${quoted(word)} = ${quoted(about[language])}`);
    return `    ${quoted(commandName)} = [ordered]@{\n${all.join('\n')}\n    }`;
  });
  const fixed = valueOptions.flatMap(({ flags, completes }) =>
    typeof completes === 'object' ? flags.map((flag) => `    ${quoted(flag)} = ${completes.map(quoted).join(', ')}`) : [],
  );
  return `# PowerShell completion for barque: add it to $PROFILE. PowerShell itself completes file names where this offers nothing.
Register-ArgumentCompleter -Native -CommandName barque -ScriptBlock {
  param($wordToComplete, $commandAst, $cursorPosition)
  $choices = @{
${table.join('\n')}
  }
  $values = @{
${fixed.join('\n')}
  }
  $valueFlags = ${valueFlags.map(quoted).join(', ')}
  $words = @($commandAst.CommandElements | Select-Object -Skip 1 | ForEach-Object { $_.ToString() })
  if ($wordToComplete -ne '') { $words = @($words | Select-Object -SkipLast 1) }
  $command = ''
  for ($i = 0; $i -lt $words.Count; $i++) {
    if ($valueFlags -ccontains $words[$i]) { $i++; continue }
    $candidate = "$command $($words[$i])".Trim()
    if ($choices.ContainsKey($candidate)) { $command = $candidate }
  }
  $previous = if ($words.Count -gt 0) { $words[-1] } else { '' }
  if ($values.ContainsKey($previous)) {
    $values[$previous] | Where-Object { $_ -like "$wordToComplete*" } | ForEach-Object {
      [System.Management.Automation.CompletionResult]::new($_, $_, 'ParameterValue', $_)
    }
  } elseif ($valueFlags -cnotcontains $previous) {
    $choices[$command].GetEnumerator() | Where-Object { $_.Key -like "$wordToComplete*" } | ForEach-Object {
      [System.Management.Automation.CompletionResult]::new($_.Key, $_.Key, 'ParameterValue', $_.Value)
    }
  }
}
`;
}
