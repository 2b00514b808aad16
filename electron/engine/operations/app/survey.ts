// What an application's operation reads from a cluster before it plans.
import { z } from 'zod';
import { pinnedPrefix } from '../../../../shared/cluster/apps/images.ts';
import { type AppState, qualified } from '../../../../shared/cluster/apps/state.ts';
import { parseItems, pick } from '../../../../shared/cluster/apps/workloads.ts';
import { parseRevisions, type Revision, revisionsQuery } from '../../../../shared/components/application/chart/ownership.ts';
import { archOf } from '../../../../shared/bundle/resources.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';
import type { AppNode, AppSite } from '../../../../shared/operations/app/plan.ts';
import { kubernetesNode, type KubernetesNode } from '../../../../shared/cluster/apps/scheduling.ts';
import type { HelmRelease } from '../../../../shared/plan/resources/command.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { ask, parseStates, queryStates, requireAnswer } from '../../cluster/apps/state.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { queryImages } from '../../node/image-verbs.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { concurrently } from '../../util/concurrently.ts';

/** The connected hosts of a cluster, deployed or adopted. */
export interface AppHosts {
  readonly fleet: Fleet;
  /** `hostname` is a host's name in Kubernetes. */
  readonly hosts: readonly { readonly name: string; readonly hostname: string; readonly master: boolean }[];
}

export interface AppSurvey extends Pick<AppSite, 'state' | 'helm'> {
  /** Where Helm and kubectl run. */
  readonly master: Node;
  /** The other applications. */
  readonly others: readonly AppState[];
  readonly nodes: readonly (AppNode & { readonly node: Node })[];
  readonly kubernetesNodes: readonly KubernetesNode[];
  /** The Nodes whose hosts do not answer. */
  readonly unreachable: readonly string[];
  /** The Namespaces, StorageClasses and PersistentVolumes, among other objects. */
  readonly clusterObjects: readonly unknown[];
}

/** Where a master that has no Helm keeps that of a release, for later runs too. */
export const broughtHelm = `${barqueFiles.state}/helm`;
/** Barque's own Helm comes first in the PATH of every host, and an adopted cluster's is found there too. */
const helmBinaries = ['helm', broughtHelm];

/** Puts Helm at `broughtHelm`, if there is one for this master. */
export type BringHelm = (master: Node) => Promise<void>;

/** Helm's major version; undefined if it is missing, or older than 3.13 and so cannot label a release. */
function parseHelmVersion(output: string): number | undefined {
  const [, major, minor] = /^v?(\d+)\.(\d+)/.exec(output.trim()) ?? [];
  return Number(major) > 3 || (Number(major) === 3 && Number(minor) >= 13) ? Number(major) : undefined;
}

async function findHelm(master: Node, signal: AbortSignal): Promise<AppSite['helm'] | undefined> {
  for (const binary of helmBinaries) {
    const major = parseHelmVersion((await master.request([run(25, [binary, 'version', '--short'])], signal))[0].output);
    if (major !== undefined) return { binary, layout: master.layout, major };
  }
  return undefined;
}

async function askMaster(master: Node, bringHelm: BringHelm, signal: AbortSignal) {
  const [[states], [objects], found] = await Promise.all([
    master.request([queryStates(master)], signal),
    master.request([ask(master, 'get', 'nodes,namespaces,storageclasses,persistentvolumes', '--output=json')], signal),
    findHelm(master, signal),
  ]);
  const [applications, clusterObjects] = [parseStates(requireAnswer(master, states)), parseItems(requireAnswer(master, objects))];
  const helm = found ?? (await bringHelm(master).then(() => findHelm(master, signal)));
  if (helm === undefined) throw new ProblemError(problem('app.no-helm', {}, { host: master.host }));
  return { master, applications, clusterObjects: clusterObjects ?? [], helm };
}

/** Asks the first master that can answer. @throws {ProblemError} why the first could not */
async function askAnyMaster(masters: readonly Node[], bringHelm: BringHelm, signal: AbortSignal) {
  let failure: ProblemError | undefined;
  for (const master of masters) {
    try {
      return await askMaster(master, bringHelm, signal);
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      failure ??= error;
    }
  }
  throw failure ?? new ProblemError(problem('app.api-failed', {}));
}

