/** The front end that shows a message. */
export type FrontEnd = 'cli' | 'ui';

/** A message that differs by front end, for example naming a flag in the CLI and a page in the UI. */
export type PerFrontEnd = Readonly<Record<FrontEnd, string>>;
/** A message for both front ends, with a variant for each, or for only one. */
export type FrontEndMessage = string | Readonly<Partial<PerFrontEnd>>;

/** Selects the variant of a message for a front end. */
export const selectMessage = (frontEnd: FrontEnd, text: string | PerFrontEnd): string =>
  typeof text === 'string' ? text : text[frontEnd];

/** Selects the messages that apply to a front end. */
export const selectMessages = (frontEnd: FrontEnd, messages: readonly FrontEndMessage[]): string[] =>
  messages.flatMap((message) => (typeof message === 'string' ? message : (message[frontEnd] ?? [])));
