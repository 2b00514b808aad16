import { ProblemError } from '../../shared/problems/problem.ts';
import { UsageError } from './arguments.ts';
import { readCommandLine, usageOf, WrongCall } from './command-line/program.ts';
import { programWords } from './command-line/program-words.ts';
import { openConsole } from './console.ts';
import { exit, type Exit } from './exit.ts';
import { languageOf } from './language.ts';

/** Runs the command line and returns its exit code. */
export async function main(argv: readonly string[], environment: NodeJS.ProcessEnv): Promise<Exit> {
  const lang = /--lang[= ](\w+)/.exec(argv.join(' '))?.[1];
  const language = languageOf(lang, environment);
  const cancel = new AbortController();
  const interrupt = () => {
    cancel.abort();
  };
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  const console = openConsole(language, argv.includes('--json'), interrupt);
  let words: readonly string[] = argv;
  try {
    const asked = readCommandLine(argv, language);
    if ('prints' in asked) {
      console.print(asked.prints);
      return exit.success;
    }
    words = asked.definition.words.split(' ');
    const ignored = [...asked.given.ignored, ...(/^(en|zh)/i.test(lang ?? language) ? [] : [`lang ${lang ?? ''}`])];
    for (const name of ignored) console.note(programWords[language].ignored(`--${name}`, asked.definition.words));
    return await asked.definition.run(asked.given, console, cancel.signal);
  } catch (error) {
    if (error instanceof UsageError) {
      process.stderr.write(`${error.said[language]}\n${error instanceof WrongCall ? error.usage : usageOf(words, language)}`);
      return exit.usage;
    }
    if (error instanceof ProblemError) {
      console.problems(error.problems);
      return exit.refused;
    }
    if (cancel.signal.aborted) return exit.cancelled;
    throw error;
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  }
}
