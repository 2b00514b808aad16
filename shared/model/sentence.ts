/** The front end that shows a message: the CLI, or the UI (`window`). */
export type Reader = 'cli' | 'window';

/** A message that differs by front end, for example naming a flag in the CLI and a page in the UI. */
export type ForEach = Readonly<Record<Reader, string>>;
/** A message for both front ends, with a variant for each, or for only one. */
export type Sentence = string | Readonly<Partial<ForEach>>;

/** Selects the variant of a message for a front end. */
export const saidTo = (frontEnd: Reader, text: string | ForEach): string => (typeof text === 'string' ? text : text[frontEnd]);

/** Selects the messages that apply to a front end. */
export const sentencesFor = (frontEnd: Reader, messages: readonly Sentence[]): string[] =>
  messages.flatMap((message) => (typeof message === 'string' ? message : (message[frontEnd] ?? [])));
