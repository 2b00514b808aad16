// The steps that take an application from one version to another.
import { imageTags, pinnedImages, unpinOthers } from '../../cluster/apps/images.ts';
import { type AppState, type AppVersion, type InstalledComponent, qualified } from '../../cluster/apps/state.ts';
import { type Helm, helmCommand } from '../../components/application/chart/helm.ts';
import { releaseLabel, type Revision } from '../../components/application/chart/ownership.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { Arch } from '../../model/scalars.ts';
import type { KubernetesObject } from '../../model/text/kubernetes-yaml.ts';
import type { HelmRelease } from '../../plan/resources/command.ts';
import type { ImagesResource } from '../../plan/resources/images.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { type StepDraft, stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { emptyBlobStores } from '../../plan/steps/core.ts';
import type { CleanupStep } from '../operation.ts';
import { inStages } from '../planner/sequence.ts';
import { listReplacedTags } from './review.ts';
import * as kinds from './steps.ts';
import type { DeclareTask } from './tasks.ts';

export interface AppNode {
  readonly name: string;
  readonly arch: Arch;
  /** The applications' images in its containerd, under their pinned names; at least those that are still pinned. */
  readonly images: readonly { readonly name: string; readonly digest: string; readonly pinned: boolean }[];
}

/** A cluster, as far as it concerns one application. */
export interface AppSite {
  readonly state: AppState;
  /** The reachable nodes. */
  readonly nodes: readonly AppNode[];
  /** Where Helm runs. */
  readonly master: { readonly name: string };
  readonly helm: Helm & { readonly major: number };
  readonly revisionsOf: (release: HelmRelease) => readonly Revision[];
  readonly task: DeclareTask;
}

export interface AppPlan {
  readonly steps: readonly StepDraft[];
  readonly cleanup?: readonly CleanupStep<{ readonly name: string }>[];
}

/** Failed updates and returns must not push the previous version out of Helm's history. */
const historyFlags = ['--history-max', '50'];

/** Where a master has a component's chart and values while Helm needs them. Values may be secret, so that is in memory. */
export const chartFiles = (component: string, purpose = 'app') => ({
  chart: `${barqueFiles.run}/${purpose}-${component}.tgz`,
  values: `${barqueFiles.run}/${purpose}-${component}.json`,
});

/**
 * Helm 4 would stop at a field that somebody has edited by hand; Helm 3 overwrites it. At its default rate of
 * requests, its wait ends seconds after the rollout of a Deployment with ten old ReplicaSets.
 */
const applyFlags = ({ major }: AppSite['helm']): string[] =>
  major >= 4 ? ['--server-side=true', '--force-conflicts', '--qps=100'] : [];

/** A server-side apply refuses unknown fields itself, so Helm 4 need not fetch the OpenAPI documents. */
export const validationFlags = ({ major }: AppSite['helm']): string[] => (major >= 4 ? ['--disable-openapi-validation'] : []);

const wasDeployed = ({ status }: Revision): boolean => status === 'deployed' || status === 'superseded';

/** Whether Helm's next change is an installation, with its hooks. */
export const needsInstall = (revisions: readonly Revision[]): boolean =>
  revisions.at(-1)?.status === 'uninstalled' || !revisions.some(wasDeployed);

export function isInstalled({ revisionsOf }: AppSite, component: InstalledComponent): boolean {
  const latest = revisionsOf(component).at(-1);
  return latest?.status === 'deployed' && latest.label === component.revision;
}

/** The revision that a rollback of a component goes to. */
export const findGoodRevision = ({ revisionsOf }: AppSite, component: InstalledComponent): Revision | undefined =>
  revisionsOf(component).findLast(
    (one) => one.label === component.revision && (wasDeployed(one) || one.status === 'uninstalled'),
  );

/** The releases that the application has had, and that a version does not have. The last installed comes first. */
export const listDropped = (site: AppSite, version: AppVersion | undefined): HelmRelease[] =>
  site.state.releases
    .filter((one) => !version?.components.some((component) => qualified(component) === qualified(one)))
    .filter((one) => site.revisionsOf(one).length > 0 && (!version || site.revisionsOf(one).at(-1)?.status !== 'uninstalled'))
    .toReversed();

const onMaster = ({ master }: AppSite, kind: StepKind, resources: readonly Resource[], target?: HelmRelease): StepDraft[] => [
  { phase: 'application', kind, node: master, ...(target && { target }), resources },
];

