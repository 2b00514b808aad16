import fc from 'fast-check';

/** How many operations each episode has, and how often it is in the deck from which a story is drawn. */
const deck = {
  backup: { operations: 1, copies: 4 },
  restore: { operations: 1, copies: 1 },
  repair: { operations: 1, copies: 3 },
  apply: { operations: 1, copies: 2 },
  reconfigure: { operations: 1, copies: 1 },
  verify: { operations: 1, copies: 2 },
  renew: { operations: 1, copies: 1 },
  defrag: { operations: 1, copies: 2 },
  reboot: { operations: 1, copies: 2 },
  cordon: { operations: 2, copies: 2 },
  drain: { operations: 2, copies: 2 },
  shutdown: { operations: 2, copies: 1 },
  drill: { operations: 1, copies: 1, needsQuorum: true },
  'remove and add': { operations: 2, copies: 1, needsQuorum: true },
  replace: { operations: 1, copies: 1, needsQuorum: true },
  upgrade: { operations: 1, copies: 0 },
  'go back': { operations: 1, copies: 0 },
} as const;
export type EpisodeKind = keyof typeof deck;
export const episodeKinds = Object.keys(deck).filter((name): name is EpisodeKind => name in deck);

/** What happens to an operation. `at` counts its changes of resources; a power cut at 0 comes before the command. */
export type Mishap =
  | { readonly kind: 'kill'; readonly at: number; readonly meanwhile: 'nothing' | 'backup' | 'apply' | 'repair' }
  | { readonly kind: 'power cut'; readonly at: number; readonly pick: number }
  | { readonly kind: 'fault'; readonly pick: number };

export interface Episode {
  readonly kind: EpisodeKind;
  /** Chooses the node, the backup or the fault. */
  readonly pick: number;
  /** One for each operation. */
  readonly mishaps: readonly (Mishap | undefined)[];
}

export interface StoryOptions {
  readonly operations: number;
  readonly masters: number;
  readonly upgrades: boolean;
  /** Whether the last operation undoes the upgrade. */
  readonly goesBack?: boolean;
  /** The simulator has no drill. */
  readonly without?: EpisodeKind;
  /** One of so many operations has a mishap. */
  readonly mishapEvery: number;
}

const pick = fc.nat(839);

/** About how many resources an episode's operation changes. */
const changesOf = (kind: EpisodeKind): number =>
  ({
    upgrade: 120,
    'go back': 150,
    restore: 25,
    renew: 25,
    reconfigure: 15,
    'remove and add': 30,
    replace: 40,
    reboot: 7,
    shutdown: 8,
  })[String(kind)] ?? 2;

function mishapOf(kind: EpisodeKind, every: number): fc.Arbitrary<Mishap | undefined> {
  // the drill injects its own faults
  if (kind === 'drill') return fc.constant(undefined);
  const at = (min: number) => fc.integer({ min, max: changesOf(kind) });
  const kill = fc.record({
    ...{ kind: fc.constant('kill' as const), at: at(1) },
    meanwhile: fc.constantFrom('nothing', 'nothing', 'nothing', 'backup', 'apply', 'repair'),
  });
  const powerCut = fc.record({ kind: fc.constant('power cut' as const), at: fc.oneof(fc.constant(0), at(1), at(1)), pick });
  const fault = fc.record({ kind: fc.constant('fault' as const), pick });
  const happens = kind === 'repair' ? fc.oneof(kill, powerCut) : fc.oneof(kill, kill, powerCut, fault);
  // an upgrade is long enough for one in any case
  return kind === 'upgrade'
    ? happens
    : fc.oneof({ weight: 1, arbitrary: happens }, { weight: every - 1, arbitrary: fc.constant(undefined) });
}

/** The same seed gives the same story. */
export function storyOf(
  seed: number,
  { operations, masters, upgrades, goesBack = false, without, mishapEvery }: StoryOptions,
): Episode[] {
  let draws = 0;
  const draw = <T>(arbitrary: fc.Arbitrary<T>): T[] =>
    fc.sample(fc.noBias(arbitrary), { seed: seed * 1000 + draws++, numRuns: 1, randomType: 'xoroshiro128plus' });
  const cards = episodeKinds
    .filter((kind) => kind !== without && (masters >= 3 || !('needsQuorum' in deck[kind])))
    .flatMap((kind) => Array<EpisodeKind>(deck[kind].copies).fill(kind));
  const kinds: EpisodeKind[] = [];
  let left = operations - Number(upgrades) - Number(goesBack);
  while (left > 0)
    for (const kind of draw(fc.shuffledSubarray(cards, { minLength: cards.length })).flat()) {
      if (deck[kind].operations > left) continue;
      kinds.push(kind);
      left -= deck[kind].operations;
    }
  if (upgrades) kinds.splice(draw(fc.nat(kinds.length))[0] ?? 0, 0, 'upgrade');
  if (goesBack) kinds.push('go back');
  return kinds.flatMap((kind) => {
    const count = deck[kind].operations;
    const mishaps = fc.array(mishapOf(kind, mishapEvery), { minLength: count, maxLength: count });
    return draw(fc.record({ kind: fc.constant(kind), pick, mishaps }));
  });
}
