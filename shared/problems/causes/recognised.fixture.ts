import { causesIn } from './recognise.ts';

/** The id of the first known cause in a log, and the values in its line; empty if there is none. */
export function recognised(log: string): string[] {
  const [first] = causesIn(log.split('\n'));
  return first === undefined ? [] : [first.cause.id, ...first.named];
}
