import type { CleanupKind } from '../../../../shared/plan/resources/no-leftovers.ts';
import { reconcileEtcd } from '../etcd/members.ts';
import { swapSize } from '../machine/debian.ts';
import { listStaticPodNames, findContainer } from '../machine/containers.ts';
import { type Entry, FileSystemError } from '../machine/file-tree.ts';
import { listChangedByOthers, listChangedFiles, restoreOriginals } from './original-files.ts';
import type { Helper } from './helper.ts';

// Simulates the requests with which a reset removes a cluster from a host (node/helper/clean.sh on real hosts). "Residue" is
// whatever the cluster added or changed there.

/** Lists and removes one kind of residue. */
interface Cleaner {
  readonly list: (helper: Helper, args: readonly string[]) => readonly string[];
  readonly clear: (helper: Helper, args: readonly string[]) => void;
}

/** For things that simulated hosts never have, such as mounts and packet filters. */
const notSimulated: Cleaner = { list: () => [], clear: () => undefined };

/** The simulated cleaners, by the helper's name for each kind of residue. */
const cleaners: Readonly<Record<CleanupKind, Cleaner>> = {
  pods: {
    list: ({ machine }) => listStaticPodNames(machine).filter((component) => findContainer(machine, component) !== undefined),
    clear: ({ machine }) => machine.containers.clear(),
  },
  mounts: notSimulated,
  // files and directories
  tree: { list: listTree, clear: removeTree },
  // network interfaces
  cards: notSimulated,
  routes: notSimulated,
  rules: notSimulated,
  ipsets: notSimulated,
  tables: notSimulated,
  firewall: {
    list: ({ machine }) => machine.firewallRules,
    clear: ({ machine }) => void (machine.firewallRules = []),
  },
  files: {
    list: (helper) => [...listChangedFiles(helper), ...listChangedModes(helper).map(({ path }) => path)],
    clear: (helper) => {
      restoreOriginals(helper);
      for (const { path, mode } of listChangedModes(helper)) helper.machine.files.changeMode(path, mode);
    },
  },
  // sysctls
  settings: {
    list: (helper) => listChangedSysctls(helper).map(([key]) => key),
    clear: (helper) => listChangedSysctls(helper).forEach(([key, value]) => helper.machine.sysctls.set(key, value)),
  },
  swap: {
    list: ({ machine }, markers) =>
      splitLines(machine.files.text('/etc/fstab') ?? '').filter((line) => markers.some((marker) => line.includes(marker))),
    clear: ({ machine }, [prefix = '', disabled = '', added = '']) => {
      const lines = splitLines(machine.files.text('/etc/fstab') ?? '').filter((line) => !line.includes(added));
      machine.files.write('/etc/fstab', 0o644, lines.map((line) => line.replace(prefix, '').replace(disabled, '')).join('\n'));
      machine.swapKib = swapSize;
    },
  },
  // lines of configuration files that Barque has commented out
  lines: {
    list: listMarkedFiles,
    clear: (helper, [marker = '', ...paths]) => {
      const { files } = helper.machine;
      for (const path of listMarkedFiles(helper, [marker, ...paths]))
        files.write(path, 0o644, (files.text(path) ?? '').replaceAll(marker, ''));
    },
  },
};

function listMarkedFiles({ machine }: Helper, [marker = '', ...paths]: readonly string[]): string[] {
  return paths.filter((path) => machine.files.text(path)?.includes(marker));
}

const isResidueKind = (kind: string): kind is CleanupKind => Object.hasOwn(cleaners, kind);

/** The helper request `left`: lists the residue of one kind; undefined for an unknown kind. */
export function listResidue(helper: Helper, [kind = '', ...args]: readonly string[]): readonly string[] | undefined {
  // `others`: the files that were also changed by something other than Barque
  if (kind === 'others') return listChangedByOthers(helper);
  return isResidueKind(kind) ? cleaners[kind].list(helper, args) : undefined;
}

/** The helper request `clear`: removes the residue of one kind. */
export function clearResidue(helper: Helper, [kind = '', ...args]: readonly string[]): void {
  if (!isResidueKind(kind)) return;
  const { cluster } = helper;
  // deleted data may stop an etcd member
  reconcileEtcd(cluster);
  cleaners[kind].clear(helper, args);
  reconcileEtcd(cluster);
  cluster.notify();
}

const matchesGlob = (name: string, patterns: readonly string[]): boolean =>
  patterns.length === 0 ||
  patterns.some((pattern) =>
    new RegExp(
      `^${pattern
        .replace(/[.+^${}()|\\]/g, '\\$&')
        .replaceAll('*', '.*')
        .replaceAll('?', '.')}$`,
    ).test(name),
  );

