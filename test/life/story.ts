import fc from 'fast-check';

/**
 * A story is a seeded sequence of episodes, and an episode is one or two operations. For each kind of episode: its number of
 * operations, its weight in the random draw (`copies`), and roughly how many steps and changes its run has.
 */
const episodeTable = {
  backup: { operations: 1, copies: 4, events: 4 },
  restore: { operations: 1, copies: 1, events: 50 },
  repair: { operations: 1, copies: 3, events: 4 },
  apply: { operations: 1, copies: 2, events: 20 },
  reconfigure: { operations: 1, copies: 1, events: 40 },
  verify: { operations: 1, copies: 2, events: 8 },
  renew: { operations: 1, copies: 1, events: 40 },
  defrag: { operations: 1, copies: 2, events: 6 },
  reboot: { operations: 1, copies: 2, events: 18 },
  cordon: { operations: 2, copies: 2, events: 2 },
  drain: { operations: 2, copies: 2, events: 4 },
  shutdown: { operations: 2, copies: 1, events: 16 },
  drill: { operations: 1, copies: 1, events: 1, needsQuorum: true },
  'remove and add': { operations: 2, copies: 1, events: 50, needsQuorum: true },
  replace: { operations: 1, copies: 1, events: 80, needsQuorum: true },
  upgrade: { operations: 1, copies: 0, events: 220 },
  'go back': { operations: 1, copies: 0, events: 300 },
} as const;
export type EpisodeKind = keyof typeof episodeTable;
export const episodeKinds = Object.keys(episodeTable).filter((name): name is EpisodeKind => name in episodeTable);

/** A disruption of an operation. `at` counts the run's steps and changes; a power cut at 0 comes before the command. */
export type Disruption =
  | { readonly kind: 'kill'; readonly at: number; readonly meanwhile: 'nothing' | 'backup' | 'apply' | 'repair' }
  | { readonly kind: 'power cut'; readonly at: number; readonly pick: number }
  | { readonly kind: 'fault'; readonly pick: number };

export interface Episode {
  readonly kind: EpisodeKind;
  /** Chooses the node, the backup or the fault. */
  readonly pick: number;
  /** One for each operation. */
  readonly disruptions: readonly (Disruption | undefined)[];
}

export interface StoryOptions {
  readonly operations: number;
  readonly masters: number;
  readonly upgrades: boolean;
  /** Whether the last operation undoes the upgrade. */
  readonly goesBack?: boolean;
  /** The simulator has no drill. */
  readonly without?: EpisodeKind;
  /** On average, one in this many operations is disrupted. */
  readonly disruptionEvery: number;
}

const pick = fc.nat(839);

function arbitraryDisruption(kind: EpisodeKind, every: number): fc.Arbitrary<Disruption | undefined> {
  // the drill injects its own faults
  if (kind === 'drill') return fc.constant(undefined);
  const at = (min: number) => fc.integer({ min, max: episodeTable[kind].events });
  const kill = fc.record({
    ...{ kind: fc.constant('kill' as const), at: at(1) },
    meanwhile: fc.constantFrom('nothing', 'nothing', 'nothing', 'backup', 'apply', 'repair'),
  });
  const powerCut = fc.record({ kind: fc.constant('power cut' as const), at: fc.oneof(fc.constant(0), at(1), at(1)), pick });
  const fault = fc.record({ kind: fc.constant('fault' as const), pick });
  const disruption = kind === 'repair' ? fc.oneof(kill, powerCut) : fc.oneof(kill, kill, powerCut, fault);
  // an upgrade is long enough for one in any case
  return kind === 'upgrade'
    ? disruption
    : fc.oneof({ weight: 1, arbitrary: disruption }, { weight: every - 1, arbitrary: fc.constant(undefined) });
}

const isPossible = (kind: EpisodeKind, masters: number): boolean => masters >= 3 || !('needsQuorum' in episodeTable[kind]);

/** A story without repetitions: the first episode of each kind, followed by the kinds that were not drawn. */
export function eachKindOnce(story: readonly Episode[], masters: number): Episode[] {
  const firstOfEachKind = story.filter(({ kind }, at) => story.findIndex((one) => one.kind === kind) === at);
  const absent = episodeKinds.filter(
    (kind) => episodeTable[kind].copies > 0 && isPossible(kind, masters) && !story.some((one) => one.kind === kind),
  );
  return [
    ...firstOfEachKind,
    ...absent.map((kind) => ({ kind, pick: 0, disruptions: Array<undefined>(episodeTable[kind].operations).fill(undefined) })),
  ];
}

/** The same seed gives the same story. */
export function generateStory(
  seed: number,
  { operations, masters, upgrades, goesBack = false, without, disruptionEvery }: StoryOptions,
): Episode[] {
  let draws = 0;
  const draw = <T>(arbitrary: fc.Arbitrary<T>): T[] =>
    fc.sample(fc.noBias(arbitrary), { seed: seed * 1000 + draws++, numRuns: 1, randomType: 'xoroshiro128plus' });
  const pool = episodeKinds
    .filter((kind) => kind !== without && isPossible(kind, masters))
    .flatMap((kind) => Array<EpisodeKind>(episodeTable[kind].copies).fill(kind));
  const kinds: EpisodeKind[] = [];
  let remaining = operations - Number(upgrades) - Number(goesBack);
  while (remaining > 0)
    for (const kind of draw(fc.shuffledSubarray(pool, { minLength: pool.length })).flat()) {
      if (episodeTable[kind].operations > remaining) continue;
      kinds.push(kind);
      remaining -= episodeTable[kind].operations;
    }
  if (upgrades) kinds.splice(draw(fc.nat(kinds.length))[0] ?? 0, 0, 'upgrade');
  if (goesBack) kinds.push('go back');
  return kinds.flatMap((kind) => {
    const count = episodeTable[kind].operations;
    const disruptions = fc.array(arbitraryDisruption(kind, disruptionEvery), { minLength: count, maxLength: count });
    return draw(fc.record({ kind: fc.constant(kind), pick, disruptions }));
  });
}
