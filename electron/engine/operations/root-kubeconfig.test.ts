import { expect, onTestFinished, test } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';

const path = '/root/.kube/config';
const timeout = 120_000;
const success = { outcome: 'success' };

test('root on a master can run kubectl, also after a renewal, until a reset', { timeout }, async () => {
  const { practice, spec } = await savedCluster(1, 1);
  onTestFinished(() => practice.close());
  const master = practice.onHost('master-1');
  const before = master.readFile(path);
  expect(practice.onHost('worker-1').listDiskContents().join()).not.toContain('/root/.kube');
  expect(await practice.renew({ spec })).toMatchObject(success);
  expect(master.readFile(path)).not.toBe(before);
  expect(master.readFile(path)).toBe(master.readFile(layout.adminConf));
  expect(await practice.run('master-1', 'kubectl', 'get', 'nodes')).toMatchObject({ status: 0 });
  expect(await practice.operate({ operation: 'reset', cluster: spec.name }, { spec })).toMatchObject(success);
  expect(master.listDiskContents().join()).not.toContain('/root/.kube');
});

test(
  'a master without root’s kubeconfig, as earlier releases left it, has no finding and gets no change',
  { timeout },
  async () => {
    const { practice, spec } = await savedCluster(1, 1);
    onTestFinished(() => practice.close());
    const findings = async () => (await practice.readStatus(spec)).health?.findings.map(({ problem }) => problem.code);
    const before = await findings();
    practice.onHost('master-1').removeFile('/root/.kube');
    expect(await findings()).toEqual(before);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    expect(practice.onHost('master-1').readFile(path)).toBeUndefined();
  },
);

test('the site’s own kubeconfig for root survives a deployment and a reset', { timeout }, async () => {
  const variant = { name: 'own kubeconfig', prepare: (hosts: Practice) => hosts.onHost('master-1').writeFile(path, 'theirs') };
  const { practice, spec } = await savedCluster(1, 0, { variant });
  onTestFinished(() => practice.close());
  expect(practice.onHost('master-1').readFile(path)).toBe('theirs');
  expect(await practice.operate({ operation: 'reset', cluster: spec.name }, { spec })).toMatchObject(success);
  expect(practice.onHost('master-1').readFile(path)).toBe('theirs');
});