const preexistingPathsDirectory = (stateDirectory: string): string => `${stateDirectory}/before/found`;

function listTree({ machine: { files }, state: stateDir }: Helper, [path = '', ...patterns]: readonly string[]): string[] {
  const entry = files.at(path);
  const isNotPreexisting = (one: string) => files.at(`${preexistingPathsDirectory(stateDir)}${one}`) === undefined;
  if (entry === undefined) return [];
  if (files.at(path, true)?.type !== 'directory') return patterns.length === 0 ? [path].filter(isNotPreexisting) : [];
  const names = files.list(path);
  if (names.length === 0) return entry.type === 'link' ? [] : [path].filter(isNotPreexisting);
  return names
    .filter((name) => matchesGlob(name, patterns))
    .map((name) => `${path}/${name}`)
    .filter(isNotPreexisting);
}

/** The helper request `inventory`: records what directories contained before Barque, so that a reset keeps it. */
export function recordInventory({ machine: { files }, state: stateDir }: Helper, directories: readonly string[]): void {
  const file = `${stateDir}/before/inventoried`;
  const recorded = (files.text(file) ?? '').split('\n').filter((line) => line !== '');
  const unrecorded = directories.filter((path) => !recorded.includes(path));
  const existing = unrecorded.filter((path) => files.at(`${path}/.`));
  const found = existing.flatMap((path) => [path, ...files.list(path).map((name) => `${path}/${name}`)]);
  const modes = existing.map((path) => `0:0 ${directoryMode(files.at(path, true))?.toString(8) ?? ''} ${path}\n`);
  files.makeDirectories(stateDir, 0o755);
  for (const path of found) files.makeDirectories(`${preexistingPathsDirectory(stateDir)}${path}`, 0o700);
  files.write(file, 0o600, [...recorded, ...unrecorded].map((path) => `${path}\n`).join(''), 0o700);
  files.write(`${stateDir}/before/modes`, 0o600, (files.text(`${stateDir}/before/modes`) ?? '') + modes.join(''), 0o700);
}

const directoryMode = (entry: Entry | undefined): number | undefined => (entry?.type === 'directory' ? entry.mode : undefined);

/** The inventoried directories whose mode has changed, each with its original mode. */
function listChangedModes({ machine: { files }, state: stateDir }: Helper): { readonly path: string; readonly mode: number }[] {
  return [...(files.text(`${stateDir}/before/modes`) ?? '').matchAll(/^\S+ (\d+) (.*)$/gm)]
    .map(([, mode = '', path = '']) => ({ path, mode: parseInt(mode, 8) }))
    .filter(({ path, mode }) => (directoryMode(files.at(path, true)) ?? mode) !== mode);
}

function removeTree(helper: Helper, args: readonly string[]): void {
  const { machine } = helper;
  const [path = '', ...patterns] = args;
  if (patterns.length === 0 && !/^\/[^/]+\/[^/]/.test(path))
    throw new FileSystemError(`refusing to remove the top-level directory ${path}`);
  for (let found = listTree(helper, args); found.length > 0; found = listTree(helper, args))
    for (const path of found) {
      machine.files.removeTree(path);
      // the results of supervised commands are on the host's disk too
      for (const key of machine.commands.keys())
        if (`${key.split(' ')[0] ?? ''}/commands/`.startsWith(`${path}/`)) machine.commands.delete(key);
    }
}

const splitLines = (fstab: string): string[] => fstab.split('\n');

const sysctlsPath = ({ state: stateDir }: Helper): string => `${stateDir}/before/settings`;
const readOriginalSysctls = (helper: Helper): (readonly [key: string, value: string])[] =>
  (helper.machine.files.text(sysctlsPath(helper)) ?? '')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => [line.replace(/ .*/, ''), line.replace(/^\S+ /, '')]);

/** The helper request `note`: records the original values of sysctls, so that a reset can restore them. */
export function recordSysctls(helper: Helper, keys: readonly string[]): void {
  const { files, sysctls } = helper.machine;
  const before = readOriginalSysctls(helper);
  const added = keys
    .filter((key) => !before.some(([known]) => known === key))
    .map((key) => [key, sysctls.get(key) ?? ''] as const);
  files.write(sysctlsPath(helper), 0o600, [...before, ...added].map(([key, value]) => `${key} ${value}\n`).join(''), 0o700);
}

function listChangedSysctls(helper: Helper): (readonly [string, string])[] {
  return readOriginalSysctls(helper)
    .map(([key, value]) => [key, value === '' && key.startsWith('net/bridge/') ? '0' : value] as const)
    .filter(([key, value]) => {
      const current = helper.machine.sysctls.get(key);
      return value !== '' && current !== undefined && current !== value;
    });
}