/** @throws {ProblemError} `app.api-failed`, `app.no-helm`, `app.other-runtime`, `ssh.*` */
export async function surveyApplication(
  { fleet, hosts }: AppHosts,
  name: string,
  bringHelm: BringHelm,
  signal: AbortSignal,
): Promise<AppSurvey> {
  const masters = hosts.flatMap((host) => (host.master ? (fleet.nodes.get(host.name) ?? []) : []));
  if (masters.length === 0) throwAll(fleet.unreachable);
  const listImages = concurrently([...fleet.nodes], 32, async ([host, node]) => {
    const [images] = await node
      .request([queryImages(node.layout.containerdSocket, [pinnedPrefix], 'pinned')], signal)
      .catch(() => []);
    return [host, images] as const;
  });
  const [first, listed] = await Promise.all([askAnyMaster(masters, bringHelm, signal), listImages]);
  // the Helm of an interrupted run can be waited for, or stopped, only where it runs
  const earlier = masters.find(({ host }) => host === first.applications.find((one) => one.name === name)?.attempt?.host);
  const isElsewhere = earlier !== undefined && earlier !== first.master;
  const { master, applications, clusterObjects, helm } = isElsewhere
    ? await askAnyMaster([earlier, first.master], bringHelm, signal)
    : first;

  const kubernetesNodes = pick(kubernetesNode, clusterObjects);
  throwAll(
    kubernetesNodes.flatMap(({ metadata, status: { nodeInfo } }) =>
      /^(docker|cri-o):/.test(nodeInfo.containerRuntimeVersion)
        ? [problem('app.other-runtime', { runtime: nodeInfo.containerRuntimeVersion }, { host: metadata.name })]
        : [],
    ),
  );
  const imagesByHost = new Map(listed);
  const { found = [], lost = [] } = Object.groupBy(
    kubernetesNodes.map(({ metadata, status }) => {
      const host = hosts.find(({ hostname }) => hostname === metadata.name)?.name ?? metadata.name;
      const arch = archOf({ facts: { arch: status.nodeInfo.architecture } });
      return { name: host, arch, node: fleet.nodes.get(host), images: imagesByHost.get(host) };
    }),
    ({ images }) => (images ? 'found' : 'lost'),
  );
  return {
    master,
    helm,
    state: applications.find((one) => one.name === name) ?? { schema: 'barque-application/v1', name, releases: [] },
    others: applications.filter((one) => one.name !== name),
    nodes: found.flatMap(({ node, images = [], ...rest }) => (node ? [{ ...rest, node, images }] : [])),
    kubernetesNodes,
    unreachable: lost.map((one) => one.name),
    clusterObjects,
  };
}

const namespaceObject = z.object({ kind: z.literal('Namespace'), metadata: z.object({ name: z.string() }) });

export const listNamespaces = ({ clusterObjects }: AppSurvey): string[] =>
  pick(namespaceObject, clusterObjects).map(({ metadata }) => metadata.name);

/** What a chart finds in `.Capabilities.APIVersions`. An API that is down fails the command, and is missing from its list. */
export const readApiVersions = async (master: Node, signal: AbortSignal): Promise<string[]> =>
  (await master.request([ask(master, 'api-versions')], signal))[0].output.trim().split('\n');

/** @throws {ProblemError} `app.api-failed` */
export async function readRevisions(
  master: Node,
  releases: readonly HelmRelease[],
  signal: AbortSignal,
): Promise<(release: HelmRelease) => readonly Revision[]> {
  const unique = [...new Map(releases.map((one) => [qualified(one), one]))];
  const answers = await master.request(
    unique.map(([, release]) => ask(master, ...revisionsQuery(release))),
    signal,
  );
  const byName = new Map(answers.map((answer, index) => [unique[index]?.[0], parseRevisions(requireAnswer(master, answer))]));
  return (release) => byName.get(qualified(release)) ?? [];
}
