import { timeOf } from './backup.ts';
import { barqueFiles } from '../../model/layout.ts';

/** Lists the snapshots that a master has made by itself. */
export const scheduledQuery = ['ls', barqueFiles.backups];

/** A snapshot that a master has made by itself. */
export interface ScheduledBackup {
  /** The master, by its name in the spec. */
  readonly host: string;
  /** Like that of a backup: the time in UTC. */
  readonly name: string;
}

export const pathOfScheduled = ({ name }: ScheduledBackup): string => `${barqueFiles.backups}/${name}.db`;

/** What the masters have made by themselves. */
export interface Scheduled {
  readonly newest: ScheduledBackup | undefined;
  /** The masters that could not be asked. */
  readonly unknown: readonly string[];
}

type Listing = Readonly<{ status: number; output: string }>;

/** How far a master's clock may be ahead of this computer's, in ms. */
const skew = 15 * 60_000;
/** The exit status of ls for a directory that does not exist. */
const missing = 2;

/**
 * Finds the newest snapshot. One that is named in the future was made by a wrong clock, and its age is unknown: it is ignored.
 * @param listed the answer of each master to `scheduledQuery`; undefined if it was not reached
 * @param now in ms since the epoch
 */
export function scheduledIn(listed: ReadonlyMap<string, Listing | undefined>, now: number): Scheduled {
  const [newest] = [...listed]
    .flatMap(([host, answer]) =>
      [...(answer?.output ?? '').matchAll(/^(\d{8}-\d{6})\.db$/gm)].map(([, name = '']) => ({ host, name })),
    )
    .filter(({ name }) => timeOf(name) <= now + skew)
    .sort((a, b) => timeOf(b.name) - timeOf(a.name));
  const unknown = [...listed].filter(([, answer]) => answer?.status !== 0 && answer?.status !== missing).map(([host]) => host);
  return { newest, unknown };
}
