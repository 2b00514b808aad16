import { expect, test } from 'vitest';
import { findCauses } from './recognise.ts';

/** The id of the first known cause in a log, and the values in its line; empty if there is none. */
export function recogniseFirstCause(log: string): string[] {
  const [first] = findCauses(log.split('\n'));
  return first === undefined ? [] : [first.cause.id, ...first.captures];
}

/** A row of a component's table of causes. */
interface CauseCase {
  readonly id: string;
  readonly title: string;
  /** Logs whose first cause is this one, each with the values that it captures. */
  readonly matches?: readonly (readonly [log: string, ...values: string[]])[];
  /** Similar logs whose first cause is another one, or none. */
  readonly ignores?: readonly string[];
}

/** Declares one test for each row. */
export function testCauses(cases: readonly CauseCase[]): void {
  for (const { id, title, matches = [], ignores = [] } of cases)
    test(`${id}: ${title}`, () => {
      expect.hasAssertions();
      for (const [log, ...values] of matches) expect(recogniseFirstCause(log), log).toEqual([id, ...values]);
      for (const log of ignores) expect(recogniseFirstCause(log), log).not.toContain(id);
    });
}
