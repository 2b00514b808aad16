import { explain, type Problem, type ProblemCode } from '../../../shared/problems/problem.ts';

/** A command that Barque names, without its placeholders. */
export interface Advice {
  readonly words: readonly string[];
  /** The problem's host. */
  readonly host?: string | undefined;
}

/** The words that a command may have after its first, and its flags with literal values. Anything else is prose. */
const commandPattern =
  /\bbarque ([a-z]+(?: (?:sync|renew|extend-ca|rotate-ca|list|trust|switch-back|switch|drop|undo|defrag|move|remove|replace|uncordon|NODE|-b|--[a-z-]+|\d[\d./=]*\d)(?![\w-]))*)/g;

export const findCommands = (text: string): string[][] =>
  [...text.replace(/\bapply (the spec|again)\b/gi, 'barque apply').matchAll(commandPattern)].map(([, words = '']) =>
    words.split(' ').filter((word) => word !== 'NODE'),
  );

/** Remedies that name no command, as one; and those that start something new and end nothing, as none. */
const readings: Readonly<Partial<Record<ProblemCode, readonly string[][]>>> = {
  'restore.member-missing': [['resume'], ['restore']],
  'move.unknown-host': [['power-off']],
  'check.node-address': [['correct-address']],
  'ca.no-rotation': [],
  'cluster.founder-lost': [['start-over']],
  'cluster.member-wiped': [['start-over']],
};

/** The commands in the problems' remedies, in the order in which an operator reads them. */
export const listAdvice = (problems: readonly Problem[]): Advice[] =>
  problems.flatMap((one) =>
    (readings[one.code] ?? findCommands(explain(one, 'en').remedies.join('\n'))).map((words) => ({ words, host: one.host })),
  );
