import { Argument, Command, CommanderError, Help, Option } from 'commander';
import type { Language, Words } from '../../../shared/model/language.ts';
import { widthOf } from '../columns.ts';
import { UsageError } from '../arguments.ts';
import { type CommandDefinition, type Given, groups, type NamedOption, optionsOf } from './definition.ts';
import { definitions } from './definitions.ts';
import { earlierOptions, withoutEarlier } from './earlier-options.ts';
import { type OptionDefinition, type OptionName, options } from './options.ts';
import { programWords, saidOf } from './program-words.ts';
import { hints, tasks } from './tasks.ts';

/** The result of reading a command line: a text to print, or a command with its arguments. */
export type Asked = { readonly prints: string } | { readonly definition: CommandDefinition; readonly given: Given };

/** A wrong call, with the usage line that helps. */
export class WrongCall extends UsageError {
  readonly usage: string;

  constructor(said: string, usage: string) {
    super(said);
    this.usage = usage;
  }
}

/** Reads a command line. Options may also come before the command. @throws {WrongCall} */
export function readCommandLine(argv: readonly string[], language: Language): Asked {
  let printed = '';
  let found: Asked | undefined;
  const root = program(language, (asked) => (found = asked));
  const everyCommand = [root, ...root.commands, ...root.commands.flatMap((one) => one.commands)];
  for (const command of everyCommand)
    command.exitOverride().configureOutput({ writeOut: (text) => (printed += text), writeErr: () => undefined });
  const words = withHelpOfKnown(wordsFirst(argv));
  try {
    root.parse(words, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.code === 'commander.helpDisplayed' || error.code === 'commander.version') return { prints: printed };
    if (error.code === 'commander.help' && words[0]?.startsWith('-') !== false) {
      root.outputHelp();
      return { prints: printed };
    }
    if (error.code === 'commander.help')
      throw new WrongCall(programWords[language].which(words[0] ?? ''), usageOf(words, language));
    const [tried = ''] = [words.slice(0, 2).join(' '), words[0] ?? ''].filter((one) => hints.has(one));
    const hint = hints.get(tried);
    if (hint) throw new WrongCall(programWords[language].instead(tried, hint[language]), usageOf(words, language));
    const noCommand = error.code === 'commander.unknownOption' && words.some((word) => isOption(word)) && !isCommand(words[0]);
    throw new WrongCall(noCommand ? programWords[language].which('') : saidOf(error, language), usageOf(words, language));
  }
  if (!found) throw new WrongCall(programWords[language].which(words[0] ?? ''), usageOf(words, language));
  refuseWrong(found, language);
  return found;
}

/** Whether some command has this option. */
const isOption = (word: string): boolean =>
  Object.entries<OptionDefinition>(options).some(([name, { short }]) => word === `--${name}` || word === `-${short ?? name}`);

const isCommand = (word: string | undefined): boolean => definitions.some(({ words }) => words.split(' ')[0] === word);

/**
 * Turns `help COMMAND` into `COMMAND --help`. For an unknown command the help option is removed, so that commander reports the
 * command and suggests another. `bundle` without a command prints its help, as in the first release.
 */
function withHelpOfKnown(given: readonly string[]): readonly string[] {
  const words = given[0] === 'help' ? [...given.slice(1), '--help'] : given;
  const [first = '-', second = '-'] = words;
  if (first === 'bundle' && second.startsWith('-')) return [first, '--help'];
  return first.startsWith('-') || isCommand(first) ? words : words.filter((word) => word !== '--help' && word !== '-h');
}

/** Refuses missing, unexpected and invalid arguments. Unknown options were refused before. @throws {WrongCall} */
function refuseWrong(asked: Asked, language: Language): void {
  if ('prints' in asked) return;
  const { definition, given } = asked;
  const say = programWords[language];
  const [extra] = given.operands.slice(definition.operand ? 1 : 0);
  const isMissing = (name: OptionName) => given.values[name] === undefined;
  const flags = (names: readonly OptionName[]) => names.map((name) => flagOf(definition, name, language)).join(say.or);
  const reasons = [
    ...optionsOf(definition).flatMap((option) => wrongValue(option, given.values[option.name], language)),
    ...(extra === undefined ? [] : [say.tooMany(extra, flagFor(extra, definition))]),
    ...(definition.oneOf?.every(isMissing) && !definition.asksInstead ? [say.missing(flags(definition.oneOf))] : []),
    ...(definition.required ?? []).filter(isMissing).map((name) => say.missing(flags([name]))),
  ];
  if (reasons[0] !== undefined) throw new WrongCall(reasons[0], usageOf(definition.words.split(' '), language));
}

