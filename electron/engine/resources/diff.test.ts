import { describe, expect, it } from 'vitest';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { ServiceResource } from '../../../shared/plan/resources/service.ts';
import type { UnitState } from '../node/verbs.ts';
import { diffResource } from './diff.ts';
import { queryKey, type ObservedState } from './probes.ts';
import { watchedFilesDigest } from './service-state.ts';
import { swapOff } from './swap-off.ts';
import { barqueLayout } from '../../../shared/model/layout.ts';

const emptyState: ObservedState = {
  paths: new Map(),
  files: new Map(),
  sysctls: new Map(),
  modules: new Map(),
  units: new Map(),
  commands: new Map(),
  runs: new Map(),
  images: new Map(),
  leftovers: new Map(),
};
const differences = (resource: Resource, observed: Partial<ObservedState>) =>
  diffResource(resource, { layout: barqueLayout, observed: { ...emptyState, ...observed }, contents: new Map() }).detail.map(
    (d) => `${d.aspect}: ${d.found} -> ${d.wanted}`,
  );
const owned = { uid: 0, gid: 0, changed: 1000 };
const file = (path: string, changed = 1000) =>
  [path, { type: 'file', mode: 0o644, digest: 'sha256:1', size: 1, ...owned, changed }] as const;

describe('a directory', () => {
  const resource: Resource = { kind: 'directory', path: '/var/lib/etcd', mode: 0o700 };

  it('may be a symlink to a directory', () => {
    expect(
      differences(resource, { paths: new Map([['/var/lib/etcd/.', { type: 'directory', mode: 0o700, ...owned }]]) }),
    ).toEqual([]);
  });

  it('has the right mode, and root as its owner', () => {
    const paths = new Map([['/var/lib/etcd/.', { type: 'directory', mode: 0o755, ...owned, uid: 1000 } as const]]);
    expect(differences(resource, { paths })).toEqual(['mode: 0755 -> 0700', 'owner: 1000:0 -> 0:0']);
  });
});

describe('a file that must not replace an existing one', () => {
  const resource: Resource = {
    kind: 'file',
    path: '/etc/kubernetes/kubelet.conf',
    mode: 0o600,
    content: 'ours',
    unlessPresent: true,
  };

  it('needs a change only if it is missing; an existing file is left alone', () => {
    const contents = new Map([[resource, Buffer.from('ours')]]);
    const foundWith = (paths: ObservedState['paths']) =>
      diffResource(resource, { layout: barqueLayout, observed: { ...emptyState, paths }, contents }).detail.map((d) => d.found);
    expect(foundWith(new Map())).toEqual(['missing']);
    expect(foundWith(new Map([file(resource.path)]))).toEqual([]);
  });
});

describe('a symlink', () => {
  const resource = (unlessPresent: boolean): Resource => ({
    kind: 'link',
    path: '/etc/crictl.yaml',
    to: '/etc/barque/crictl.yaml',
    unlessPresent,
  });

  it('replaces an existing file, unless `unlessPresent` is set', () => {
    const paths = new Map([file('/etc/crictl.yaml')]);
    expect(differences(resource(true), { paths })).toEqual([]);
    expect(differences(resource(false), { paths })).toEqual(['type: file -> link']);
  });
});

describe('a sysctl', () => {
  it('is compared ignoring differences in whitespace', () => {
    const resource: Resource = { kind: 'sysctl', key: 'net.ipv4.ip_local_port_range', value: '32768\t60999' };
    expect(differences(resource, { sysctls: new Map([[resource.key, '32768 60999']]) })).toEqual([]);
    expect(differences(resource, {})).toEqual(['value: no such setting -> 32768 60999']);
  });
});

describe('a sysctl with a minimum value', () => {
  const resource: Resource = { kind: 'sysctl', key: 'fs.file-max', value: '1000000', atLeast: true };
  const differencesAt = (found: string) => differences(resource, { sysctls: new Map([[resource.key, found]]) });

  it.each(['1000000', '1000001', '9223372036854775807'])('is satisfied at %s, and never lowered', (found) => {
    expect(differencesAt(found)).toEqual([]);
  });

  it.each(['999999', '', 'x'])('is raised if its value is %j', (found) => {
    expect(differencesAt(found)).toEqual([`value: ${found} -> 1000000`]);
  });
});

