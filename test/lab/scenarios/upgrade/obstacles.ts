import assert from 'node:assert/strict';
import { bundle, onNode } from '../../lab.ts';
import { changesBetween, readFootprints, runtimePaths } from '../footprint.ts';
import type { Kubectl } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { applyObjects, disruptionBudget, image, webDeployment } from './workload.ts';
import { until } from '../until.ts';

/**
 * Creates obstacles to an upgrade, checks that dry runs report them, and removes them.
 * @param path the bundle for the whole upgrade path to `newest`
 */
export async function checkDryRunFindsObstacles(
  stage: Stage,
  { operator, nodes }: Cluster,
  kubectl: Kubectl,
  path: string,
  newest: string,
): Promise<void> {
  const { lab, say, signal } = stage;
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const onWorker = {
    nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['w1'] }] }],
  };
  const volume = {
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteOnce'],
    local: { path: '/tmp' },
    nodeAffinity: { required: onWorker },
  };
  await applyObjects(
    kubectl,
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'bare' },
      spec: { terminationGracePeriodSeconds: 0, containers: [{ name: 'bare', image, command: ['sleep', '9999'] }] },
    },
    webDeployment('lonely', 1, { volumes: [{ name: 'scratch', emptyDir: {} }] }),
    disruptionBudget('lonely', 1),
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'local' },
      spec: { ...volume, claimRef: { namespace: 'default', name: 'data' } },
    },
  );
  await kubectl(['rollout', 'status', 'deployment/lonely', '--timeout=120s']);
  await onNode(lab, 'm1', `cp -p ${manifest} /tmp/saved.yaml && echo '# edited' >>${manifest}`);
  const names = nodes.map(({ name }) => name);
  const before = await readFootprints(stage, names, runtimePaths);
  const dryRun = async (one: string, ...flags: string[]) => {
    const { problems, warnings } = await operator.operate(['upgrade', '-b', one, '--dry-run', ...flags]).ended;
    return [...problems, ...warnings.map(({ problem }) => problem)].map(({ code }) => code);
  };
  const reportedCodes = new Set<string>([
    ...(await dryRun(await bundle(lab, newest, say, signal))),
    ...(await dryRun(await bundle(lab, '1.30.3', say, signal))),
    ...(await dryRun(path, '--service', 'default/shpo')),
    ...(await dryRun(path, '--lose-pods', '--discard-edits')),
  ]);
  const changes = changesBetween(before, await readFootprints(stage, names, runtimePaths));
  await onNode(
    lab,
    'w1',
    'systemd-run --quiet --on-active=15 --timer-property=AccuracySec=1 systemctl start ssh; systemctl stop ssh',
  );
  for (const code of await dryRun(path)) reportedCodes.add(code);
  await until('w1 answers again', 120, () => onNode(lab, 'w1', 'echo yes').catch(() => undefined), signal);
  await onNode(lab, 'm1', `cp -p /tmp/saved.yaml ${manifest}`);
  await kubectl(['delete', 'pod/bare', 'deployment/lonely', 'pdb/lonely', 'pv/local']);
  const expectedCodes = [
    'upgrade.bundle-lacks',
    'upgrade.downgrade',
    'monitor.no-service',
    'node.unavailable',
    'upgrade.edited-manifests',
    'upgrade.single-replicas',
    'leave.bare-pods',
    'leave.budget',
    'leave.scratch',
    'leave.local-volumes',
  ];
  assert.deepEqual([expectedCodes.filter((code) => !reportedCodes.has(code)), changes], [[], []], [...reportedCodes].join());
}
