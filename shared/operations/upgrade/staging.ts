import { archOf, requireImage } from '../../bundle/resources.ts';
import { controlPlaneQuery, parseControlPlaneVersions } from '../../cluster/control-plane-versions.ts';
import { findMount } from '../../cluster/facts/find-mount.ts';
import type { SiteNode } from '../../cluster/site.ts';
import type { BundleManifest } from '../../model/bundle.ts';
import { layout } from '../../model/layout.ts';
import type { BinaryResource } from '../../plan/resources/binary.ts';
import type { ImagesResource } from '../../plan/resources/images.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { stepId } from '../../plan/step-draft.ts';
import { emptyBlobStores } from '../../plan/steps/core.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import { removeBlobStores } from '../planner/handover.ts';
import type { StepDraft } from '../planner/step.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import { headroomBytes, imageDiskBytes } from './preflight.ts';
import type { StageRequest, UpgradeRequest } from './request.ts';
import { parsePinnedImages, parseStaged, stagedImagesPath, stagedPath, stagedQueries, stagingDirectory } from './staged.ts';
import * as kinds from './steps.ts';
import { upgrade } from './upgrade.ts';
import { upgradeDurationNote } from './forecast.ts';
import { etcdNodes } from '../../spec/roles.ts';

const toUpgradeRequest = (request: StageRequest): UpgradeRequest => ({ ...request, operation: 'upgrade' });

/** Plans the upgrade, and runs only its transfers: images are imported and pinned, and binaries go to the staging directory. */
export const stageUpgrade: Planner<StageRequest> = {
  queries: (cluster, request) => upgrade.queries?.(cluster, toUpgradeRequest(request)) ?? [],
  toleratesClusterState: () => true,
  plan: (cluster, request, getResult) => {
    const { bundle, masters, workers } = cluster;
    if (bundle === undefined) throw new Error('cannot stage the upgrade: no bundle was opened');
    const planned = upgrade.plan(cluster, toUpgradeRequest(request), getResult);
    // these block the upgrade in the maintenance window, but not the staging
    const { windowBlockers = [] } = planned;
    const transfers = [...masters, ...workers].map((node) => listTransfers(node, planned.steps, getResult));
    const blockers = [
      ...planned.refused.filter((one) => !windowBlockers.includes(one)),
      ...transfers.flatMap((one) => checkNode(bundle, one, getResult)),
    ].filter(isNotDuplicate);
    const windowNotice = windowBlockers.length > 0 ? [problem('upgrade.window-blocked', { count: windowBlockers.length })] : [];
    return {
      refused: blockers.length > 0 ? [...blockers, ...windowBlockers] : [],
      warnings: [...windowNotice, ...windowBlockers, ...planned.warnings],
      steps: transfers.flatMap((one) => [stagingStep(one, etcdNodes(cluster), getResult), emptyStoresStep(one.node)]),
      preflightSteps: planned.steps,
      backup: 'none',
      notes: (now) => [
        {
          en: 'Staging restarts nothing. What to expect from the upgrade in the maintenance window:',
          zh: '预分发不会重启任何组件。维护窗口内的升级：',
        },
        ...(planned.notes?.(now) ?? []),
        upgradeDurationNote(planned.steps),
      ],
      recordOnSuccess: (record) => record,
    };
  },
};

/** Keeps one report per host of a full disk or an unavailable node: the upgrade's preflight and `checkNode` both find these. */
const isNotDuplicate = ({ code, host }: Problem, index: number, all: readonly Problem[]): boolean =>
  (code !== 'upgrade.no-room' && code !== 'node.unavailable') ||
  all.findIndex((other) => other.code === code && other.host === host) === index;

/** The binaries and images that are staged on a node. */
interface Transfers {
  readonly node: SiteNode;
  readonly binaries: readonly BinaryResource[];
  readonly images: ImagesResource['images'];
}

const uniqueBy = <T>(items: readonly T[], key: (item: T) => string): T[] =>
  [...new Map(items.toReversed().map((item) => [key(item), item])).values()].toReversed();

function listTransfers(node: SiteNode, upgradeSteps: readonly StepDraft[], getResult: QueryResultLookup): Transfers {
  const resources = upgradeSteps.flatMap((step) => (step.node.name === node.name ? step.resources : []));
  const [staged, pinned] = [parseStaged(node, getResult), parsePinnedImages(node, getResult)];
  const images = resources
    .flatMap((one) => (one.kind === 'images' ? one.images : []))
    // importing over a tag that the cluster uses would change what its pods restart with
    .filter(({ name }) => staged.images.includes(name) || pinned?.has(name) !== true);
  const binaries = resources.filter((one) => one.kind === 'binary');
  return { node, binaries: uniqueBy(binaries, stagedPath), images: uniqueBy(images, ({ name }) => name) };
}

