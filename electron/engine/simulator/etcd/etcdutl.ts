import { hexDigest } from '../machine/file-tree.ts';
import { Etcd, createEtcd } from '../cluster/etcd.ts';
import { deserializeStore } from '../cluster/saved-store.ts';
import { type Call, type Program, simulateDelay } from '../program/program.ts';
import { writeData } from './data-directory.ts';
import { parseInitialCluster } from './settings.ts';
import { readSnapshot } from './snapshot.ts';

// Modelled on etcd's etcdutl/etcdutl/snapshot_command.go and etcdutl/snapshot/v3_snapshot.go.

/** Simulates the etcdutl commands that Barque uses: `snapshot status PATH -w json` and `snapshot restore PATH`. */
export const etcdutl: Program = async (call) => {
  const { argv, machine, printError } = call;
  const [, , command = '', path = ''] = argv;
  const fail = (reason: string) => {
    printError(`Error: ${reason}\n`);
    return 1;
  };
  const content = machine.files.read(path);
  if (content === undefined) return fail(`stat ${path}: no such file or directory`);
  await simulateDelay(call, 300);
  const snapshot = readSnapshot(content);
  if ('error' in snapshot) return fail(snapshot.error);
  if (command === 'status') {
    const { revision, nodes, objects } = snapshot;
    const hash = parseInt(hexDigest(content).slice(0, 8), 16);
    const totalKey = nodes.length + objects.length;
    call.print(`${JSON.stringify({ hash, revision, totalKey, totalSize: content.length, version: '3.6.0' })}\n`);
    return 0;
  }
  return command === 'restore'
    ? restore(call, snapshot, fail)
    : fail(`the simulator does not support etcdutl snapshot ${command}`);
};

const defaults = {
  name: 'default',
  'initial-cluster': 'default=http://localhost:2380',
  'initial-cluster-token': 'etcd-cluster',
  'bump-revision': '0',
} as const;

/** Members restored from one snapshot with the same token and the same initial members belong to one etcd cluster. */
function restore(
  { argv, machine, cluster }: Call,
  snapshot: Parameters<typeof deserializeStore>[0],
  fail: (reason: string) => number,
): number {
  const options = new Map(
    argv.flatMap((word): [string, string][] => {
      const [, name, value = ''] = /^--([a-z-]+)(?:=(.*))?$/s.exec(word) ?? [];
      return name === undefined ? [] : [[name, value]];
    }),
  );
  const option = (name: keyof typeof defaults | 'data-dir') => options.get(name) ?? (name === 'data-dir' ? '' : defaults[name]);
  const dataDir = option('data-dir');
  if (machine.files.list(dataDir).length > 0) return fail(`data-dir "${dataDir}" not empty or could not be read`);
  const bump = Number(option('bump-revision'));
  if (bump > 0 !== options.has('mark-compacted')) return fail('--mark-compacted required if --bump-revision');
  const initialMembers = parseInitialCluster(option('initial-cluster'));
  const local = initialMembers.find(({ name }) => name === option('name'));
  if (local === undefined) return fail(`couldn't find local name "${option('name')}" in the initial cluster configuration`);
  const created = createEtcd(initialMembers, option('initial-cluster-token'));
  const revision = snapshot.revision + bump;
  const key = `restored ${created.id} ${revision} ${hexDigest(Buffer.from(JSON.stringify(snapshot))).slice(0, 16)}`;
  const { id, token, term } = created;
  const neverStarted = { born: [], served: false };
  const etcd =
    cluster.etcds.get(key) ??
    new Etcd({ key, id, token, ...neverStarted, term }, created.members, deserializeStore({ ...snapshot, revision }));
  cluster.etcds.set(key, etcd);
  const member = etcd.findByPeerUrl(local.url)?.id ?? '';
  writeData(machine.files, dataDir, { etcd: key, member });
  etcd.bootstrapped.add(member);
  cluster.touch();
  return 0;
}
