import { hexDigest } from '../machine/file-tree.ts';
import type { Helper } from './helper.ts';

// Backs up and restores the files that a host had before Barque changed them, as node/helper/files.sh and clean.sh do.

// The directory names are those of the shell scripts.
const originalsDir = (stateDir: string): string => `${stateDir}/before/kept`;
const absentMarkersDir = (stateDir: string): string => `${stateDir}/before/none`;
const writtenDigestsDir = (stateDir: string): string => `${stateDir}/before/own`;

/** Backs up the file at a path before Barque first changes it, or records that there was none. */
export function backUpOriginal({ machine: { files }, state: stateDir }: Helper, path: string): void {
  const backup = `${originalsDir(stateDir)}${path}`;
  const absentMarker = `${absentMarkersDir(stateDir)}${path}`;
  if (files.at(backup) || files.at(absentMarker)) return;
  if (files.at(path)) files.copy(path, backup, 0o700);
  else files.write(absentMarker, 0o600, '', 0o700);
}

/** Records the digest of a file that only Barque writes. Pass undefined for a file that other programs write too. */
export function recordOwnership({ machine: { files }, state: stateDir }: Helper, path: string, digest: string | undefined): void {
  const file = `${writtenDigestsDir(stateDir)}${path}`;
  if (digest === undefined) files.remove(file);
  else files.write(file, 0o600, digest, 0o700);
}

const createdListPath = ({ state: stateDir }: Helper): string => `${stateDir}/before/made`;
const readCreatedDirectories = (helper: Helper): string[] =>
  (helper.machine.files.text(createdListPath(helper)) ?? '').split('\n').filter((path) => path !== '');

/** Records directories outside of Barque's own that are about to be created. */
export function recordCreatedDirectories(helper: Helper, directory: string): void {
  const { machine, state: stateDir, run: runDir } = helper;
  const created: string[] = [];
  for (let path = directory; path !== '' && machine.files.at(path, true) === undefined; path = path.replace(/\/[^/]*$/, ''))
    if (![stateDir, runDir].some((root) => path === root || path.startsWith(`${root}/`))) created.push(path);
  if (created.length > 0)
    machine.files.write(
      createdListPath(helper),
      0o600,
      [...readCreatedDirectories(helper), ...created].map((path) => `${path}\n`).join(''),
      0o700,
    );
}

/** The digest or link target at a path, in the form that `recordOwnership` stores. */
function fingerprint({ machine: { files } }: Helper, path: string): string | undefined {
  const entry = files.at(path);
  if (entry?.type === 'link') return `-> ${entry.to}`;
  return entry?.type === 'file' ? hexDigest(entry.content) : undefined;
}

/** The paths that are still as Barque left them, each with the backup of its original if there was one. */
function listRestorable(helper: Helper): { path: string; backup: string | undefined }[] {
  const { machine, state: stateDir } = helper;
  const { files } = machine;
  const listPathsUnder = (root: string) =>
    [...files.entries()].flatMap(([path, { type }]) =>
      type !== 'directory' && path.startsWith(`${root}/`) ? [path.slice(root.length)] : [],
    );
  const isUnchanged = (path: string) => fingerprint(helper, path) === files.text(`${writtenDigestsDir(stateDir)}${path}`);
  return [
    ...listPathsUnder(absentMarkersDir(stateDir))
      .filter((path) => files.at(path) !== undefined && (isUnchanged(path) || files.read(path)?.length === 0))
      .map((path) => ({ path, backup: undefined })),
    ...listPathsUnder(originalsDir(stateDir))
      .map((path) => ({ path, backup: `${originalsDir(stateDir)}${path}` }))
      .filter(({ path, backup }) =>
        files.at(path) === undefined ? true : isUnchanged(path) && fingerprint(helper, path) !== fingerprint(helper, backup),
      ),
  ];
}

/** For the helper request `left others`: files that somebody else has changed since Barque wrote them. */
export function listChangedByOthers(helper: Helper): string[] {
  const { machine, state: stateDir } = helper;
  const root = writtenDigestsDir(stateDir);
  return [...machine.files.entries().keys()]
    .filter((path) => path.startsWith(`${root}/`) && machine.files.at(path)?.type === 'file')
    .map((path) => path.slice(root.length))
    .filter((path) => {
      const current = fingerprint(helper, path);
      const known = [machine.files.text(`${root}${path}`), fingerprint(helper, `${originalsDir(stateDir)}${path}`)];
      return current !== undefined && !known.includes(current);
    });
}

const listEmptyDirectories = (helper: Helper): string[] =>
  readCreatedDirectories(helper).filter(
    (path) => helper.machine.files.at(path)?.type === 'directory' && helper.machine.files.list(path).length === 0,
  );

/** For the helper request `left files`: the paths that a reset would restore or remove. */
export const listChangedFiles = (helper: Helper): string[] => [
  ...listRestorable(helper).map(({ path }) => path),
  ...listEmptyDirectories(helper),
];

/** For the helper request `clear files`: restores the originals and removes the empty directories that Barque created. */
export function restoreOriginals(helper: Helper): void {
  const { files, sysctls } = helper.machine;
  for (const { path, backup } of listRestorable(helper)) {
    if (backup === undefined) files.remove(path);
    else files.copy(backup, path);
    if (path === '/etc/hostname') sysctls.set('kernel/hostname', files.text(path)?.trim() ?? '');
  }
  for (let empty = listEmptyDirectories(helper); empty.length > 0; empty = listEmptyDirectories(helper))
    for (const path of empty) files.removeTree(path);
}
