import { posix } from 'node:path';
import type { ImportGraph } from '../unit/imports/import-graph.ts';

// Which slow test files a run with a time limit takes. Nothing here reads a file.

/** A slow test file. */
export interface Candidate {
  readonly file: string;
  /** The files that changed since it passed; undefined if no pass is recorded, or that commit is unknown. */
  readonly changed: readonly string[] | undefined;
  /** Its last recorded duration. */
  readonly seconds: number | undefined;
}

export interface RankedFile {
  readonly file: string;
  readonly seconds: number;
  /** How far the nearest change is. Lower ones run first. */
  readonly distance: number;
  readonly reason: string;
}

/** About the mean of all files. */
const unrecordedSeconds = 25;
/** For a change that no import leads to: tests also start the built program, and read scripts and fixtures. */
const farthest = 99;
/** What a slow test can depend on only by importing it. */
const onlyImported = /\.md$|\.test\.tsx?$|^(docs|\.ci|\.github|test\/(bench|ci|lab|mutants|packages|unit))\//;
/** Names of folders and tests that stand for no single feature. */
const generalNames = new Set(['api', 'cluster', 'contract', 'e2e', 'engine', 'operations', 'simulator']);

const stem = (name: string): string => name.replace(/\..*/, '');

/** The least number of imports that leads from a file to each file that it needs. */
function importDistances(file: string, graph: ImportGraph): Map<string, number> {
  const distances = new Map([[file, 0]]);
  // iterating a map also visits what is added meanwhile, so this is a breadth-first search
  for (const [from, distance] of distances)
    for (const to of graph.get(from) ?? []) if (!distances.has(to)) distances.set(to, distance + 1);
  return distances;
}

/** The features that a test is named after: `backup` and `restore` for `backup-restore.test.ts`, `move` for `move/rolling.test.ts`. */
function featureNames(file: string): Set<string> {
  const [name, folder] = [stem(posix.basename(file)), posix.basename(posix.dirname(file))];
  return new Set([name, ...name.split('-'), folder].filter((one) => !generalNames.has(one)));
}

function rank({ file, changed, seconds = unrecordedSeconds }: Candidate, graph: ImportGraph): RankedFile | undefined {
  if (changed === undefined) return { file, seconds, distance: 0, reason: 'no pass is known' };
  const [imported, features] = [importDistances(file, graph), featureNames(file)];
  const distanceTo = (path: string): number => {
    const byImports = imported.get(path) ?? Infinity;
    if (onlyImported.test(path)) return byImports;
    // nearly every test imports the whole engine, but a feature has the same name in every layer
    if (!path.startsWith('test/') && path.split('/').some((part) => features.has(stem(part)))) return Math.min(byImports, 1);
    return Math.min(byImports, path.startsWith(`${posix.dirname(file)}/`) ? 3 : farthest);
  };
  const [nearest] = changed
    .map((path) => ({ distance: distanceTo(path), reason: `changed: ${path}` }))
    .filter(({ distance }) => distance !== Infinity)
    .sort((a, b) => a.distance - b.distance);
  return nearest && { file, seconds, ...nearest };
}

/** The files that a change can affect: the nearest first, and among equally near ones the shortest. */
export const rankByChange = (candidates: readonly Candidate[], graph: ImportGraph): RankedFile[] =>
  candidates.flatMap((one) => rank(one, graph) ?? []).sort((a, b) => a.distance - b.distance || a.seconds - b.seconds);

/** The first files that so many workers can run in the time. One that is too long leaves its place to later ones. */
export function takeWithin(ranked: readonly RankedFile[], seconds: number, workers: number): RankedFile[] {
  const taken: RankedFile[] = [];
  let left = seconds * workers;
  for (const one of ranked) {
    if (one.seconds > Math.min(left, seconds)) continue;
    taken.push(one);
    left -= one.seconds;
  }
  return taken;
}
