import { afterEach, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { reportText } from '../../../shared/reports/report.ts';
import { healthy } from '../../../shared/reports/report.fixture.ts';
import { gatherReport } from '../reports/export/report.ts';
import type { FaultInjector } from './fault-injector.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

it('certificate renewal skips an unreachable worker, even if it is resumed after the worker is back', async () => {
  ({ practice } = await savedCluster(3, 1));
  practice.onHost('worker-1').cutPower();
  const abort = new AbortController();
  const cancelled = await practice.renew({
    signal: abort.signal,
    observer: (event) => {
      if (event.type === 'step-finished' && event.step === 'take-part/master-1') abort.abort();
    },
  });
  expect(cancelled.outcome).toBe('cancelled');
  await practice.onHost('worker-1').start();

  expect(await practice.renew()).toMatchObject({ outcome: 'success', problems: [] });
  // no certificate was made for it, and the kubelet may have renewed its own since the workspace saved a copy
  expect(practice.onHost('worker-1').readFile(`${layout.kubeletPki}/kubelet-client-renewed.pem`)).toBeUndefined();
  expect(practice.onHost('master-1').readFile(`${layout.kubeletPki}/kubelet-client-renewed.pem`)).toBeDefined();
});

it.each<[string, (host: FaultInjector) => void]>([
  ['has a master’s host name', (host) => host.rename('master-1')],
  [
    'claims to belong to another cluster',
    (host) => host.writeFile(`${layout.state}/cluster`, '0b6f3c52-7a59-4a5e-9f0c-3d1f6f0a9e11\n'),
  ],
])('renewal skips a worker that %s, renews the other nodes, and names the worker in the report', async (_, injectFault) => {
  ({ practice } = await savedCluster(1, 2));
  injectFault(practice.onHost('worker-1'));
  expect(await practice.renew()).toMatchObject({ outcome: 'success', problems: [] });
  const isRenewed = (host: string) =>
    practice.onHost(host).readFile(`${layout.kubeletPki}/kubelet-client-renewed.pem`) !== undefined;
  expect(['master-1', 'worker-1', 'worker-2'].filter(isRenewed)).toEqual(['master-1', 'worker-2']);
  const report = await gatherReport(practice.workspace, practice.spec, healthy, new AbortController().signal);
  expect(reportText(report, 'en')).toContain('Excluded: worker-1: ');
});

it('certificate renewal is refused while a master is reachable but its etcd member is down', async () => {
  ({ practice } = await savedCluster(3, 0));
  practice.onHost('master-2').stopUnit(layout.etcdUnit);
  await expect(practice.renew()).rejects.toMatchObject({ problems: [{ code: 'cluster.master-silent' }] });
  await practice.onHost('master-2').startUnit(layout.etcdUnit);
  expect(await practice.renew()).toMatchObject({ outcome: 'success' });
});