/** The option that a file name was probably meant for: `-f` for a spec, `-b` or `-w` for a name that ends in .barque. */
function flagFor(word: string, definition: CommandDefinition): string | undefined {
  if (definition.operand) return undefined;
  const takes = (name: OptionName) => optionsOf(definition).some((option) => option.name === name);
  if (/\.ya?ml$/.test(word) && takes('file')) return `-f ${word}`;
  if (!/\.barque(\.\d+)?$/.test(word)) return undefined;
  if (definition.required?.includes('bundle')) return `-b ${word}`;
  return takes('workspace') ? `-w ${word}` : undefined;
}

/** What is wrong with the value of an option. If the value is missing, commander takes the next option as the value. */
function wrongValue(option: NamedOption, value: unknown, language: Language): string[] {
  if (typeof value !== 'string') return [];
  const say = programWords[language];
  if (isOption(value)) return [say.valueMissing(flagText(option, language))];
  const { strict, completes } = option;
  if (!strict || typeof completes !== 'object' || completes.includes(value)) return [];
  return [say.wrongValue(`--${option.name} ${value}`, completes.join(' | '))];
}

/** `-b BUNDLE` */
const flagText = ({ name, short, value = '' }: NamedOption, language: Language): string =>
  `${short === undefined ? `--${name}` : `-${short}`} ${inWords(value, language)}`;

const flagOf = (definition: CommandDefinition, name: OptionName, language: Language): string =>
  flagText(optionsOf(definition).find((option) => option.name === name) ?? { ...options[name], name }, language);

/** The usage line of the command, of its group, or of the whole program, with a hint at the help. */
export function usageOf(words: readonly string[], language: Language): string {
  const definition = definitionOf(words);
  const { usage, more } = programWords[language];
  if (definition) return `${usage}: barque ${definition.words} ${synopsis(definition, language)}\n${more(definition.words)}\n`;
  const group = groups.find(({ word }) => word === words[0]);
  if (!group) return `${usage}: barque ${programWords[language].command} ...\n${more('')}\n`;
  return `${usage}: barque ${group.word} ${verbsOf(group.word).join('|')} ...\n${more(group.word)}\n`;
}

/** The second words of a group's commands. */
const verbsOf = (word: string): string[] =>
  definitions.flatMap((one) => (one.words.startsWith(`${word} `) ? [one.words.slice(word.length + 1)] : []));

const definitionOf = (words: readonly string[]): CommandDefinition | undefined =>
  definitions.find((one) => [1, 2].some((length) => one.words === words.slice(0, length).join(' ')));

const inWords = (words: Words | string, language: Language): string => (typeof words === 'string' ? words : words[language]);

/** What follows the name of a command: `(-f SPEC | -w DIR) -b BUNDLE [options]`. */
function synopsis(definition: CommandDefinition, language: Language): string {
  const { operand, operandOptional, oneOf = [], asksInstead, required = [], options: taken } = definition;
  const value = (name: OptionName) => flagOf(definition, name, language);
  return [
    ...(operand ? [operandOptional ? `[${inWords(operand.name, language)}]` : inWords(operand.name, language)] : []),
    ...(oneOf.length > 0 ? [asksInstead ? `[${oneOf.map(value).join(' | ')}]` : `(${oneOf.map(value).join(' | ')})`] : []),
    ...required.map(value),
    ...(taken.length > 0 ? [programWords[language].options] : []),
  ].join(' ');
}

