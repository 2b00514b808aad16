import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { Members, startThreeMembers } from './members.fixture.ts';
import { findServingEtcd } from './members.ts';

const findEtcdKey = (members: Members, name: string) => findServingEtcd(members.cluster, members.machine(name))?.key;
const write = (members: Members, name: string) =>
  findServingEtcd(members.cluster, members.machine(name))?.store.put(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'sentinel' } },
    0,
  );
const readFailure = (members: Members, name: string) => {
  const outcome = members.machine(name).etcd?.is;
  return outcome && 'failure' in outcome ? outcome.failure : undefined;
};

/** Why a started member does not run. */
const restartAndReadFailure = async (members: Members, name: string) => {
  await members.restart(name);
  return readFailure(members, name);
};

/** Ids are 64-bit numbers, which JSON.parse would round. */
const parseExactJson = (text: string): unknown => JSON.parse(text.replace(/:(\d{10,20})/g, ':"$1"'));
const id = z.coerce.string();
const statuses = z.array(
  z.strictObject({
    Endpoint: z.string(),
    Status: z.strictObject({
      header: z.strictObject({ cluster_id: id, member_id: id, revision: z.number(), raft_term: z.number() }),
      version: z.string(),
      dbSize: z.number(),
      leader: id.optional(),
      raftIndex: z.number(),
      raftTerm: z.number(),
      raftAppliedIndex: z.number(),
      errors: z.array(z.string()).optional(),
      dbSizeInUse: z.number(),
      isLearner: z.boolean().optional(),
      storageVersion: z.string(),
    }),
  }),
);
const list = z.object({
  members: z.array(
    z.strictObject({
      ID: id,
      name: z.string().optional(),
      peerURLs: z.array(z.string()),
      clientURLs: z.array(z.string()).optional(),
      isLearner: z.boolean().optional(),
    }),
  ),
});
const readStatus = async (members: Members, name: string) => {
  const { output } = await members.etcdctl(name, 'endpoint', 'status', '-w', 'json');
  const [status] = statuses.parse(parseExactJson(output));
  return status ?? expect.unreachable();
};
const listMembers = async (members: Members, name: string) =>
  list.parse(parseExactJson((await members.etcdctl(name, 'member', 'list', '-w', 'json')).output)).members;

