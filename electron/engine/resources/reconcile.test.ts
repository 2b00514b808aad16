import { gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import { secret } from '../../../shared/model/content.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { reconcile } from './reconcile.ts';
import type { ResourceEvent } from './context.ts';
import { kindOf } from './kind-of.ts';
import { observeAll } from './observe.ts';
import { type ReconcileFixture, createReconcileFixture, firstProblemOf, sha256 } from './reconciling.fixture.ts';

let node: ReconcileFixture['node'];
let context: ReconcileFixture['context'];
let events: ReconcileFixture['events'];
let healthChecksRun: ReconcileFixture['healthChecksRun'];
let blob: ReconcileFixture['blob'];
let states: ReconcileFixture['states'];
beforeEach(() => {
  ({ node, context, events, healthChecksRun, blob, states } = createReconcileFixture());
});

const eventSubjects = (type: ResourceEvent['type']) =>
  events.flatMap((event) => (event.type === type && 'what' in event ? [event.what] : []));

describe('reconciling a host', () => {
  const unit = '/etc/systemd/system/x.service';
  const allResources = (binary: { digest: string; installed: string; size: number }): Resource[] => [
    { kind: 'directory', path: '/etc/etcd/pki', mode: 0o755 },
    { kind: 'file', path: '/etc/x.conf', mode: 0o600, content: ['key: ', secret('k')] },
    { kind: 'text-block', path: '/etc/hosts', block: 'barque', lines: ['10.0.0.1 m1'] },
    { kind: 'swap-off' },
    { kind: 'hostname', hostname: 'm1' },
    { kind: 'module', name: 'br_netfilter' },
    { kind: 'sysctl', key: 'net.ipv4.ip_forward', value: '1' },
    { kind: 'absent', path: '/etc/old' },
    { kind: 'link', path: '/usr/local/bin/kubectl', to: '/opt/barque/bin/kubectl', unlessPresent: true },
    { kind: 'binary', path: '/opt/barque/bin/kubectl', blob: { ...binary, compression: 'gzip' }, installed: binary.installed },
    { kind: 'binary', path: '/opt/barque/bin/kubeadm', blob: { ...binary, compression: 'gzip' }, installed: binary.installed },
    { kind: 'file', path: unit, mode: 0o644, content: '[Service]\n' },
    { kind: 'service', unit: 'x.service', started: true, watch: [unit, '/etc/x.conf'] },
  ];
  const binary = () => {
    const zipped = gzipSync('the program');
    return { digest: blob(zipped), size: zipped.length, installed: sha256('the program') };
  };
  beforeEach(() => {
    node.put('/etc/hosts', '127.0.0.1 localhost');
    node.put('/etc/fstab', '/dev/a / ext4 defaults 0 1\n/dev/b none swap sw 0 0\n');
    node.put('/proc/swaps', 'Filename Type Size Used Priority\n/dev/b partition 1 0 -2\n');
    node.put('/etc/hostname', 'old\n');
    node.put('/etc/old', 'x');
    node.sysctls.set('net/ipv4/ip_forward', '0').set('kernel/hostname', 'old');
  });

  it('applies changes once, and then needs one round trip to confirm that nothing differs', async () => {
    const resources = allResources(binary());
    expect(await states(resources)).toEqual(resources.map(() => 'unsatisfied'));
    expect(await reconcile(resources, context)).toBe('changed');
    node.trips.length = 0;
    expect(await reconcile(resources, context)).toBe('satisfied');
    expect(node.trips).toHaveLength(1);
    expect(node.text('/etc/x.conf')).toBe('key: value of k');
    expect(node.text('/etc/hosts')).toContain('127.0.0.1 localhost\n# BEGIN barque');
    expect(node.text('/etc/fstab')).toBe('/dev/a / ext4 defaults 0 1\n/dev/b none swap sw,noauto,x-barque.disabled 0 0\n');
    expect(node.text('/opt/barque/bin/kubeadm')).toBe('the program');
  });

  it('masks the units that would turn swap on again, and reloads systemd', async () => {
    const unit = 'dev-zram0.swap';
    const path = `/etc/systemd/system/${unit}`;
    const load = () => (node.files.get(path)?.type === 'link' ? 'masked' : 'loaded');
    node.run = () => ({
      status: 0,
      output: `Id=${unit}\nLoadState=${load()}\nFragmentPath=/run/systemd/generator/${unit}\nSourcePath=\n`,
    });
    node.put('/proc/swaps', 'Filename Type Size Used Priority\n');
    expect(await reconcile([{ kind: 'swap-off' }], context)).toBe('changed');
    expect(node.files.get(path)).toEqual({ type: 'link', to: '/dev/null' });
    expect(node.trips.flat()).toContain('swapoff');
  });

  it('keeps a GPT swap partition off on a host whose swap entry an earlier version commented out', async () => {
    const before = '# off for Kubernetes (Barque): UUID=1 none swap sw 0 0\n';
    node.put('/etc/fstab', before);
    node.put('/proc/swaps', 'Filename Type Size Used Priority\n');
    node.run = () => ({
      status: 0,
      output: /^[^#\n]* swap /m.test(node.text('/etc/fstab') ?? '') ? '' : 'Partition=dev-vda3.swap\nWhat=/dev/vda3\n',
    });
    expect(await reconcile([{ kind: 'swap-off' }], context)).toBe('changed');
    expect(node.text('/etc/fstab')).toBe(`${before}/dev/vda3 none swap noauto,x-barque.added 0 0\n`);
  });

  it('uploads each blob once, and applies and observes adjacent quick resources in one round trip', async () => {
    const resources = allResources(binary());
    await reconcile(resources, context);
    // observe everything; send content; quick resources; observe the service; start it
    expect(node.trips).toHaveLength(5);
    expect(node.trips[1]).toEqual(['blob']);
    expect(node.trips[2]?.filter((verb) => verb === 'install')).toHaveLength(2);
  });

  it('reports when each resource is being changed and when it is up to date', async () => {
    const resources = allResources(binary());
    await reconcile(resources, context);
    expect(eventSubjects('resource-changing')).toEqual(eventSubjects('resource-changed'));
    expect(eventSubjects('resource-changed')).toContain('file /etc/x.conf');
    expect(events.find((e) => e.type === 'step-progress')).toMatchObject({ sent: gzipSync('the program').length });
  });

  it('changes only what differs', async () => {
    const resources = allResources(binary());
    await reconcile(resources, context);
    node.sysctls.set('net/ipv4/ip_forward', '0');
    events.length = 0;
    expect(await reconcile(resources, context)).toBe('changed');
    expect(eventSubjects('resource-changed')).toEqual(['sysctl net.ipv4.ip_forward']);
  });

  it('restarts a service after a change of a watched file, unless it already runs with that content', async () => {
    const resources = allResources(binary());
    await reconcile(resources, context);
    node.put(unit, 'changed by somebody');
    const wrong = (await observeAll(resources, context)).filter((j) => j.state === 'unsatisfied');
    expect(wrong.map((j) => j.resource.kind)).toEqual(['file', 'service']);
    events.length = 0;
    await reconcile(resources, context);
    expect(eventSubjects('resource-changed')).toEqual([`file ${unit}`]);
    await reconcile(
      resources.map((r) => (r.kind === 'file' && r.path === unit ? { ...r, content: '[Service]\nNice=1\n' } : r)),
      context,
    );
    expect(eventSubjects('resource-changed')).toEqual([`file ${unit}`, `file ${unit}`, 'service x.service']);
  });

  it('stops and removes a service that is no longer wanted', async () => {
    await reconcile(allResources(binary()), context);
    const unwanted: Resource[] = [{ kind: 'no-service', unit: 'x.service' }];
    expect(await states(unwanted)).toEqual(['unsatisfied']);
    expect(await reconcile(unwanted, context)).toBe('changed');
    expect(await states(unwanted)).toEqual(['satisfied']);
    expect(node.files.has(unit)).toBe(false);
  });

  it("names the resource that the host refuses, with the host's output", async () => {
    node.failing.set('sysctl', 'Read-only file system');
    expect(await firstProblemOf(reconcile(allResources(binary()), context))).toMatchObject({
      code: 'resource.failed',
      host: 'm1',
      params: { resource: 'sysctl net.ipv4.ip_forward' },
      evidence: ['Read-only file system'],
    });
  });

  it('verifies that a change was made', async () => {
    node.ignoring.add('sysctl');
    expect(await firstProblemOf(reconcile(allResources(binary()), context))).toMatchObject({
      code: 'resource.not-in-place',
      params: { resource: 'sysctl net.ipv4.ip_forward', aspect: 'value', found: '0', wanted: '1' },
    });
  });

  it('runs a health check each time, and does not count it as a change', async () => {
    const healthCheck: Resource = {
      kind: 'health-check',
      check: { name: 'system-pods-ready', namespaces: ['kube-system'] },
      timeoutSeconds: 1,
    };
    expect(await reconcile([healthCheck], context)).toBe('satisfied');
    expect(healthChecksRun).toEqual(['system-pods-ready']);
  });

  it('never shows a secret in a diff', async () => {
    node.put('/etc/x.conf', 'key: value of an older k', 0o600);
    const resourceDiffs = await observeAll(allResources(binary()), context);
    const diffs = await Promise.all(resourceDiffs.map(async ({ resource }) => kindOf(resource).diff?.(resource, context)));
    expect(diffs[1]).toBe('(secret content differs)');
    expect(JSON.stringify([resourceDiffs, diffs])).not.toContain('value of');
    expect(diffs[2]).toBe('@@ line 1 @@\n+10.0.0.1 m1');
  });
});
