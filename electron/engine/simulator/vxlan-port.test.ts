import { expect, onTestFinished, test } from 'vitest';
import { clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { practise } from './practise.fixture.ts';

test.each(['flannel', 'calico'])('behind firewalls, a cluster with %s moves to another VXLAN port', async (kind) => {
  const practice = await practise(1, 1, 1000, 'memory');
  onTestFinished(() => practice.close());
  for (const { name } of practice.hosts.all) practice.harm(name).raiseFirewall('firewalld');
  const specWith = (plugin: object) => clusterSpec.parse({ ...practice.spec, network: { ...practice.spec.network, plugin } });
  const success = { outcome: 'success', problems: [] };

  expect((await practice.deploy({ spec: specWith({ kind }) })).result).toMatchObject(success);
  const spec = specWith({ kind, port: 4790 });
  const moved = await practice.deploy({ spec });
  expect(moved.result).toMatchObject(success);
  expect(moved.changes).toBeGreaterThan(0);
  expect(await practice.deploy({ spec })).toMatchObject({ changes: 0, result: success });
});
