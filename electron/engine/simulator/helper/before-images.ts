import { hexDigest } from '../machine/file-tree.ts';
import type { Helper } from './helper.ts';

// Keeps and restores the files that a host had before Barque changed them, as node/helper/files.sh and clean.sh do.

/** Keeps a copy of the file at a path before Barque first changes it, or records that there was none. */
export function keep({ machine: { files }, state }: Helper, path: string): void {
  const kept = `${state}/before/kept${path}`;
  const none = `${state}/before/none${path}`;
  if (files.at(kept) || files.at(none)) return;
  if (files.at(path)) files.copy(path, kept, 0o700);
  else files.write(none, 0o600, '', 0o700);
}

/** Records the content of a file that only Barque writes; undefined if other programs write to it too. */
export function own({ machine: { files }, state }: Helper, path: string, put: string | undefined): void {
  const file = `${state}/before/own${path}`;
  if (put === undefined) files.remove(file);
  else files.write(file, 0o600, put, 0o700);
}

const madeFile = ({ state }: Helper): string => `${state}/before/made`;
const madeBy = (helper: Helper): string[] =>
  (helper.machine.files.text(madeFile(helper)) ?? '').split('\n').filter((path) => path !== '');

/** Records directories outside of Barque's own that are about to be created. */
export function making(helper: Helper, directory: string): void {
  const { machine, state, run } = helper;
  const made: string[] = [];
  for (let path = directory; path !== '' && machine.files.at(path, true) === undefined; path = path.replace(/\/[^/]*$/, ''))
    if (![state, run].some((root) => path === root || path.startsWith(`${root}/`))) made.push(path);
  if (made.length > 0)
    machine.files.write(madeFile(helper), 0o600, [...madeBy(helper), ...made].map((path) => `${path}\n`).join(''), 0o700);
}

/** What is at a path, in the form that `own` records. */
function fingerprint({ machine: { files } }: Helper, path: string): string | undefined {
  const entry = files.at(path);
  if (entry?.type === 'link') return `-> ${entry.to}`;
  return entry?.type === 'file' ? hexDigest(entry.content) : undefined;
}

/** The original files of everything that is still as Barque left it. */
function before(helper: Helper): { path: string; kept: string | undefined }[] {
  const { machine, state } = helper;
  const { files } = machine;
  const images = (which: string) => {
    const root = `${state}/before/${which}`;
    return [...files.entries()].flatMap(([path, { type }]) =>
      type !== 'directory' && path.startsWith(`${root}/`) ? [path.slice(root.length)] : [],
    );
  };
  const isOwn = (path: string) => fingerprint(helper, path) === files.text(`${state}/before/own${path}`);
  return [
    ...images('none')
      .filter((path) => files.at(path) !== undefined && (isOwn(path) || files.read(path)?.length === 0))
      .map((path) => ({ path, kept: undefined })),
    ...images('kept')
      .map((path) => ({ path, kept: `${state}/before/kept${path}` }))
      .filter(({ path, kept }) =>
        files.at(path) === undefined ? true : isOwn(path) && fingerprint(helper, path) !== fingerprint(helper, kept),
      ),
  ];
}

/** The output of `left others`: files that somebody else has changed since. */
export function changedByOthers(helper: Helper): string[] {
  const { machine, state } = helper;
  const root = `${state}/before/own`;
  return [...machine.files.entries().keys()]
    .filter((path) => path.startsWith(`${root}/`) && machine.files.at(path)?.type === 'file')
    .map((path) => path.slice(root.length))
    .filter((path) => {
      const now = fingerprint(helper, path);
      const known = [machine.files.text(`${root}${path}`), fingerprint(helper, `${state}/before/kept${path}`)];
      return now !== undefined && !known.includes(now);
    });
}

const emptyDirectories = (helper: Helper): string[] =>
  madeBy(helper).filter(
    (path) => helper.machine.files.at(path)?.type === 'directory' && helper.machine.files.list(path).length === 0,
  );

/** The output of `left files`. */
export const changedFiles = (helper: Helper): string[] => [
  ...before(helper).map(({ path }) => path),
  ...emptyDirectories(helper),
];

/** What `clear files` does. */
export function putBack(helper: Helper): void {
  const { files, sysctls } = helper.machine;
  for (const { path, kept } of before(helper)) {
    if (kept === undefined) files.remove(path);
    else files.copy(kept, path);
    if (path === '/etc/hostname') sysctls.set('kernel/hostname', files.text(path)?.trim() ?? '');
  }
  for (let empty = emptyDirectories(helper); empty.length > 0; empty = emptyDirectories(helper))
    for (const path of empty) files.removeTree(path);
}
