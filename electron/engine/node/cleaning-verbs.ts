import type { Leftovers } from '../../../shared/plan/resources/cleared.ts';
import { okay, type Ask } from './ask.ts';

/** In seconds. Containers get some time to end by themselves. */
const PATIENCE = 600;

/** What is still there, one line each. `others` are files that somebody else has changed since Barque wrote them: they stay. */
export const left = (what: Leftovers | 'others', of: readonly string[]): Ask<string[]> => ({
  verb: 'left',
  args: [what, ...of],
  seconds: 60,
  read: (answer) => okay(answer).toString('utf8').split('\n').slice(0, -1),
});

/** Removes it. */
export const clear = (what: Leftovers, of: readonly string[]): Ask<void> => ({
  verb: 'clear',
  args: [what, ...of],
  seconds: PATIENCE,
  long: true,
  read: (answer) => void okay(answer),
});

/** Notes what these directories hold, unless that was done before. `clear` leaves it alone. */
export const takeInventory = (directories: readonly string[]): Ask<void> => ({
  verb: 'inventory',
  args: [...directories],
  seconds: 300,
  read: (answer) => void okay(answer),
});