describe('simulated members that bootstrap an etcd cluster', () => {
  it('wait for quorum, and then share one cluster ID', async () => {
    const members = new Members(3);
    await members.start('m1');
    expect([members.unitState('m1'), findEtcdKey(members, 'm1')]).toEqual(['activating', undefined]);
    await members.start('m2');
    expect(findEtcdKey(members, 'm1')).toBeDefined();
    expect(['m1', 'm2'].map((name) => members.unitState(name))).toEqual(['active', 'active']);
    await members.start('m3');
    expect(new Set(members.names.map((name) => findEtcdKey(members, name))).size).toBe(1);
  });

  it('report their state in etcdctl’s format', async () => {
    const members = await startThreeMembers();
    const { Endpoint, Status } = await readStatus(members, 'm2');
    expect(Endpoint).toBe('https://127.0.0.1:2379');
    const listed = await listMembers(members, 'm2');
    expect(listed.map(({ name, peerURLs, clientURLs }) => ({ name, peerURLs, clientURLs }))).toEqual(
      members.names.map((name) => ({
        name,
        peerURLs: [members.url(name)],
        clientURLs: [members.url(name).replace('2380', '2379')],
      })),
    );
    expect(Status.header.member_id).toBe(listed[1]?.ID);
    expect(listed.map(({ ID }) => ID)).toContain(Status.leader);
    expect((await members.etcdctl('m1', 'alarm', 'list', '-w', 'json')).output).toMatch(/^\{"header":\{"cluster_id":\d+/);
  });

  it('increase the revision with every write, and find the first key with a prefix', async () => {
    const members = await startThreeMembers();
    const keys = () => members.etcdctl('m3', 'get', '/registry/', '--prefix', '--keys-only', '--limit=1');
    expect(await keys()).toMatchObject({ status: 0, output: '' });
    const before = (await readStatus(members, 'm1')).Status.header.revision;
    write(members, 'm2');
    expect((await readStatus(members, 'm1')).Status.header.revision).toBe(before + 1);
    expect(await keys()).toMatchObject({ status: 0, output: '/registry/namespaces/sentinel\n\n' });
  });
});

describe('simulated etcd members that restart', () => {
  it('use the identity in their data directory, whatever their settings are', async () => {
    const members = await startThreeMembers();
    const before = [findEtcdKey(members, 'm1'), (await readStatus(members, 'm1')).Status.header];
    write(members, 'm1');
    members.stop('m1', 'm2', 'm3');
    for (const name of members.names) members.configure(name, { initial: ['m3', 'm2', 'm1'], token: 'other' });
    await members.start('m1', 'm2', 'm3');
    const { header } = (await readStatus(members, 'm1')).Status;
    expect([findEtcdKey(members, 'm1'), header]).toMatchObject([
      before[0],
      { member_id: (await listMembers(members, 'm1'))[0]?.ID },
    ]);
    expect(header.revision).toBe(2);
  });

  it('form a new, empty cluster with the same IDs if all of them get new data directories', async () => {
    const members = await startThreeMembers();
    write(members, 'm1');
    const [before, { header }] = [findEtcdKey(members, 'm1'), (await readStatus(members, 'm1')).Status];
    members.stop('m1', 'm2', 'm3');
    for (const name of members.names) members.configure(name, { dataDir: '/data/etcd' });
    await members.start('m1', 'm2', 'm3');
    const after = (await readStatus(members, 'm1')).Status.header;
    expect(findEtcdKey(members, 'm1')).not.toBe(before);
    expect(after).toMatchObject({ cluster_id: header.cluster_id, member_id: header.member_id, revision: 1 });
    members.stop('m1', 'm2', 'm3');
    for (const name of members.names) members.configure(name);
    await members.start('m1', 'm2', 'm3');
    expect([findEtcdKey(members, 'm1'), (await readStatus(members, 'm1')).Status.header.revision]).toEqual([
      before,
      header.revision,
    ]);
  });

  it('refuse to start without their data while a running peer lists them as bootstrapped', async () => {
    const members = await startThreeMembers();
    members.eraseData('m1');
    await members.restart('m1');
    expect(members.unitState('m1')).toBe('activating');
    const ID = BigInt((await listMembers(members, 'm2'))[0]?.ID ?? 0).toString(16);
    expect(readFailure(members, 'm1')).toContain(`member ${ID} has already been bootstrapped`);
    expect(findEtcdKey(members, 'm2')).toBeDefined();
    expect(members.machine('m1').files.at('/var/lib/etcd/member')).toBeUndefined();
  });

  it('create a separate etcd cluster if their cluster token differs, even while the original cluster runs', async () => {
    const members = await startThreeMembers();
    members.eraseData('m1');
    members.configure('m1', { initial: ['m1'], token: 'other' });
    expect(await members.restart('m1')).toEqual({});
    expect(findEtcdKey(members, 'm1')).not.toBe(findEtcdKey(members, 'm2'));
  });

  it('rejoin the cluster after starting alone without data, once their peers are back', async () => {
    const members = await startThreeMembers();
    write(members, 'm2');
    const before = findEtcdKey(members, 'm2');
    members.stop('m1', 'm2', 'm3');
    members.eraseData('m1');
    await members.start('m1');
    expect([members.unitState('m1'), findEtcdKey(members, 'm1')]).toEqual(['activating', undefined]);
    await members.start('m2', 'm3');
    expect(members.names.map((name) => findEtcdKey(members, name))).toEqual([before, before, before]);
    expect(members.unitState('m1')).toBe('active');
  });

  it('form an empty cluster if two of three lost their data while the third is down', async () => {
    const members = await startThreeMembers();
    const before = findEtcdKey(members, 'm1');
    write(members, 'm1');
    members.stop('m1', 'm2', 'm3');
    members.eraseData('m1');
    members.eraseData('m2');
    await members.start('m1', 'm2');
    expect(findEtcdKey(members, 'm1')).toBe(findEtcdKey(members, 'm2'));
    expect(findEtcdKey(members, 'm1')).not.toBe(before);
    await members.start('m3');
    expect(findEtcdKey(members, 'm3')).toBeUndefined();
  });

  it('do not start with unreadable data', async () => {
    const members = await startThreeMembers();
    members.machine('m1').files.write('/var/lib/etcd/member/snap/db', 0o600, 'x');
    expect(await restartAndReadFailure(members, 'm1')).toContain('wal');
  });
});

describe('a simulated etcd cluster without quorum', () => {
  it('serves only the status of a member, and is unchanged when quorum returns', async () => {
    const members = await startThreeMembers();
    const before = findEtcdKey(members, 'm1');
    members.stop('m2', 'm3');
    for (const words of [
      ['member', 'list', '-w', 'json'],
      ['alarm', 'list', '-w', 'json'],
      ['get', '/registry/', '--prefix', '--keys-only', '--limit=1'],
      ['endpoint', 'health', '--cluster', '-w', 'json'],
      ['endpoint', 'status', '--cluster', '-w', 'json'],
      ['member', 'add', 'm4', '--peer-urls=https://10.0.0.4:2380'],
    ]) {
      const result = await members.etcdctl('m1', ...words);
      expect([words.join(' '), result.status, result.output]).toEqual([words.join(' '), 1, '']);
      expect(result.errors).toContain('context deadline exceeded');
    }
    const { Status } = await readStatus(members, 'm1');
    expect(Status).toMatchObject({ errors: ['etcdserver: no leader'] });
    expect(Status.leader).toBeUndefined();
    await members.start('m2');
    expect(findEtcdKey(members, 'm1')).toBe(before);
  });

  it('elects another leader, in a later term, when its leader is gone', async () => {
    const members = await startThreeMembers();
    const { leader, raftTerm } = (await readStatus(members, 'm3')).Status;
    const at = (await listMembers(members, 'm3')).findIndex(({ ID }) => ID === leader);
    const [stopped = '', other = ''] = [members.names[at], members.names[(at + 1) % 3]];
    members.stop(stopped);
    const after = (await readStatus(members, other)).Status;
    expect(after.leader).not.toBe(leader);
    expect(after.raftTerm).toBeGreaterThan(raftTerm);
  });
});

const addArguments = (members: Members, name: string) => ['member', 'add', name, '--learner', `--peer-urls=${members.url(name)}`];

/** An etcd of m1 to m3 in which m4 is a learner; the host m5 exists too. */
async function startWithLearner(): Promise<Members> {
  const members = new Members(5);
  const three = ['m1', 'm2', 'm3'];
  for (const name of three) members.configure(name, { initial: three });
  await members.start(...three);
  await members.advance(5);
  await members.etcdctl('m1', ...addArguments(members, 'm4'));
  members.configure('m4', { initial: [...three, 'm4'], state: 'existing' });
  await members.start('m4');
  return members;
}

describe('a simulated etcd member that joins', () => {
  it('must be added first, and is a learner until it is promoted', async () => {
    const members = new Members(4);
    const three = ['m1', 'm2', 'm3'];
    for (const name of three) members.configure(name, { initial: three });
    await members.start(...three);
    members.configure('m4', { state: 'existing' });
    expect(await restartAndReadFailure(members, 'm4')).toContain('member count is unequal');
    members.stop('m4');
    await members.advance(5);
    expect((await members.etcdctl('m1', ...addArguments(members, 'm4'))).status).toBe(0);
    expect((await listMembers(members, 'm1'))[3]).not.toHaveProperty('clientURLs');
    expect(await members.restart('m4')).toEqual({});
    const [, , , joined] = await listMembers(members, 'm1');
    expect(joined).toMatchObject({ name: 'm4', isLearner: true });
    expect((await readStatus(members, 'm4')).Status).toMatchObject({ isLearner: true });
    const promote = ['member', 'promote', BigInt(joined?.ID ?? 0).toString(16)];
    const early = await members.etcdctl('m1', ...promote);
    expect(early.errors).toContain('can only promote a learner member which is in sync with leader');
    const { raftAppliedIndex, raftIndex } = (await readStatus(members, 'm4')).Status;
    expect(raftAppliedIndex).toBeLessThan(raftIndex);
    await members.advance(3);
    expect((await members.etcdctl('m1', ...promote)).status).toBe(0);
    expect((await listMembers(members, 'm1'))[3]).not.toHaveProperty('isLearner');
  });

  it('serves only its own status while it is a learner', async () => {
    const members = await startWithLearner();
    for (const words of [
      ['member', 'list'],
      ['alarm', 'list'],
      ['get', '/', '--prefix'],
    ])
      expect((await members.etcdctl('m4', ...words)).errors).toContain('rpc not supported for learner');
    expect((await members.etcdctl('m4', 'endpoint', 'health')).status).toBe(1);
    expect((await readStatus(members, 'm4')).Status).toMatchObject({ isLearner: true });
    const { output } = await members.etcdctl('m1', 'endpoint', 'health', '--cluster', '-w', 'json');
    expect(output).toContain('rpc not supported for learner');
  });

  it('is refused while another learner exists, or a voter is unreachable or has just reconnected', async () => {
    const members = await startWithLearner();
    const refusal = async () => (await members.etcdctl('m1', ...addArguments(members, 'm5'))).errors.trim();
    expect(await refusal()).toBe('Error: etcdserver: too many learner members in cluster');
    members.stop('m3');
    expect(await refusal()).toBe('Error: etcdserver: unhealthy cluster');
    await members.start('m3');
    expect(await refusal()).toBe('Error: etcdserver: unhealthy cluster');
  });

  it('finds no cluster if no member answers, and panics without its data', async () => {
    const members = await startThreeMembers();
    members.configure('m3', { state: 'existing' });
    members.stop('m1', 'm2', 'm3');
    members.eraseData('m3');
    expect(await restartAndReadFailure(members, 'm3')).toContain('cannot fetch cluster info from peer urls');
    await members.start('m1', 'm2');
    expect(findEtcdKey(members, 'm1')).toBeDefined();
    expect(readFailure(members, 'm3')).toMatch(/^tocommit\(\d+\) is out of range \[lastIndex\(0\)\]/);
  });

  it('cannot come back after it was removed', async () => {
    const members = await startThreeMembers();
    const [, , third] = await listMembers(members, 'm1');
    const remove = ['member', 'remove', BigInt(third?.ID ?? 0).toString(16)];
    expect((await members.etcdctl('m1', ...remove)).status).toBe(0);
    expect(findEtcdKey(members, 'm3')).toBeUndefined();
    expect(await restartAndReadFailure(members, 'm3')).toContain('the member has been permanently removed from the cluster');
    expect(findEtcdKey(members, 'm1')).toBeDefined();
  });
});