const onNodes = ({ nodes }: AppSite, kind: StepKind, resourceOf: (node: AppNode) => Resource): StepDraft[] =>
  nodes.map((node) => ({
    phase: 'application',
    kind,
    node,
    resources: [resourceOf(node)],
  }));

/** A node keeps relayed layers until all nodes have them. */
function sendImages({ state, nodes }: AppSite, version: AppVersion): StepDraft[][] {
  const imports = nodes.map((node) => ({ node, resource: pinnedImages(state.name, [version], node.arch) }));
  const relayed = ({ images }: ImagesResource): Resource[] =>
    [...new Set(images.flatMap(({ digest, blobs }) => [digest, ...blobs]))].map((digest) => ({
      kind: 'absent',
      path: `${barqueFiles.state}/blobs/${digest.replace('sha256:', '')}`,
    }));
  const needed = imports.filter(({ resource }) => resource.images.length > 0);
  return [
    needed.map(({ node, resource }) => ({ phase: 'images', kind: kinds.sendImages, node, resources: [resource] })),
    needed.map(({ node, resource }) => ({ phase: 'images', kind: emptyBlobStores, node, resources: relayed(resource) })),
  ];
}

const tagImages = (site: AppSite, version: AppVersion) =>
  onNodes(site, kinds.tagImages, ({ arch }) => imageTags(site.state.name, version, arch));

function unpinImages(site: AppSite, versions: readonly (AppVersion | undefined)[]): StepDraft[] {
  const kept = versions.filter((one) => one !== undefined);
  return onNodes(site, kinds.unpinImages, ({ images }) => unpinOthers(site.state.name, kept, images));
}

const uninstallAll = (site: AppSite, version: AppVersion | undefined): StepDraft[][] =>
  listDropped(site, version).map((release) =>
    onMaster(site, kinds.uninstall, [site.task({ do: 'uninstall', release, keepsHistory: version !== undefined })], release),
  );

function installResources(site: AppSite, component: InstalledComponent): Resource[] {
  const { helm, task } = site;
  const { name, revision, timeoutSeconds } = component;
  const { chart, values } = chartFiles(name);
  // after a failed installation, an upgrade would run the wrong hooks
  const isNew = needsInstall(site.revisionsOf(component));
  const flags = [
    ...(isNew ? ['--replace'] : historyFlags),
    ...applyFlags(helm),
    ...validationFlags(helm),
    '--labels',
    `${releaseLabel}=${revision}`,
  ];
  return [
    task({ do: 'send-chart', component: name }),
    helmCommand(helm, component, {
      words: [isNew ? 'install' : 'upgrade', name, chart],
      flags: [...flags, '--values', values],
      timeoutSeconds,
    }),
    task({ do: 'remove-chart', component: name }),
  ];
}

function rollBackCommand(site: AppSite, component: InstalledComponent): Resource {
  const words = ['rollback', component.name, String(findGoodRevision(site, component)?.number)];
  const flags = [...historyFlags, ...applyFlags(site.helm)];
  return helmCommand(site.helm, component, { words, flags, timeoutSeconds: component.timeoutSeconds });
}

function withAttempt({ state, master }: AppSite, attempt: Omit<NonNullable<AppState['attempt']>, 'host'>): AppState {
  const releases = [...state.releases, ...attempt.target.components.map(({ name, namespace }) => ({ name, namespace }))];
  return {
    ...state,
    attempt: { ...attempt, host: master.name },
    releases: [...new Map(releases.map((one) => [qualified(one), one])).values()],
  };
}

function withoutAttempt(state: AppState): AppState {
  const { attempt: _, ...rest } = state;
  return rest;
}

export const planStaging = (site: AppSite, target: AppVersion): AppPlan => ({ steps: inStages(...sendImages(site, target)) });

/** For a version that runs already: only what its nodes lack, and what an interrupted run has not cleaned up. */
export function planConvergence(site: AppSite, version: AppVersion): AppPlan {
  const unpin = unpinImages(site, [version, site.state.previous]);
  return { steps: inStages(...sendImages(site, version), tagImages(site, version), ...uninstallAll(site, version), unpin) };
}

export interface Update {
  readonly target: AppVersion;
  readonly prerequisites: readonly KubernetesObject[];
  readonly namespaces: readonly string[];
  /** As `namespace/name`. */
  readonly changedSecrets: readonly string[];
  readonly hasTest: boolean;
  /** Whether a failure leads back to the current version. */
  readonly returns: boolean;
  /** Whether the target is the current version, which the cluster has drifted from. */
  readonly isRepair: boolean;
}