/** Checks that containerd responds, and that each file system has room for what is not staged yet. */
function checkNode(bundle: BundleManifest, { node, binaries, images }: Transfers, getResult: QueryResultLookup): Problem[] {
  const [staged, pinned] = [parseStaged(node, getResult), parsePinnedImages(node, getResult)];
  if (pinned === undefined) return [problem('node.unavailable', {}, { host: node.name })];
  const sizes = new Map(bundle.parts.flatMap((part) => (part.kind === 'binary' ? [[part.digest, part.installed.size]] : [])));
  const binaryBytes = binaries
    .filter((one) => !staged.binaries.includes(stagedPath(one)))
    .reduce((sum, { blob }) => sum + blob.size + (sizes.get(blob.digest) ?? blob.size), 0);
  const missingImages = images
    .filter(({ name }) => !pinned.has(name))
    .map(({ name }) => requireImage(bundle, archOf(node), name));
  const demands = [
    { path: node.storage.containerd, bytes: imageDiskBytes(missingImages) },
    { path: layout.state, bytes: binaryBytes },
  ].map((demand) => ({ ...demand, mount: findMount(demand.path, node.facts.mounts) }));
  return demands.flatMap(({ path, mount }) => {
    const needed = demands.reduce((sum, other) => sum + (other.mount === mount ? other.bytes : 0), headroomBytes);
    const free = mount?.freeBytes ?? Infinity;
    return free < needed ? [problem('upgrade.no-room', { path, free, needed }, { host: node.name })] : [];
  });
}

/** Lets the kubelet's garbage collection delete these images. */
const unpinImages = (names: readonly string[]): Resource[] =>
  names.length === 0 ? [] : [{ kind: 'images', images: [], supersedes: names }];

/** etcd's hosts are staged one at a time, because unpacking images stalls the disk that etcd syncs to. */
function stagingStep(
  { node, binaries, images }: Transfers,
  members: readonly SiteNode[],
  getResult: QueryResultLookup,
): StepDraft {
  const previous = members[members.indexOf(node) - 1];
  const staged = parseStaged(node, getResult);
  const [paths, names] = [binaries.map(stagedPath), images.map(({ name }) => name)];
  return {
    phase: 'images',
    kind: kinds.stageFiles,
    node,
    needs: previous ? [stepId(kinds.stageFiles, previous)] : [],
    resources: [
      { kind: 'directory', path: stagingDirectory, mode: 0o700 },
      // remove what was staged from another bundle
      ...staged.binaries.filter((path) => !paths.includes(path)).map((path): Resource => ({ kind: 'absent', path })),
      ...unpinImages(staged.images.filter((name) => !names.includes(name))),
      // written before the import, so that an interrupted run leaves no unlisted image
      { kind: 'file', path: stagedImagesPath, mode: 0o600, content: names.map((name) => `${name}\n`).join('') },
      ...binaries.map((binary): Resource => ({
        ...binary,
        path: stagedPath(binary),
        store: undefined,
        unlessInstalledAt: binary.path,
      })),
      { kind: 'images', images },
    ],
  };
}

/** A separate step, because the blob stores do not exist yet when the staging step observes the node. */
const emptyStoresStep = (node: SiteNode): StepDraft => ({
  phase: 'hand-over',
  kind: emptyBlobStores,
  node,
  needs: [stepId(kinds.stageFiles, node)],
  resources: removeBlobStores,
});

const versionsQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: controlPlaneQuery(layout) });

/** Once the control plane runs a staged version, its images must stay pinned. */
function checkUpgradeNotStarted({ masters, record }: ObservedCluster, getResult: QueryResultLookup): Problem[] {
  const recorded = record.spec.kubernetes.version;
  const running = masters.flatMap((master) => parseControlPlaneVersions(getResult(versionsQuery(master)).output));
  const newer = running.find((version) => version !== recorded);
  return newer === undefined ? [] : [problem('upgrade.unfinished', { runs: newer, recorded })];
}

/** Undoes staging: deletes the binaries and unpins the images. */
export const unstageUpgrade: Planner<unknown> = {
  queries: ({ nodes, masters }) => [...stagedQueries(nodes), ...masters.map(versionsQuery)],
  toleratesClusterState: () => true,
  plan: (cluster, _request, getResult) => ({
    refused: checkUpgradeNotStarted(cluster, getResult),
    warnings: cluster.unreachable.map(({ name }) => problem('upgrade.still-staged', {}, { host: name })),
    steps: cluster.nodes.map((node) => ({
      phase: 'images',
      kind: kinds.unstageFiles,
      node,
      resources: [
        ...unpinImages(parseStaged(node, getResult).images),
        ...removeBlobStores,
        { kind: 'absent', path: stagingDirectory },
      ],
    })),
    backup: 'none',
    recordOnSuccess: (record) => record,
  }),
};
