import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createSentinel, readClusterView } from './cluster-view.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

test('a saved cluster is restored without the changes of an earlier test', async () => {
  const { practice: first } = await savedCluster(1, 1);
  const view = await readClusterView(first, 'master-1');
  await createSentinel(first, 'master-1');
  await first.workspace.vault.set('left-over', 'by the first');
  await first.close();

  const { practice, spec } = await savedCluster(1, 1);
  onTestFinished(() => practice.close());
  expect((await readClusterView(practice, 'master-1'))?.namespaces).toEqual(view?.namespaces);
  expect(await practice.workspace.vault.get('left-over')).toBeUndefined();
  expect(await practice.deploy({ spec })).toMatchObject({ changes: 0, result: { outcome: 'success' } });
});

test('a saved test cluster is deployed again if another process has taken one of its ports', async () => {
  const { practice: first } = await savedCluster(1, 1);
  await first.close();
  const other = createServer().listen(first.hosts.all[0]?.port, '127.0.0.1');
  onTestFinished(() => void other.close());
  // if it cannot listen, the port is taken just the same
  await once(other, 'listening').catch(() => undefined);

  const { practice, spec } = await savedCluster(1, 1);
  onTestFinished(() => practice.close());
  expect(spec.nodes).toEqual(practice.spec.nodes);
  expect(await practice.readState(spec)).toEqual({ kind: 'running' });
});
