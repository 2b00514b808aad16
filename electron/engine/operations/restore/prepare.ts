import type { Part } from '../../../../shared/health/outdated/part.ts';
import { restoreOperation } from '../../../../shared/operations/restore/definition.ts';
import type { RestoreRequest } from '../../../../shared/operations/restore/request.ts';
import { chooseSurvivor } from '../../../../shared/operations/restore/survivors.ts';
import { localCommandLine } from '../../../../shared/model/text/shell-quoting.ts';
import type { Finding } from '../../../../shared/preflight/check.ts';
import { type Problem, problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { listReplicaHosts } from '../../cluster/replicas.ts';
import { listBackups, readBackupEntry } from '../../workspace/backups/backups.ts';
import { latestDeployRequest } from '../../workspace/journal/run-request.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { prepareClusterOperation } from '../cluster-operation.ts';
import { listLeftOutdated } from '../health.ts';
import type { Prepare } from '../prepared-run.ts';
import { copyNewestSnapshot } from './copy-snapshot.ts';

/** Lets a restore choose among the survivors' snapshots, and end with what is left to do. */
export const prepareRestore: Prepare<RestoreRequest> = async (request, context, signal) => {
  const { damage } = (request.backup === undefined ? undefined : await readBackupEntry(context.workspace, request.backup)) ?? {};
  if (damage) throw new ProblemError(damage);
  const { restore } = await import('../../../../shared/operations/restore/restore.ts');
  const { intent, deployment, ...prepared } = await prepareClusterOperation(restoreOperation, restore, request, context, signal);
  const { workspace, fleet, recordTransition } = deployment;
  const { requestedAt, excluded } = intent;
  const known = { seen: recordTransition.atBegin.seen, backups: await listBackups(workspace) };
  const copy = copyNewestSnapshot(fleet, requestedAt, recordTransition.atBegin, ({ etcdHosts, data }) =>
    chooseSurvivor(etcdHosts, data, known),
  );
  // a minority that returns is rebuilt by a repair, and need not be replaced
  const mustReplace = 2 * excluded.length >= listReplicaHosts(recordTransition.atBegin).length;
  return {
    ...prepared,
    deployment: {
      ...deployment,
      warnings: withoutSymptoms(deployment.warnings),
      extension: { handlers: { 'newest-snapshot': copy } },
      findNotices: async (abort) => [
        ...(mustReplace ? [await describeReplacement(workspace, excluded)] : []),
        ...(request.backup === undefined ? [] : await listLeftOutdated(deployment, recordTransition.atBegin, isInEtcd, abort)),
      ],
    },
  };
};

const isInEtcd = ({ isClusterWide }: Part): boolean => isClusterWide === true;

const symptomsOfLostQuorum: readonly Problem['code'][] = [
  'health.quorum-lost',
  'health.etcd-member-down',
  'health.api-down',
  'health.single-point',
];

/** The lost quorum is why there is a restore. Its findings would bury the warnings about the data. */
function withoutSymptoms(warnings: readonly Finding[]): readonly Finding[] {
  const isSymptom = ({ problem: { code, params } }: Finding) =>
    symptomsOfLostQuorum.includes(code) ||
    (code === 'health.path-blocked' && params['kind'] === 'api') ||
    (code === 'health.component-down' && params['component'] === 'kube-apiserver');
  return warnings.some((one) => one.problem.code === 'health.quorum-lost') ? warnings.filter((one) => !isSymptom(one)) : warnings;
}

async function describeReplacement(workspace: Workspace, nodes: readonly string[]): Promise<Problem> {
  const { bundle = '' } = (await workspace.readDraft().catch(() => undefined)) ?? {};
  const path = bundle || ((await latestDeployRequest(workspace))?.bundle ?? 'BUNDLE');
  return problem('restore.replace-masters', { nodes, flags: localCommandLine(['-w', workspace.dir, '-b', path]) });
}
