import assert from 'node:assert/strict';
import { layout } from '../../../../shared/model/layout.ts';
import { onNode } from '../../lab.ts';
import { changedSteps, expectSuccess } from '../deploy.ts';
import { checkHealthy, formatFinding, readHealth } from '../health/status.ts';
import { readStartTimes } from '../in-use/cluster-state.ts';
import type { Stage } from '../stage.ts';
import type { Cluster } from '../verify-cluster.ts';
import { whileWriting } from '../while-writing.ts';

const kubeletEdit = 'maxPods: 99';

export async function editKubelet({ lab }: Stage): Promise<void> {
  await onNode(lab, 'w1', `echo '${kubeletEdit}' >>${layout.kubeletConfig} && systemctl restart kubelet`);
}

export async function assertKubeletEdited({ lab }: Stage): Promise<void> {
  await onNode(lab, 'w1', `grep -qx '${kubeletEdit}' ${layout.kubeletConfig}`);
}

export async function checkRepairs(stage: Stage, { operator, topology }: Cluster): Promise<void> {
  const { lab, step } = stage;
  const isStacked = topology === 'stacked';
  const started = await readStartTimes(lab, ['m1']);
  await step('masters and a worker lose files, and status names them', async () => {
    await onNode(lab, 'm2', `cd ${layout.staticPods} && rm kube-scheduler.yaml keepalived.yaml && : >kube-apiserver.yaml`);
    if (isStacked) await onNode(lab, 'm3', `: >${layout.staticPods}/etcd.yaml && rm ${layout.kubeletFlags}`);
    await onNode(lab, 'w1', `: >${layout.kubeletConfig} && rm ${layout.containerdConfig} && systemctl restart kubelet`);
    const { findings } = await readHealth(stage, operator);
    assert.equal(findings.filter(({ problem }) => problem.code === 'drift.file-lost').length, isStacked ? 7 : 5);
  });
  await step('barque repair', () => expectSuccess(operator.operate(['repair']).ended));
  await stage.check('the intact master was not restarted', async () =>
    assert.deepEqual(await readStartTimes(lab, ['m1']), started),
  );
}

/** Brings a cluster up to date: first what needs no restart, then the rest under a writing client. */
export async function checkConverges(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, check, say } = stage;
  const { operator, nodes } = cluster;
  await check('--yes alone restarts nothing', async () => {
    const names = nodes.map(({ name }) => name);
    const before = await readStartTimes(lab, names);
    say(`        written without consent: ${changedSteps(await expectSuccess(operator.run('apply'))).join(', ')}`);
    assert.deepEqual(await readStartTimes(lab, names), before);
  });
  const consenting = operator.with({ flags: ['--allow-restarts'] });
  await whileWriting(stage, cluster, 'apply --allow-restarts', () => expectSuccess(consenting.run('apply')));
  await check('a second apply changes nothing', async () =>
    assert.deepEqual(changedSteps(await expectSuccess(consenting.run('apply'))), []),
  );
  await checkHealthy(stage, cluster, 'converged', 60);
  await check('nothing is outdated', async () => {
    const { findings } = await readHealth(stage, operator);
    const outdated = findings.filter(({ problem }) => /^drift\.(outdated|defaults|edit-meets)/.test(problem.code));
    assert.deepEqual(outdated.map(formatFinding), []);
  });
}
