import { access, readdir, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import type { ClusterSummary, UnusableCluster } from '../../../shared/contract/clusters.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { errnoCode } from '../util/durable-file.ts';
import { openAnyWorkspace } from '../workspace/workspace.ts';
import { ApplicationFile } from './application-file.ts';
import { clusterSummary } from './run-history.ts';

/** Where the command line looks for clusters: in the application's list, and in the folders of a directory. */
export interface SearchPlaces {
  /** The application's directory for settings. */
  readonly config: string;
  readonly directory: string;
}

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

async function listWorkspaces({ config, directory }: SearchPlaces): Promise<string[]> {
  // a bundle may have such a name too
  const names = (await readdir(directory).catch(() => [])).filter((name) => name.endsWith('.barque')).sort();
  const nearby = await Promise.all(
    names.map(async (name) => ((await exists(join(directory, name, 'cluster.json'))) ? [resolve(directory, name)] : [])),
  );
  return [...new Set([...(await new ApplicationFile(config).recent()), ...nearby.flat()])];
}

/** Summarises the known clusters, as the start page does. Contacts no host. */
export async function listKnownClusters(
  places: SearchPlaces,
): Promise<{ clusters: ClusterSummary[]; unusable: UnusableCluster[] }> {
  const [clusters, unusable]: [ClusterSummary[], UnusableCluster[]] = [[], []];
  for (const dir of await listWorkspaces(places))
    try {
      clusters.push(await clusterSummary(await openAnyWorkspace(dir), { find: () => undefined }));
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      unusable.push({ dir, problems: [...error.problems] });
    }
  return { clusters: clusters.sort((a, b) => a.name.localeCompare(b.name)), unusable };
}

/** The workspaces of the known clusters with this name; none if it is a path, or if a file or folder has that name. */
export async function findWorkspacesByName(name: string, places: SearchPlaces): Promise<string[]> {
  if (basename(name) !== name || (await exists(join(places.directory, name)))) return [];
  const { clusters } = await listKnownClusters(places);
  return clusters.filter((cluster) => cluster.name === name).map(({ dir }) => dir);
}

/** A workspace that a command may mean. It has no name if it cannot be opened. */
export interface NamedWorkspace {
  readonly dir: string;
  readonly name?: string;
  readonly practice?: boolean;
}

async function nameWorkspace(dir: string): Promise<NamedWorkspace> {
  try {
    const { name, practice = false } = (await openAnyWorkspace(dir)).cluster;
    return { dir, name, practice };
  } catch (error) {
    if (error instanceof ProblemError) return { dir };
    throw error;
  }
}

/** The workspaces among some paths. Other programs write a cluster.json too, so it takes a second sign. */
async function selectWorkspaces(paths: readonly string[]): Promise<NamedWorkspace[]> {
  const found: NamedWorkspace[] = [];
  for (const dir of paths) {
    const hasSuffix = dir.endsWith('.barque');
    const hasIdentity = await stat(join(dir, 'cluster.json')).then(
      () => true,
      // the workspace of another user, such as root
      (error: unknown) => hasSuffix && errnoCode(error) === 'EACCES',
    );
    if (!hasIdentity) continue;
    const workspace = await nameWorkspace(dir);
    if (workspace.name !== undefined || hasSuffix || (await exists(join(dir, 'vault.json')))) found.push(workspace);
  }
  return found;
}

const withAncestors = (path: string): string[] => (dirname(path) === path ? [path] : [path, ...withAncestors(dirname(path))]);

/**
 * The workspaces of the first place that has any: the one that the directory is or lies in, the directory's folders, or the
 * application's list. One that cannot be opened counts too, or its neighbour would silently take its place.
 */
export async function findNearestWorkspaces({ config, directory }: SearchPlaces): Promise<NamedWorkspace[]> {
  const [enclosing] = await selectWorkspaces(withAncestors(resolve(directory)));
  if (enclosing) return [enclosing];
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => []);
  const folders = entries.filter((entry) => !entry.isFile()).map(({ name }) => resolve(directory, name));
  const nearby = await selectWorkspaces(folders.sort());
  return nearby.length > 0 ? nearby : Promise.all((await new ApplicationFile(config).recent()).map(nameWorkspace));
}
