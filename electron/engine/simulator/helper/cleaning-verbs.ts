import type { Leftovers } from '../../../../shared/plan/resources/cleared.ts';
import { settleEtcd } from '../etcd/running.ts';
import { swapSize } from '../machine/bare-debian.ts';
import { componentsOf, containerOf } from '../machine/containers.ts';
import { type Entry, Refusal } from '../machine/file-tree.ts';
import { changedByOthers, changedFiles, putBack } from './before-images.ts';
import type { Helper } from './helper.ts';

/** How practice hosts find and remove one kind of thing that a cluster leaves; node/helper/clean.sh does it on real hosts. */
interface Cleaning {
  readonly left: (helper: Helper, of: readonly string[]) => readonly string[];
  readonly clear: (helper: Helper, of: readonly string[]) => void;
}

/** For things that practice hosts never have, such as mounts and packet filters. */
const never: Cleaning = { left: () => [], clear: () => undefined };

const cleanings: Readonly<Record<Leftovers, Cleaning>> = {
  pods: {
    left: ({ machine }) => componentsOf(machine).filter((component) => containerOf(machine, component) !== undefined),
    clear: ({ machine }) => machine.containers.clear(),
  },
  mounts: never,
  tree: { left: tree, clear: removeTree },
  cards: never,
  routes: never,
  rules: never,
  firewall: {
    left: ({ machine }) => machine.opened,
    clear: ({ machine }) => void (machine.opened = []),
  },
  files: {
    left: (helper) => [...changedFiles(helper), ...changedModes(helper).map(({ path }) => path)],
    clear: (helper) => {
      putBack(helper);
      for (const { path, mode } of changedModes(helper)) helper.machine.files.changeMode(path, mode);
    },
  },
  settings: {
    left: (helper) => changedSettings(helper).map(([key]) => key),
    clear: (helper) => changedSettings(helper).forEach(([key, value]) => helper.machine.sysctls.set(key, value)),
  },
  swap: {
    left: ({ machine }, [mark = '']) => swapLines(machine.files.text('/etc/fstab') ?? '').filter((line) => line.startsWith(mark)),
    clear: ({ machine }, [mark = '']) => {
      const lines = swapLines(machine.files.text('/etc/fstab') ?? '');
      machine.files.write('/etc/fstab', 0o644, lines.map((line) => line.replace(mark, '')).join('\n'));
      machine.swapKib = swapSize;
    },
  },
  lines: {
    left: markedFiles,
    clear: (helper, [mark = '', ...paths]) => {
      const { files } = helper.machine;
      for (const path of markedFiles(helper, [mark, ...paths]))
        files.write(path, 0o644, (files.text(path) ?? '').replaceAll(mark, ''));
    },
  },
};

function markedFiles({ machine }: Helper, [mark = '', ...paths]: readonly string[]): string[] {
  return paths.filter((path) => machine.files.text(path)?.includes(mark));
}

const isRemains = (what: string): what is Leftovers => Object.hasOwn(cleanings, what);

/** The verb `left`; undefined for an unknown kind. */
export function left(helper: Helper, [what = '', ...of]: readonly string[]): readonly string[] | undefined {
  if (what === 'others') return changedByOthers(helper);
  return isRemains(what) ? cleanings[what].left(helper, of) : undefined;
}

/** The verb `clear`. */
export function clear(helper: Helper, [what = '', ...of]: readonly string[]): void {
  if (!isRemains(what)) return;
  const { cluster } = helper;
  // deleted data may end an etcd
  settleEtcd(cluster);
  cleanings[what].clear(helper, of);
  settleEtcd(cluster);
  cluster.tell();
}

const fits = (name: string, patterns: readonly string[]): boolean =>
  patterns.length === 0 ||
  patterns.some((pattern) =>
    new RegExp(
      `^${pattern
        .replace(/[.+^${}()|\\]/g, '\\$&')
        .replaceAll('*', '.*')
        .replaceAll('?', '.')}$`,
    ).test(name),
  );

