import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { createSentinel, readClusterView } from './cluster-view.fixture.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const masters = ['master-1', 'master-2', 'master-3'];

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

const onHost = (host: string) => practice.onHost(host);
const collectCodes = async (work: Promise<unknown>): Promise<readonly string[]> => {
  const error: unknown = await work.then(() => expect.unreachable()).catch((caught: unknown) => caught);
  return error instanceof ProblemError ? error.problems.map(({ code }) => code) : [String(error)];
};

describe.each(['external', 'stacked'] as const)('a cluster with %s etcd whose certificates have all expired', (topology) => {
  beforeEach(async () => {
    ({ practice, spec } = await savedCluster(3, 1, { topology }));
    await createSentinel(practice, 'master-1');
  });

  it.each(['while it runs', 'while it was without power'])(
    'is repaired by a renewal and keeps its data if they expired %s',
    async (when) => {
      const hosts = [...masters, 'worker-1'];
      const before = await readClusterView(practice, 'master-2');
      const isOff = when === 'while it was without power';
      if (isOff) for (const host of hosts) onHost(host).cutPower();
      for (const host of hosts) onHost(host).expireCertificates();
      if (isOff) for (const host of hosts) await onHost(host).start();

      const kubelet = await practice.run('master-3', 'systemctl', 'is-active', layout.kubeletUnit);
      expect(kubelet.output).toBe(isOff ? 'failed\n' : 'active\n');
      expect((await practice.readState(spec)).kind).toBe('locked-out');
      expect(await collectCodes(practice.deploy({ spec }))).toEqual(['cluster.locked-out']);
      expect(await practice.renew({ spec })).toMatchObject({ outcome: 'success', problems: [] });
      expect((await practice.readState(spec)).kind).toBe('running');
      const after = await readClusterView(practice, 'master-2');
      expect([after?.uid, after?.namespaces]).toEqual([before?.uid, before?.namespaces]);
      expect((await practice.deploy({ spec })).changes).toBe(0);
    },
  );

  it('is repaired by a second renewal if the first was interrupted before the kubelets got their certificates', async () => {
    for (const host of masters) onHost(host).cutPower();
    for (const host of masters) onHost(host).expireCertificates();
    for (const host of masters) await onHost(host).start();
    const abort = new AbortController();
    const observer = (event: RunEvent) => {
      if (event.type === 'resource-changed' && event.what.endsWith('/apiserver.crt')) abort.abort();
    };
    expect((await practice.renew({ spec, observer, signal: abort.signal })).outcome).toBe('cancelled');
    expect(['unresponsive', 'locked-out']).toContain((await practice.readState(spec)).kind);
    expect(await practice.renew({ spec })).toMatchObject({ outcome: 'success', problems: [] });
    expect((await practice.readState(spec)).kind).toBe('running');
  });

  it('is renewed on all masters at once even if only two have expired, since a rolling renewal would stall', async () => {
    for (const host of masters.slice(0, 2)) onHost(host).expireCertificates();
    expect(await practice.renew({ spec })).toMatchObject({ outcome: 'success', problems: [] });
    expect((await practice.readState(spec)).kind).toBe('running');
  });
});
