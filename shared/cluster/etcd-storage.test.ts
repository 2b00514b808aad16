import { dump } from 'js-yaml';
import { expect, test } from 'vitest';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { resolveStorage } from '../spec/resolve.ts';
import { withClusterSettings } from '../templates/kubeadm.ts';
import { checkEtcdStorage, usesRecordedDirectory } from './etcd-storage.ts';

const [recorded, moved] = ['/var/lib/etcd', '/data/etcd'];
const node = { name: 'm1', storage: resolveStorage(buildTestSpec()) };

const pod = (onHost: string, ...flags: string[]) => ({
  spec: {
    containers: [
      { image: 'example.test/backup:1', command: ['backup', `--data-dir=${recorded}`] },
      {
        image: 'registry.k8s.io/etcd:3.6.5-0',
        command: ['etcd', '--initial-advertise-peer-urls=https://10.0.0.11:2380', `--data-dir=${recorded}`, ...flags],
        volumeMounts: [{ name: 'data', mountPath: recorded }],
      },
    ],
    volumes: [{ name: 'data', hostPath: { path: onHost } }],
  },
});

test.each([
  ['block style', dump(pod(recorded)), true],
  ['JSON', JSON.stringify(pod(recorded), null, 2), true],
  ['a trailing slash', dump(pod(`${recorded}/`)), true],
  ['a damaged manifest, which a repair replaces', dump(pod(recorded)).slice(0, 10), true],
  ['another volume', dump(pod(moved)), false],
  ['another volume, and the recorded one in a comment', `${dump(pod(moved))}# path: ${recorded}\n`, false],
  ['a second flag', dump(pod(recorded, `--data-dir=${recorded}/new`)), false],
])('tells whether a stacked member uses the recorded data directory: %s', (_, manifest, expected) => {
  expect(usesRecordedDirectory(buildTestSpec({ topology: 'stacked' }), node, manifest)).toBe(expected);
});

test.each([
  ['', true],
  [`ETCD_DATA_DIR="${recorded}"\r\n`, true],
  [`#ETCD_DATA_DIR=${recorded}\nETCD_DATA_DIR=${moved}\n`, false],
  [`ETCD_DATA_DIR=${recorded}\nETCD_DATA_DIR=${moved}\n`, false],
  ['ETCD_CONFIG_FILE=/etc/etcd/etcd.yaml\n', false],
])('tells whether an external member uses the recorded data directory: %j', (environment, expected) => {
  expect(usesRecordedDirectory(buildTestSpec({ topology: 'external' }), node, environment)).toBe(expected);
});

test.each([
  ['stacked', dump(pod(recorded)), []],
  ['stacked', dump(pod(moved)).slice(0, 10), []],
  ['stacked', dump(pod(recorded, `--wal-dir=${recorded}/member/wal/`)), []],
  ['stacked', dump(pod(recorded, '--wal-dir=')), []],
  ['stacked', JSON.stringify(pod(moved)), [`data-dir ${moved}`]],
  ['stacked', dump(pod(recorded, '--wal-dir', '/wal')), ['wal-dir /wal']],
  ['stacked', dump(pod(moved, `--wal-dir=${recorded}/wal`)), [`data-dir ${moved}`, `wal-dir ${moved}/wal`]],
  ['external', 'damaged', []],
  ['external', `ETCD_DATA_DIR=${recorded}/\n#ETCD_WAL_DIR=/wal\n`, []],
  ['external', `ETCD_DATA_DIR=${recorded}\nETCD_WAL_DIR=""\n`, []],
  ['external', `ETCD_DATA_DIR="${moved}"\n`, [`data-dir ${moved}`]],
  ['external', `ETCD_DATA_DIR=${recorded}\nETCD_WAL_DIR=/wal\n`, ['wal-dir /wal']],
] as const)(
  'refuses to replace a member’s data only for other directories that its settings name: %s %#',
  (topology, text, expected) => {
    const problems = checkEtcdStorage(buildTestSpec({ topology }), node, { path: '/settings', text });
    expect(problems.map(({ params }) => [params['setting'], params['found']].join(' '))).toEqual(expected);
  },
);

test.each([
  [{ 'snapshot-count': '5000' }, 'host'],
  [{ 'wal-dir': `${recorded}/wal` }, 'merge'],
  [[{ name: 'wal-dir', value: `${recorded}/wal` }], 'merge'],
])('tells whether an upgrade would write a separate wal-dir again: %j', (extraArgs, source) => {
  const spec = withClusterSettings(buildTestSpec({ topology: 'stacked' }), { etcd: { local: { extraArgs } } });
  const text = dump(pod(recorded, `--wal-dir=${recorded}/wal`));
  expect(checkEtcdStorage(spec, node, { path: '/settings', text })).toMatchObject([{ params: { source, topology: 'stacked' } }]);
});