describe('swap', () => {
  const heading = 'Filename Type Size Used Priority\n';
  const stateWith = (swaps: string, fstab: string) => ({
    files: new Map([
      ['/proc/swaps', Buffer.from(swaps)],
      ['/etc/fstab', Buffer.from(fstab)],
    ]),
  });

  it('is off if no swap device is active and fstab has no entry', () => {
    expect(differences({ kind: 'swap-off' }, stateWith(heading, '# /dev/b none swap sw 0 0\n/dev/a /swap ext4 x 0 0\n'))).toEqual(
      [],
    );
    expect(differences({ kind: 'swap-off' }, stateWith('', ''))).toEqual([]);
  });

  it('is not off if a swap device is active, or will be after a reboot', () => {
    expect(
      differences({ kind: 'swap-off' }, stateWith(`${heading}/dev/b partition 1 0 -2\n`, 'UUID=1\tnone\tswap\tsw 0 0\n')),
    ).toEqual(['swap areas: 1 -> 0', 'swap lines in /etc/fstab: 1 -> 0']);
  });

  it('is not off if an unmasked swap unit with its own unit file will activate it after a reboot', () => {
    const unit = (id: string, load: string, fragment: string, source = '') =>
      `SourcePath=${source}\nFragmentPath=${fragment}\nId=${id}\nLoadState=${load}\n`;
    const output = [
      unit('dev-vda2.swap', 'loaded', '/run/systemd/generator/dev-vda2.swap', '/etc/fstab'),
      unit('swapfile.swap', 'loaded', ''),
      unit('dev-zram0.swap', 'loaded', '/run/systemd/generator/dev-zram0.swap'),
      unit('data-swap.swap', 'masked', '/dev/null'),
      unit('../../etc/x.swap', 'loaded', '/run/x.swap'),
    ].join('\n');
    const answers = new Map(
      swapOff
        .probes({ kind: 'swap-off' }, barqueLayout)
        .runs?.map(({ argv }) => [queryKey(argv), { status: 0, output, errors: '' }]),
    );
    expect(differences({ kind: 'swap-off' }, { ...stateWith(heading, ''), runs: answers })).toEqual([
      'swap units: dev-zram0.swap -> none',
    ]);
  });
});

describe('a service', () => {
  const resource: ServiceResource = { kind: 'service', unit: 'x.service', started: true, watch: ['/etc/x'] };
  const running: UnitState = {
    load: 'loaded',
    active: 'active',
    sub: 'running',
    enabled: 'enabled',
    job: false,
    since: 2000,
    stamp: undefined,
  };
  const stateWith = (unit: Partial<UnitState>, changed = 1000): Partial<ObservedState> => ({
    units: new Map([['x.service', { ...running, ...unit }]]),
    paths: new Map([file('/etc/x', changed)]),
  });

  it('must have been started with the current content of its watched files', () => {
    const stamp = watchedFilesDigest(resource, {
      layout: barqueLayout,
      observed: { ...emptyState, ...stateWith({}) },
      contents: new Map(),
    });
    expect(differences(resource, stateWith({ stamp }))).toEqual([]);
    expect(differences(resource, stateWith({ stamp: 'sha256:other' }))).toEqual([`runs with: sha256:other -> ${stamp}`]);
  });

  it('that was started outside Barque must have started after its files changed', () => {
    expect(differences(resource, stateWith({}, 2000))).toEqual([]);
    expect(differences(resource, stateWith({}, 2001))).toEqual(['runs with: an older /etc/x -> the current file']);
    expect(differences(resource, stateWith({ since: undefined }))).toHaveLength(1);
  });

  it('must be enabled and active', () => {
    expect(differences(resource, stateWith({ enabled: 'disabled', active: 'activating', sub: 'auto-restart' }))).toEqual([
      'enabled: disabled -> enabled',
      'state: activating (auto-restart) -> active',
    ]);
    expect(differences({ ...resource, started: false }, stateWith({ active: 'failed' }))).toEqual([]);
    expect(differences(resource, {})).toEqual(['unit: not found -> loaded']);
  });
});

describe('a service that should be absent', () => {
  const resource: Resource = { kind: 'no-service', unit: 'x.service' };
  const unit = (active: string) => ({
    units: new Map([['x.service', { load: 'x', active, sub: '', enabled: '', job: false, since: undefined, stamp: undefined }]]),
  });

  it('must not run, and must have no unit', () => {
    expect(differences(resource, {})).toEqual([]);
    expect(differences(resource, unit('inactive'))).toEqual([]);
    expect(differences(resource, unit('active'))).toEqual(['state: active -> inactive']);
    const paths = new Map([file('/etc/systemd/system/x.service')]);
    expect(differences(resource, { ...unit('failed'), paths })).toEqual(['state: failed -> inactive', 'unit: file -> missing']);
  });
});

describe('a command', () => {
  const resource: Resource = {
    kind: 'command',
    unit: 'kubeadm',
    argv: ['a'],
    done: ['kubectl'],
    timeoutSeconds: 1,
    undo: 'irreversible',
  };
  const withResult = (status: number, output: string) => ({ runs: new Map([['["kubectl"]', { status, output, errors: '' }]]) });

  it('is done if its `done` check exits with 0 and prints the expected line', () => {
    expect(differences(resource, withResult(0, ''))).toEqual([]);
    expect(differences({ ...resource, donePrints: 'node/m1' }, withResult(0, 'node/m10\n'))).toEqual(['done: no -> yes']);
    expect(differences({ ...resource, donePrints: 'node/m1' }, withResult(0, 'node/m2\nnode/m1\n'))).toEqual([]);
    expect(differences(resource, withResult(127, ''))).toEqual(['done: no -> yes']);
  });
});