export function planUpdate(site: AppSite, update: Update): AppPlan {
  const { state, task, master } = site;
  const { target, prerequisites: objects, namespaces, changedSecrets, hasTest, returns, isRepair } = update;
  const { current } = state;
  const begun = withAttempt(site, { action: current ? 'update' : 'install', target, changedSecrets: [...changedSecrets] });
  const ended = { ...withoutAttempt(begun), current: target, previous: isRepair ? state.previous : current };
  const replaced = listReplacedTags(current, target);
  const preparation = [
    task({ do: 'protect-data', releases: begun.releases }),
    task({ do: 'prepare', objects, namespaces }),
    task({ do: 'write-secrets' }),
  ];
  const steps = inStages(
    ...sendImages(site, target),
    onMaster(site, kinds.begin, [task({ do: 'save-state', state: begun })]),
    [...onMaster(site, kinds.prepare, preparation), ...tagImages(site, target)],
    ...target.components
      .filter((component) => !isInstalled(site, component))
      .map((component) => onMaster(site, kinds.installComponent, installResources(site, component), component)),
    onMaster(site, kinds.settle, [task({ do: 'settle', version: target, replaced, secrets: changedSecrets })]),
    hasTest ? onMaster(site, kinds.test, [task({ do: 'test' })]) : [],
    onMaster(site, kinds.record, [task({ do: 'save-state', state: ended })]),
    ...uninstallAll(site, target),
    unpinImages(site, [target, ended.previous]),
  );
  if (current === undefined || !returns) return { steps };
  const onFailure = { ifStarted: stepId(kinds.begin, master), unlessSucceeded: stepId(kinds.record, master) };
  // a component that only the failed version has stays: nothing is uninstalled to recover
  const resources = [
    task({ do: 'stop-helm', releases: begun.releases }),
    task({ do: 'protect-data', releases: begun.releases }),
    task({ do: 'tag-images', version: current }),
    ...current.components.toReversed().map((component) => rollBackCommand(site, component)),
    task({ do: 'settle', version: current, replaced, secrets: changedSecrets }),
    task({ do: 'save-state', state: withoutAttempt(begun) }),
  ];
  const timeoutSeconds = current.components.reduce((sum, component) => sum + 2 * component.timeoutSeconds, 300);
  return {
    steps,
    cleanup: [
      { phase: 'application', kind: kinds.goBack, node: master, resources, ...onFailure, timeoutSeconds, awaitsHost: true },
    ],
  };
}

/** @param target the current version if an update is unfinished, or else the previous one */
export function planRollback(site: AppSite, target: AppVersion, requestedAt: string): AppPlan {
  const { state, task } = site;
  const { attempt, current, previous, releases } = state;
  // an unfinished update stays recorded as such, until its rollback has succeeded
  const begun = attempt
    ? { ...state, attempt: { ...attempt, host: site.master.name } }
    : withAttempt(site, { action: 'rollback', target, changedSecrets: [] });
  const kept = target === current ? previous : undefined;
  const ended = { ...withoutAttempt(begun), current: target, previous: kept, rolledBack: requestedAt };
  const replaced = listReplacedTags(target === current ? attempt?.target : current, target);
  return {
    steps: inStages(
      ...sendImages(site, target),
      onMaster(site, kinds.stop, [
        task({ do: 'save-state', state: begun }),
        task({ do: 'stop-helm', releases }),
        task({ do: 'protect-data', releases }),
      ]),
      tagImages(site, target),
      ...target.components
        .toReversed()
        .map((component) => onMaster(site, kinds.rollBackComponent, [rollBackCommand(site, component)], component)),
      onMaster(site, kinds.settle, [task({ do: 'settle', version: target, replaced, secrets: attempt?.changedSecrets ?? [] })]),
      onMaster(site, kinds.record, [task({ do: 'save-state', state: ended })]),
      ...uninstallAll(site, target),
      unpinImages(site, [target, kept]),
    ),
  };
}

export function planRemoval(site: AppSite, target: AppVersion): AppPlan {
  const { state, task } = site;
  const begun = withAttempt(site, { action: 'remove', target, changedSecrets: [] });
  return {
    steps: inStages(
      onMaster(site, kinds.stop, [task({ do: 'save-state', state: begun }), task({ do: 'stop-helm', releases: state.releases })]),
      ...uninstallAll(site, undefined),
      unpinImages(site, []),
      onMaster(site, kinds.record, [task({ do: 'delete-state' })]),
    ),
  };
}