function tree({ machine: { files }, state }: Helper, [path = '', ...patterns]: readonly string[]): string[] {
  const entry = files.at(path);
  const isOurs = (one: string) => files.at(`${state}/before/found${one}`) === undefined;
  if (entry === undefined) return [];
  if (files.at(path, true)?.type !== 'directory') return patterns.length === 0 ? [path].filter(isOurs) : [];
  const names = files.list(path);
  if (names.length === 0) return entry.type === 'link' ? [] : [path].filter(isOurs);
  return names
    .filter((name) => fits(name, patterns))
    .map((name) => `${path}/${name}`)
    .filter(isOurs);
}

/** The verb `inventory`. */
export function inventory({ machine: { files }, state }: Helper, directories: readonly string[]): void {
  const file = `${state}/before/inventoried`;
  const noted = (files.text(file) ?? '').split('\n').filter((line) => line !== '');
  const fresh = directories.filter((path) => !noted.includes(path));
  const existing = fresh.filter((path) => files.at(`${path}/.`));
  const found = existing.flatMap((path) => [path, ...files.list(path).map((name) => `${path}/${name}`)]);
  const modes = existing.map((path) => `0:0 ${modeOf(files.at(path, true))?.toString(8) ?? ''} ${path}\n`);
  files.makeDirectories(state, 0o755);
  for (const path of found) files.makeDirectories(`${state}/before/found${path}`, 0o700);
  files.write(file, 0o600, [...noted, ...fresh].map((path) => `${path}\n`).join(''), 0o700);
  files.write(`${state}/before/modes`, 0o600, (files.text(`${state}/before/modes`) ?? '') + modes.join(''), 0o700);
}

const modeOf = (entry: Entry | undefined): number | undefined => (entry?.type === 'directory' ? entry.mode : undefined);

/** The inventoried directories whose mode has changed, with the one that they had. */
function changedModes({ machine: { files }, state }: Helper): { readonly path: string; readonly mode: number }[] {
  return [...(files.text(`${state}/before/modes`) ?? '').matchAll(/^\S+ (\d+) (.*)$/gm)]
    .map(([, mode = '', path = '']) => ({ path, mode: parseInt(mode, 8) }))
    .filter(({ path, mode }) => (modeOf(files.at(path, true)) ?? mode) !== mode);
}

function removeTree(helper: Helper, of: readonly string[]): void {
  const { machine } = helper;
  const [path = '', ...patterns] = of;
  if (patterns.length === 0 && !/^\/[^/]+\/[^/]/.test(path)) throw new Refusal(`${path} is no cluster's alone`);
  for (let found = tree(helper, of); found.length > 0; found = tree(helper, of))
    for (const path of found) {
      machine.files.removeTree(path);
      // the results of supervised commands are on the host's disk too
      for (const key of machine.commands.keys())
        if (`${key.split(' ')[0] ?? ''}/commands/`.startsWith(`${path}/`)) machine.commands.delete(key);
    }
}

const swapLines = (fstab: string): string[] => fstab.split('\n');

const settingsFile = ({ state }: Helper): string => `${state}/before/settings`;
const noted = (helper: Helper): (readonly [key: string, value: string])[] =>
  (helper.machine.files.text(settingsFile(helper)) ?? '')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => [line.replace(/ .*/, ''), line.replace(/^\S+ /, '')]);

/** The verb `note`. */
export function note(helper: Helper, keys: readonly string[]): void {
  const { files, sysctls } = helper.machine;
  const before = noted(helper);
  const added = keys
    .filter((key) => !before.some(([known]) => known === key))
    .map((key) => [key, sysctls.get(key) ?? ''] as const);
  files.write(settingsFile(helper), 0o600, [...before, ...added].map(([key, value]) => `${key} ${value}\n`).join(''), 0o700);
}

function changedSettings(helper: Helper): (readonly [string, string])[] {
  return noted(helper)
    .map(([key, value]) => [key, value === '' && key.startsWith('net/bridge/') ? '0' : value] as const)
    .filter(([key, value]) => {
      const now = helper.machine.sysctls.get(key);
      return value !== '' && now !== undefined && now !== value;
    });
}