/** Moves the command's name before all options, so that commander finds it. Options with a value keep the next word. */
function wordsFirst(argv: readonly string[]): string[] {
  const valued = new Set(
    [...Object.entries(options), ['file', { short: undefined, value: 'FILE' }] as const].flatMap(([name, option]) =>
      'value' in option ? [`--${name}`, ...('short' in option && option.short !== undefined ? [`-${option.short}`] : [])] : [],
    ),
  );
  const words: string[] = [];
  const rest: string[] = [];
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at] ?? '';
    if (!word.startsWith('-')) {
      const isWord = words.length < 2 && definitions.some((one) => startsWith(one.words, [...words, word]));
      (isWord || (words.length === 0 && rest.every((one) => one.startsWith('-'))) ? words : rest).push(word);
      continue;
    }
    rest.push(word);
    const next = argv[at + 1];
    if (valued.has(word) && next !== undefined) {
      rest.push(next);
      at += 1;
    }
  }
  return [...words, ...rest];
}
const startsWith = (words: string, given: readonly string[]): boolean => `${words} `.startsWith(`${given.join(' ')} `);

/** Creates the commander program of all commands, with help in the given language. */
export function program(language: Language, found: (asked: Asked) => void): Command {
  const say = programWords[language];
  const root = styled(new Command('barque'), language);
  root.usage(`${say.command} ...`).description(say.about).version(say.version, '--version', options.version.about[language]);
  root.addOption(optionOf({ ...options.lang, name: 'lang' }, language)).addHelpText('after', `\n${say.exitCodes}`);
  const group = new Map<string, Command>();
  const inOrder = tasks.flatMap(({ heading, commands }) =>
    commands.flatMap((word) =>
      definitions.filter(({ words }) => words.split(' ')[0] === word).map((one) => [heading, one] as const),
    ),
  );
  for (const [heading, definition] of inOrder) {
    root.commandsGroup(heading[language]);
    const [first = '', second] = definition.words.split(' ');
    let parent = root;
    if (second !== undefined) {
      const known = group.get(first);
      parent = known ?? styled(root.command(first), language);
      if (!known) {
        parent
          .usage(`${verbsOf(first).join('|')} ...`)
          .description(groups.find(({ word }) => word === first)?.about[language] ?? '');
        group.set(first, parent);
      }
    }
    addCommand(parent, second ?? first, definition, language, found);
  }
  return root.helpCommand('help', say.helpCommand);
}

function addCommand(
  parent: Command,
  name: string,
  definition: CommandDefinition,
  language: Language,
  found: (asked: Asked) => void,
): void {
  const say = programWords[language];
  const { operand, operandOptional, examples, more, about } = definition;
  const command = styled(parent.command(name), language);
  command.description(about[language]).usage(synopsis(definition, language));
  if (operand) {
    const named = inWords(operand.name, language);
    command.addArgument(new Argument(operandOptional ? `[${named}]` : `<${named}>`));
  }
  for (const option of optionsOf(definition)) command.addOption(optionOf(option, language));
  for (const name of earlierOptions(definition)) command.addOption(optionOf({ ...options[name], name }, language).hideHelp());
  const lines = examples.map((example) => `  barque ${example}`);
  command.addHelpText('after', `\n${[...(more ? [more[language], ''] : []), say.examples, ...lines].join('\n')}`);
  command.action(() => {
    // commander stores --lang in the program, wherever it is written
    const all: Readonly<Record<string, unknown>> = command.optsWithGlobals();
    const values = Object.fromEntries(
      command.options.flatMap((one) => {
        const value = all[one.attributeName()];
        // of `--no-x` commander makes an `x` that is true unless the option is given
        const given = one.negate ? value === false : value;
        return given === undefined ? [] : [[one.long?.slice(2) ?? '', given]];
      }),
    );
    found({ definition, given: { operands: command.args, ...withoutEarlier(definition, values) } });
  });
}

function optionOf({ name, short, value, repeated, about }: NamedOption, language: Language): Option {
  const flags = `${short === undefined ? '' : `-${short}, `}--${name}${value === undefined ? '' : ` <${inWords(value, language)}>`}`;
  const option = new Option(flags, about[language]);
  if (repeated) option.argParser((given: string, before: string[] | undefined) => [...(before ?? []), given]);
  return option;
}

/** Sets the language and the width of a command's help. */
function styled(command: Command, language: Language): Command {
  const { titles, helpOption } = programWords[language];
  return command
    .helpOption('-h, --help', helpOption)
    .helpCommand(false)
    .allowExcessArguments(true)
    .showSuggestionAfterError(true)
    .configureHelp({
      helpWidth: 100,
      displayWidth: widthOf,
      styleTitle: (title) => titles[title] ?? title,
      subcommandTerm: (one) => one.name(),
      visibleOptions: (one) => new Help().visibleOptions(one),
    });
}
