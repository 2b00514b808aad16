import { archOf, imagesResource } from '../../bundle/resources.ts';
import { minorOf, extractVersion } from '../../catalog/upgrade-path.ts';
import type { Site } from '../../cluster/site.ts';
import { layout } from '../../model/layout.ts';
import { yaml } from '../../model/text/yaml.ts';
import { imagesForNode, podImages } from '../../needs/images.ts';
import { controlPlaneImages } from '../../needs/intermediate-versions.ts';
import { stepId } from '../../plan/step-draft.ts';
import { podNetwork } from '../../plan/steps/health-checks.ts';
import { storeSettings } from '../../plan/steps/settings.ts';
import { bundle as bundleCheck } from '../../preflight/bundle.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { kubeadmConfigMap, kubeletConfigMap } from '../../templates/cluster-settings.ts';
import { snapshotCleanup } from '../planner/snapshot/steps.ts';
import { type BackupFirst, backupFirst } from '../planner/snapshot/backup-first.ts';
import { type ObservedCluster, type PlannedOperation, type Planner } from '../operation.ts';
import {
  cordonedNodeWarnings,
  listKubeNodes,
  cordonsQuery,
  checkDrain,
  drainPolicy,
  drainQueries,
  listLeftCordoned,
  unfinishedFirst,
} from '../planner/drain.ts';
import { removeBlobStores } from '../planner/handover.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { apiOutageWarnings, inUpdateOrder } from '../planner/rolling-update.ts';
import { inSequence, type Stage } from '../planner/sequence.ts';
import { findUnreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import { verify } from '../planner/verify.ts';
import { addOnQueries, addOnStages, customImageWarnings, earlyPingStages } from './add-ons.ts';
import { controlPlaneStage, versionedKubeadmBinary, kubeadmPath, withVersion } from './control-plane.ts';
import { restoreApiServerManifest } from './held-api-server.ts';
import { etcdImageName, etcdStage, kubeadmForEtcd } from './etcd.ts';
import { buildUpgradeNotes } from './forecast.ts';
import { type InstalledVersions, parseInstalledVersions, installedVersionQueries, workDirectory } from './installed.ts';
import { needsDrain, nodesStage } from './nodes.ts';
import { isBehind, kubeadmVersions, type UpgradePath, findUpgradePath } from './path.ts';
import {
  editedManifests,
  oldestMinor,
  preflightQueries,
  checkRemovedApis,
  checkUpgradeRequirements,
  singleReplicaWarnings,
  unavailableNodes,
  checkUnfinishedApply,
  unmanagedNodes,
  unmanagedNodeProblems,
} from './preflight.ts';
import type { UpgradeRequest } from './request.ts';
import { requiredActionQueries, requiredActions } from './required-actions.ts';
import { type UpgradeSettings, upgradeSettings } from './settings.ts';
import { stagedQueries, stagingDirectory, useStagedBinaries } from './staged.ts';
import * as kinds from './steps.ts';
import { planMonitoring, servicesQuery } from '../planner/monitoring.ts';
import { repositories } from '../../catalog/repositories.ts';
import type { HostQuery } from '../queries.ts';
import { appliedSpecContent } from '../../spec/free-form.ts';
import { etcdNodes } from '../../spec/roles.ts';

const queries = (cluster: ObservedCluster): HostQuery[] => [
  servicesQuery(cluster),
  cordonsQuery(cluster.first),
  unreadyPodsQuery(cluster.first),
  ...installedVersionQueries(cluster),
  ...stagedQueries(cluster.nodes),
  ...preflightQueries(cluster),
  ...requiredActionQueries(cluster),
  ...addOnQueries(cluster),
  ...drainQueries(cluster.first, cluster.nodes),
];

/** A plan with only blockers and no steps. */
const blockedPlan = (blockers: readonly Problem[]): PlannedOperation => ({
  refused: blockers,
  warnings: [],
  steps: [],
  recordOnSuccess: (record) => record,
});

export interface PlannedUpgrade extends PlannedOperation {
  /** The blockers that matter only in the maintenance window. They do not stop staging (copying binaries and images ahead). */
  readonly windowBlockers?: readonly Problem[];
}

/** Brings a cluster to the versions of a bundle: the control plane through each minor version, then etcd, the nodes, and the add-ons. */
export const upgrade: Planner<UpgradeRequest, PlannedUpgrade> = {
  queries,
  // a master may be starting after an interruption; each master's step checks the others itself
  toleratesClusterState: (state) => state !== 'unresponsive',
  workspaceBytes: ({ observed }) => Math.max(0, ...observed.hosts.map(({ etcd }) => etcd?.dbSize ?? 0)),
  plan: (cluster, request, resultOf) => {
    const cordons = resultOf(cordonsQuery(cluster.first));
    const nodesInOrder = [
      ...inUpdateOrder(cluster.spec, cluster.observed, cluster.nodes),
      ...cluster.workers.filter(({ etcd }) => !etcd),
    ];
    const installed = nodesInOrder.map((node) => parseInstalledVersions(node, cluster, resultOf));
    const { site, settings } = buildTarget(cluster, installed);
    const { version } = site.spec.kubernetes;
    const blockers = [...unavailableNodes(cluster, installed), ...bundleCheck.run(site).map(({ problem }) => problem)];
    if (blockers.length > 0) return blockedPlan(blockers);
    const unmanagedKubeNodes = unmanagedNodes(cluster);
    const unmanaged = cluster.spec.kubernetes.version === version ? [] : unmanagedNodeProblems(site, unmanagedKubeNodes);
    const path = findUpgradePath(
      site,
      installed,
      unmanagedKubeNodes.flatMap((one) => extractVersion(one.version) ?? []),
    );
    if ('refused' in path) return blockedPlan([...path.refused, ...unmanaged]);

    const drain = drainPolicy(cluster.record.nodes.length, request);
    const drained = drain ? installed.filter((one) => needsDrain(site, one)).map(({ node }) => node) : [];
    const drainFindings =
      drained.length > 0
        ? checkDrain(cluster.first, drained, resultOf, { ...request, now: cluster.observed.at })
        : { refused: [], warnings: [] };
    const requirements = [
      checkUnfinishedApply(cluster, installed),
      checkUpgradeRequirements(site, installed, path),
      requiredActions(cluster, installed, resultOf),
    ];
    const edited = path.kubernetes.length > 0 ? editedManifests(installed) : [];
    const backups = planBackups(cluster, path, request);
    const masters = installed.filter(({ node }) => node.master);
    const backupStage = (label = ''): Stage => {
      const steps = backups.get(label)?.steps ?? [];
      return { label, steps, cleanup: snapshotCleanup(steps) };
    };
    const withBackup = (stage: Stage): Stage[] => [backupStage(stage.label), stage];
    const isResumed = installed.some((one) => one.isUpgradeInProgress);
    const changesVersion = isResumed || path.etcd.length > 0 || cluster.spec.kubernetes.version !== version;
    const { steps, cleanup } = inSequence([
      prePullStage(site, installed, path),
      ...path.kubernetes.flatMap((one) => withBackup(controlPlaneStage(site, masters, one))),
      uploadConfigStage(site, cluster.spec),
      ...path.etcd.flatMap((one) =>
        withBackup(
          etcdStage(
            site,
            installed.filter(({ node }) => node.etcd),
            one,
          ),
        ),
      ),
      // a rollout would wait for a node that an interrupted run has left half upgraded
      ...(listLeftCordoned(cordons).size > 0 ? [] : earlyPingStages(site, resultOf)),
      nodesStage(
        site,
        unfinishedFirst(startedMastersFirst(cluster, installed, version), ({ node }) => node, cordons),
        drain,
        request.batch ?? Math.ceil(cluster.workers.length / 10),
      ),
      ...addOnStages(site, resultOf),
      { steps: healthChecksAfter(site, []) },
      { steps: verify(site).filter(({ kind }) => kind === podNetwork) },
      ...(changesVersion ? [backupStage(finalBackupLabel)] : []),
      finalStage(site),
    ]);
    const backup = backups.get(path.kubernetes[0] ?? path.etcd.at(-1) ?? '');
    const { monitoring, refused: unknownServices } = planMonitoring(cluster, request, resultOf);
    const unready = findUnreadyPods(cluster, resultOf, isResumed);
    // a resumed upgrade accepted the unmanaged nodes when it began
    const allowsUnmanaged = request.allowUnmanaged === true || isResumed;
    // already upgraded components keep their former settings until the next apply
    const needsApplyAfterwards = settings.isReconfigured && masters.some((master) => !isBehind(master, version));
    const windowBlockers = [
      // without an API server nothing can be listed; a drain still stops at pods without a controller
      ...(cluster.state.kind === 'unresponsive' ? [] : drainFindings.refused),
      ...(backup?.refused ?? []),
    ];
    return {
      windowBlockers,
      refused: [
        ...requirements.flatMap(({ refused }) => refused),
        ...(allowsUnmanaged ? [] : unmanaged),
        ...unknownServices,
        ...(request.discardEdits ? [] : edited),
        ...windowBlockers,
      ],
      warnings: [
        ...requirements.flatMap(({ warnings }) => warnings),
        ...settings.warnings,
        ...(needsApplyAfterwards ? [problem('upgrade.apply-afterwards', {})] : []),
        ...(allowsUnmanaged ? unmanaged : []),
        ...customImageWarnings(site, resultOf),
        ...(request.discardEdits ? edited : []),
        ...(minorOf(path.from) < minorOf(version) ? checkRemovedApis(cluster, version, resultOf) : []),
        ...drainFindings.warnings,
        ...(drained.length > 0 ? [...cordonedNodeWarnings(cordons), ...singleReplicaWarnings(cluster, resultOf)] : []),
        ...unready.warnings,
        ...(path.kubernetes.length + path.etcd.length > 0 ? apiOutageWarnings(cluster) : []),
        ...(backup?.warnings ?? []),
      ],
      steps: useStagedBinaries(unready.ignoreInSteps(steps), resultOf),
      cleanup,
      monitoring,
      backup: backup ? 'none' : 'required',
      notes: () => buildUpgradeNotes(path, drained.length, steps),
      recordOnSuccess: (record) => ({
        ...record,
        spec: { ...withVersion(record.spec, version), merge: site.spec.merge },
        ...(needsApplyAfterwards && { attempted: [...(record.attempted ?? []), withVersion(record.spec, version)] }),
      }),
    };
  },
};

/** Builds the `Site` (spec, host facts and bundle) as it will be after the upgrade. No node joins. */
function buildTarget(
  cluster: ObservedCluster,
  installed: readonly InstalledVersions[],
): { readonly site: Site; readonly settings: UpgradeSettings } {
  const { bundle, spec, wanted: desiredSpec = spec } = cluster;
  if (bundle === undefined) throw new Error('cannot plan the upgrade: its bundle was not opened');
  const none = new Set<never>();
  // the scope of an existing cluster in which nothing changes
  const scope = {
    kind: 'reconcile',
    joining: none,
    startedMembers: none,
    settings: none,
    brokenMasters: none,
    skippedSteps: none,
  } as const;
  const settings = upgradeSettings(
    spec,
    desiredSpec,
    oldestMinor(installed, spec.kubernetes.version),
    minorOf(bundle.kubernetes),
  );
  return { site: { ...cluster, bundle, scope, spec: withVersion(settings.spec, bundle.kubernetes) }, settings };
}

/** Sorts partly upgraded masters first, so they finish before the next drain even if etcd's leader has changed since. */
function startedMastersFirst(
  cluster: ObservedCluster,
  installed: readonly InstalledVersions[],
  version: string,
): InstalledVersions[] {
  const cordoned = new Set(listKubeNodes(cluster).flatMap((node) => (node.cordoned ? [node.name] : [])));
  const hasStarted = ({ node, kubelet }: InstalledVersions): number =>
    Number(node.master && (kubelet === version || cordoned.has(node.hostname)));
  return installed.toSorted((a, b) => hasStarted(b) - hasStarted(a));
}

/** The label of the backup that an upgrade ends with. */
const finalBackupLabel = 'upgraded';

/** The backups by stage label: one before each Kubernetes version, one before the last etcd version, and one at the end. */
function planBackups(
  cluster: ObservedCluster,
  { kubernetes, etcd }: UpgradePath,
  { skipBackup = false }: UpgradeRequest,
): Map<string, BackupFirst> {
  const labels = [...kubernetes, ...etcd.slice(-1), finalBackupLabel];
  return new Map(
    labels.map((label, index) => {
      const policy = label === finalBackupLabel ? 'if-possible' : 'required';
      const planned = backupFirst(cluster, { policy, skipBackup, firstAttemptAt: undefined, now: cluster.observed.at + index });
      const steps = planned.steps.map((step) => ({
        ...step,
        resources: step.resources.map((one) => (one.kind === 'backup' ? { ...one, label: `@${label}` } : one)),
      }));
      return [label, { ...planned, steps }];
    }),
  );
}

/**
 * Pre-pulls all images and kubeadm binaries before anything restarts. etcd's hosts do so one at a time: unpacking images stalls the
 * disk that etcd syncs to, and with two members stalled no write succeeds.
 */
function prePullStage(site: Site, installed: readonly InstalledVersions[], path: UpgradePath): Stage {
  const { spec, bundle } = site;
  const podImageNames = podImages(spec, bundle);
  const stackedVersions = spec.etcd.topology === 'stacked' ? path.etcd : [];
  const kubeadms = new Set([...path.kubernetes, ...stackedVersions.map((one) => kubeadmForEtcd(site, one)), bundle.kubernetes]);
  const members = etcdNodes({ nodes: installed.map(({ node }) => node) });
  return {
    steps: installed.map(({ node }) => {
      const previous = members[members.indexOf(node) - 1];
      const intermediateImageNames = [
        ...path.kubernetes.flatMap(controlPlaneImages),
        ...stackedVersions.map((one) => etcdImageName(site, node, one)),
      ];
      const { images } = imagesResource(bundle, archOf(node), [
        ...imagesForNode(node, spec, podImageNames),
        ...(node.master ? intermediateImageNames : []),
      ]);
      return {
        phase: 'images',
        kind: kinds.stage,
        node,
        needs: previous ? [stepId(kinds.stage, previous)] : [],
        resources: [
          { kind: 'directory', path: workDirectory, mode: 0o700 },
          // a killed run may have left the API server stopped
          ...(node.master ? [restoreApiServerManifest] : []),
          ...(node.master ? [...kubeadms].map((version) => versionedKubeadmBinary(site, node, version)) : []),
          { kind: 'images', images: [...new Map(images.map((image) => [image.name, image])).values()] },
        ],
      };
    }),
  };
}

/** Uploads the configuration that kubeadm reads when a node joins, and when it configures a kubelet. */
const uploadConfigStage = (site: Site, recorded: ClusterSpec): Stage => ({
  steps: [
    {
      phase: 'control-plane',
      kind: storeSettings,
      node: site.first,
      resources: [
        { kind: 'manifest', path: `${layout.manifests}/kubeadm-config.yaml`, content: kubeadmConfigMap(site) },
        ...(yaml(site.spec.merge.kubeadm.kubelet) === yaml(recorded.merge.kubeadm.kubelet)
          ? []
          : [
              {
                kind: 'manifest',
                path: `${layout.manifests}/kubelet-config.yaml`,
                content: kubeletConfigMap(site.spec),
              } as const,
            ]),
      ],
    },
  ],
});

/**
 * The repositories whose old images are deleted. The rest are kept: undrained pods still use the earlier pause image, and
 * workloads may use any other image.
 */
const prunedRepositories = (['apiServer', 'controllerManager', 'scheduler', 'proxy', 'coredns', 'etcd'] as const).map(
  (name) => repositories[name],
);

const finalStage = ({ spec, bundle, nodes }: Site): Stage => ({
  steps: nodes.map((node) => ({
    phase: 'hand-over',
    kind: kinds.finish,
    node,
    resources: [
      ...(node.master ? [{ kind: 'file', path: layout.applied, mode: 0o600, content: appliedSpecContent(spec) } as const] : []),
      ...(node.master ? kubeadmVersions(bundle).map((version) => ({ kind: 'absent', path: kubeadmPath(version) }) as const) : []),
      {
        ...imagesResource(bundle, archOf(node), imagesForNode(node, spec, podImages(spec, bundle))),
        supersedes: prunedRepositories,
      },
      ...removeBlobStores,
      { kind: 'absent', path: stagingDirectory },
      { kind: 'absent', path: workDirectory },
    ],
  })),
});
