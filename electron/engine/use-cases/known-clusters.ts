import { access, readdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import type { ClusterSummary, UnusableCluster } from '../../../shared/contract/clusters.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { openWorkspace } from '../workspace/workspace.ts';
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
      clusters.push(await clusterSummary(await openWorkspace(dir), { find: () => undefined }));
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      // an adopted cluster has no such summary, but its workspace is not broken
      if (error.problems[0].code !== 'adopt.unsupported') unusable.push({ dir, problems: [...error.problems] });
    }
  return { clusters: clusters.sort((a, b) => a.name.localeCompare(b.name)), unusable };
}

/** The workspaces of the known clusters with this name; none if it is a path, or if a file or folder has that name. */
export async function findWorkspacesByName(name: string, places: SearchPlaces): Promise<string[]> {
  if (basename(name) !== name || (await exists(join(places.directory, name)))) return [];
  const { clusters } = await listKnownClusters(places);
  return clusters.filter((cluster) => cluster.name === name).map(({ dir }) => dir);
}
