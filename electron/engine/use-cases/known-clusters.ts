import { access, readdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import type { Assessment } from '../../../shared/adopt/assessment.ts';
import type { ClusterSummary, UnusableCluster } from '../../../shared/contract/clusters.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { readAssessment } from '../adopt/store.ts';
import { isAdopted, openAnyWorkspace } from '../workspace/workspace.ts';
import { ApplicationFile } from './application-file.ts';
import { clusterSummary } from './run-history.ts';

/** Where the command line looks for clusters: in the application's list, and in the folders of a directory. */
export interface SearchPlaces {
  /** The application's directory for settings. */
  readonly config: string;
  readonly directory: string;
}

/** A cluster that another tool installed, with its latest assessment. */
export interface AdoptedSummary extends Pick<ClusterSummary, 'dir' | 'name' | 'practice'> {
  readonly latest: Assessment | undefined;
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
): Promise<{ clusters: ClusterSummary[]; adopted: AdoptedSummary[]; unusable: UnusableCluster[] }> {
  const [clusters, adopted, unusable]: [ClusterSummary[], AdoptedSummary[], UnusableCluster[]] = [[], [], []];
  for (const dir of await listWorkspaces(places))
    try {
      const workspace = await openAnyWorkspace(dir);
      const { name, practice = false } = workspace.cluster;
      if (!isAdopted(workspace)) clusters.push(await clusterSummary(workspace, { find: () => undefined }));
      else adopted.push({ dir, name, practice, latest: await readAssessment(workspace) });
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      unusable.push({ dir, problems: [...error.problems] });
    }
  return { clusters: clusters.sort((a, b) => a.name.localeCompare(b.name)), adopted, unusable };
}

/** The workspaces of the known clusters with this name; none if it is a path, or if a file or folder has that name. */
export async function findWorkspacesByName(name: string, places: SearchPlaces): Promise<string[]> {
  if (basename(name) !== name || (await exists(join(places.directory, name)))) return [];
  const { clusters, adopted } = await listKnownClusters(places);
  return [...clusters, ...adopted].filter((cluster) => cluster.name === name).map(({ dir }) => dir);
}
