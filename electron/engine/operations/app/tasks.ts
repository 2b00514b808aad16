// Carries out the tasks of an application's plan.
import type { ReleaseManifest } from '../../../../shared/bundle/release/manifest.ts';
import { imageTags, versionRollout } from '../../../../shared/cluster/apps/images.ts';
import { stateLabel, stateNamespace, stateSecretName } from '../../../../shared/cluster/apps/state.ts';
import { hasStoppedWaitingEarly, helmArgv, helmUnit } from '../../../../shared/components/application/chart/helm.ts';
import type { KubernetesObject } from '../../../../shared/model/text/kubernetes-yaml.ts';
import { annotated, asManifest, holdsData, isKept, keepAnnotation } from '../../../../shared/cluster/apps/objects.ts';
import { chartFiles } from '../../../../shared/operations/app/plan.ts';
import type { AppTask } from '../../../../shared/operations/app/tasks.ts';
import type { HelmRelease } from '../../../../shared/plan/resources/command.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { ask, requireAnswer } from '../../cluster/apps/state.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import type { ResourceContext } from '../../resources/context.ts';
import { abandonPending, editRevision } from '../../resources/helm.ts';
import { reconcile } from '../../resources/reconcile.ts';
import { rollOut } from '../../resources/rollout.ts';
import { writeSecret } from '../../resources/secret.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { concurrently } from '../../util/concurrently.ts';
import { type Chart, readRevision, removeChart, sendChart } from './charts.ts';
import { applyArgs, changeObjects, findExisting, inNamespace } from './objects.ts';
import { runTest } from './release-test.ts';
import { type AppSurvey, readRevisions } from './survey.ts';

/** What the tasks need of a release, and must not be in a plan. */
export interface TaskInputs {
  readonly release?: ReleaseManifest;
  readonly charts?: ReadonlyMap<string, Chart>;
  readonly secrets?: readonly KubernetesObject[];
  /** The uids of the application's pods before the run. */
  readonly oldPods: ReadonlySet<string>;
}

export async function performTask(
  task: AppTask,
  survey: AppSurvey,
  inputs: TaskInputs,
  context: ResourceContext,
): Promise<unknown> {
  const { node, signal } = context;
  const { name } = survey.state;
  switch (task.do) {
    case 'prepare':
      return prepare(task, node, signal);
    case 'write-secrets':
      return changeObjects(node, inputs.secrets ?? [], applyArgs, signal);
    case 'send-chart': {
      const chart = inputs.charts?.get(task.component);
      if (chart === undefined) throw new Error(`the component ${task.component} was not rendered`);
      return node.request(sendChart(chartFiles(task.component), chart), signal);
    }
    case 'remove-chart':
      return node.request(removeChart(chartFiles(task.component)), signal);
    case 'protect-data':
      return protectData(task.releases, node, signal);
    case 'stop-helm':
      for (const release of task.releases) {
        await abandonPending(helmUnit(release), release, context);
        await node.request(removeChart(chartFiles(release.name)), signal);
      }
      return undefined;
    case 'tag-images':
      return concurrently(survey.nodes, 32, (one) =>
        reconcile([imageTags(name, task.version, one.arch)], { ...context, node: one.node }),
      );
    case 'settle':
      return rollOut(versionRollout(task.version), context, {
        tags: task.replaced,
        secrets: task.secrets,
        oldPods: inputs.oldPods,
      });
    case 'test':
      return inputs.release && runTest(inputs.release, survey.helm, context);
    case 'uninstall':
      return uninstall(task, survey, context);
    case 'save-state': {
      const secret = { namespace: stateNamespace, name: stateSecretName(name), labels: { [stateLabel]: name } };
      return writeSecret(secret, Buffer.from(JSON.stringify(task.state)), context);
    }
    case 'delete-state': {
      const deletion = ask(
        node,
        'delete',
        'secret',
        stateSecretName(name),
        `--namespace=${stateNamespace}`,
        '--ignore-not-found',
      );
      return requireAnswer(node, (await node.request([deletion], signal))[0]);
    }
  }
}

