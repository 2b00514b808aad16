import type { CommandState } from '../node/command-verbs.ts';
import type { ClearedResource } from '../../../shared/plan/resources/cleared.ts';
import { look } from '../node/command-verbs.ts';
import type { Ask } from '../node/ask.ts';
import { left } from '../node/cleaning-verbs.ts';
import { images, type ImageState } from '../node/image-verbs.ts';
import {
  modules,
  paths,
  read,
  run,
  sysctls,
  units,
  type ModuleState,
  type PathState,
  type CommandResult,
  type UnitState,
} from '../node/verbs.ts';

/** A read-only command whose exit status and output describe a resource. */
export interface ResourceQuery {
  readonly seconds: number;
  readonly argv: readonly string[];
}

/** What must be observed on a host to compare a resource. */
export interface Probes {
  readonly paths?: readonly string[];
  readonly files?: readonly string[];
  readonly sysctls?: readonly string[];
  readonly modules?: readonly string[];
  readonly units?: readonly string[];
  readonly commands?: readonly string[];
  readonly runs?: readonly ResourceQuery[];
  /** containerd's socket. */
  readonly images?: readonly string[];
  /** What a cluster may have left on the host. */
  readonly left?: readonly Left[];
}

export type Left = Pick<ClearedResource, 'what' | 'of'>;

/** What was observed on a host in one round trip. */
export interface ObservedState {
  readonly paths: ReadonlyMap<string, PathState>;
  readonly files: ReadonlyMap<string, Buffer | undefined>;
  readonly sysctls: ReadonlyMap<string, string | undefined>;
  readonly modules: ReadonlyMap<string, ModuleState>;
  readonly units: ReadonlyMap<string, UnitState>;
  readonly commands: ReadonlyMap<string, CommandState>;
  readonly runs: ReadonlyMap<string, CommandResult>;
  readonly images: ReadonlyMap<string, readonly ImageState[]>;
  readonly left: ReadonlyMap<string, readonly string[]>;
}

/** The key of a question's answer in `ObservedState.runs`. */
export const queryKey = (argv: readonly string[]): string => JSON.stringify(argv);

export const leftKey = ({ what, of }: Left): string => JSON.stringify([what, ...of]);

/** The maximum size of files that others write to as well, such as hosts and fstab. */
const LARGEST = 1024 * 1024;

/** The requests for everything that is wanted, without duplicates. `seen` is filled while the answers are read. */
export function looking(wants: readonly Probes[]): { asks: Ask<void>[]; seen: ObservedState } {
  const asks: Ask<void>[] = [];
  const all = <T>(of: (wants: Probes) => readonly T[] | undefined): T[] => [...new Set(wants.flatMap((w) => of(w) ?? []))];

  /** One request for all keys. */
  const together = <V>(keys: readonly string[], ask: (keys: readonly string[]) => Ask<readonly V[]>): Map<string, V> => {
    const found = new Map<string, V>();
    if (keys.length > 0) asks.push(noting(ask(keys), (values) => keys.forEach((key, i) => set(found, key, values[i]))));
    return found;
  };
  /** One request for each key. */
  const each = <V>(keys: readonly string[], ask: (key: string) => Ask<V>): Map<string, V> => {
    const found = new Map<string, V>();
    for (const key of keys) asks.push(noting(ask(key), (value) => found.set(key, value)));
    return found;
  };

  const questions = new Map(all((w) => w.runs).map((question) => [queryKey(question.argv), question]));
  const remains = new Map(all((w) => w.left).map((one) => [leftKey(one), left(one.what, one.of)]));
  const seen = {
    paths: together(
      all((w) => w.paths),
      paths,
    ),
    sysctls: together(
      all((w) => w.sysctls),
      sysctls,
    ),
    modules: together(
      all((w) => w.modules),
      modules,
    ),
    units: together(
      all((w) => w.units),
      units,
    ),
    files: each(
      all((w) => w.files),
      (path) => read(path, LARGEST),
    ),
    commands: each(
      all((w) => w.commands),
      look,
    ),
    images: each(
      all((w) => w.images),
      images,
    ),
    left: new Map<string, readonly string[]>(),
    runs: each([...questions.keys()], (key) => {
      const question = questions.get(key);
      return run(question?.seconds ?? 0, question?.argv ?? []);
    }),
  };
  asks.push(...[...remains].map(([key, ask]) => noting(ask, (found) => seen.left.set(key, found))));
  return { asks, seen };
}

function set<V>(found: Map<string, V>, key: string, value: V | undefined): void {
  if (value !== undefined) found.set(key, value);
}

const noting = <T>(ask: Ask<T>, note: (value: T) => void): Ask<void> => ({ ...ask, read: (answer) => note(ask.read(answer)) });