async function prepare({ objects, namespaces }: Extract<AppTask, { do: 'prepare' }>, master: Node, signal: AbortSignal) {
  await changeObjects(master, objects, applyArgs, signal);
  const definitions = objects.filter(({ kind }) => kind === 'CustomResourceDefinition');
  await changeObjects(master, definitions, ['wait', '--for=condition=Established', '--timeout=120s'], signal);
  const wanted = namespaces.map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }));
  const existing = (await findExisting(master, wanted, signal)).map(({ metadata }) => metadata.name);
  const missing = wanted.filter(({ metadata }) => !existing.includes(metadata.name));
  await changeObjects(master, missing, ['create', '--validate=false'], signal);
}

const annotationColumn = (key: string): string => `{.metadata.annotations.${key.replaceAll('.', '\\.')}}`;
const dataColumns = [
  ...['{.kind}/{.metadata.name}', '{.metadata.namespace}'],
  ...['meta.helm.sh/release-namespace', 'meta.helm.sh/release-name', keepAnnotation].map(annotationColumn),
];

/** When Helm upgrades or rolls back, it reads this annotation from the object in the cluster. */
async function protectData(releases: readonly HelmRelease[], master: Node, signal: AbortSignal): Promise<void> {
  const query = ask(
    master,
    ...['get', 'persistentvolumeclaims,persistentvolumes,namespaces,customresourcedefinitions', '--all-namespaces'],
    '--selector=app.kubernetes.io/managed-by=Helm',
    `--output=jsonpath={range .items[*]}${dataColumns.join('{" "}')}{"\\n"}{end}`,
  );
  const rows = requireAnswer(master, (await master.request([query], signal))[0]).split('\n');
  const annotations = rows.flatMap((row) => {
    const [object = '', namespace = '', releaseNamespace, releaseName, policy] = row.split(' ');
    const isOwn = releases.some((one) => one.name === releaseName && one.namespace === releaseNamespace);
    const args = ['annotate', '--overwrite', `--namespace=${namespace}`, object, `${keepAnnotation}=keep`];
    return isOwn && policy !== 'keep' ? [ask(master, ...args)] : [];
  });
  for (const answer of await master.request(annotations, signal)) requireAnswer(master, answer);
}

const uninstallSeconds = 300;

async function uninstall(
  { release, keepsHistory }: Extract<AppTask, { do: 'uninstall' }>,
  survey: AppSurvey,
  context: ResourceContext,
) {
  const { node, signal } = context;
  const revisions = (await readRevisions(node, [release], signal))(release);
  const latest = revisions.at(-1);
  if (latest === undefined || (keepsHistory && latest.status === 'uninstalled')) return;
  const { objects, hooks } = await readRevision(survey, release, latest.number, signal);
  // when Helm uninstalls, it reads the annotation from the revision
  if (objects.some(holdsData)) {
    const manifest = asManifest(objects.map((one) => (holdsData(one) ? annotated(one, { [keepAnnotation]: 'keep' }) : one)));
    await editRevision(node, release, latest, (stored) => ({ ...stored, manifest }), signal);
  }
  // Helm leaves its hooks behind, and after a failed upgrade what only the deployed revision has
  const deployed = revisions.findLast((one) => one.status === 'deployed' && one !== latest);
  const earlier = await readRevision(survey, release, deployed?.number, signal);
  const argv = [
    ...helmArgv(survey.helm, release.namespace, 'uninstall', release.name),
    ...['--wait', '--cascade=foreground', `--timeout=${uninstallSeconds}s`, ...(keepsHistory ? ['--keep-history'] : [])],
  ];
  const [{ status, errors }] = await node.request([run(3 * uninstallSeconds, argv)], signal);
  const where = { host: node.host, evidence: extractEvidence(errors) };
  const unlessKept = (all: readonly KubernetesObject[]) =>
    all.filter((one) => !isKept(one)).map((one) => inNamespace(one, release.namespace));
  if (status !== 0) {
    if (!hasStoppedWaitingEarly(errors))
      throw new ProblemError(problem('command.failed', { command: 'helm uninstall', status }, where));
    await changeObjects(node, unlessKept(objects), ['wait', '--for=delete', '--timeout=150s'], signal);
  }
  const leftOver = unlessKept([...hooks, ...earlier.objects, ...earlier.hooks]);
  await changeObjects(node, leftOver, ['delete', '--ignore-not-found'], signal);
}
