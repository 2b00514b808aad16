import { mkdtemp, readFile, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Engine, openEngine } from '../../electron/engine/api/engine.ts';
import { FileVault } from '../../electron/engine/secrets/file-vault.ts';
import { readScan } from '../../electron/engine/workspace/scan.ts';
import { isHealthy } from '../../shared/cluster/status.ts';
import { ProblemError } from '../../shared/problems/problem.ts';
import { differing } from '../../shared/cluster/scan/scan.ts';
import { followed, specIn } from './engine-contract.ts';

const never = new AbortController().signal;
const minute = 60_000;
let folder: string;
let engine: Engine;
let dir: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-after-'));
  engine = openEngine({ home: join(folder, 'home'), config: join(folder, 'config'), host: 'web', version: '0' });
  dir = (await engine.api['practice.start']({ masters: 3, workers: 1, speed: 1000 }, never)).dir;
  const { run } = await engine.api['runs.start']({ dir, spec: await specIn(engine.api, dir), accepted: [] }, never);
  expect((await followed(engine.api, dir, run)).state).toMatchObject({ status: 'success', problems: [] });
}, 3 * minute);
afterAll(async () => {
  await engine.close();
  await rm(folder, { recursive: true, force: true });
});

async function certificates() {
  for await (const item of engine.api['certificates.list']({ dir }, never)) if (item.type === 'certificates') return item;
  throw new Error('it said nothing');
}
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => 'nothing',
    (error: unknown) => (error instanceof ProblemError ? error.problems[0].code : error),
  );

test('the certificates of a cluster are read from its nodes', async () => {
  const { certificates: found, unreachable, unfinished } = await certificates();
  expect([unreachable, unfinished]).toEqual([[], undefined]);
  expect(new Set(found.map(({ host }) => host))).toEqual(new Set(['master-1', 'master-2', 'master-3', 'worker-1', undefined]));
  expect(found.filter(({ group, host }) => group === 'apiserver' && host === 'master-1').map(({ match }) => match)).not.toContain(
    'missing',
  );
});

/** The result of reading a cluster's status. */
async function looked(signal = never) {
  for await (const item of engine.api['status.look']({ dir }, signal)) if (item.type === 'status') return item.status;
  throw new Error('it said nothing');
}

test("a cluster's status comes from the hosts that answer; others are shown as not reached, neither as missing nor as good", async () => {
  const before = await looked();
  expect(isHealthy(before)).toBe(true);
  expect(before.etcd.filter((member) => 'leads' in member && member.leads)).toHaveLength(1);
  await engine.api['practice.inject']({ dir, host: 'master-3', fault: 'connection-lost' }, never);
  const without = await looked();
  expect(without.state).toEqual({ kind: 'degraded', away: [{ host: 'master-3', how: 'unreached' }] });
  expect(without.problems).toMatchObject([{ code: 'ssh.connection-lost', host: 'master-3' }]);
  expect(without.hosts.at(2)).toMatchObject({ reached: false, belongs: 'unknown' });
  expect(without.etcd.at(2)).toEqual({ host: 'master-3', state: 'unknown' });
  expect(without.nodes).toHaveLength(4);
  await engine.api['practice.mend']({ dir, host: 'master-3', fault: 'connection-lost' }, never);
  expect(isHealthy(await looked())).toBe(true);
});

test('a scan has what differs from the benchmark, and is kept for the report', async () => {
  const found = [];
  for await (const item of engine.api['status.scan']({ dir }, never)) if (item.type === 'scan') found.push(...item.differing);
  expect(found.find(({ id }) => id === '1.2.1')?.hosts).toEqual(['master-1', 'master-2', 'master-3']);
  expect(differing((await readScan(dir))?.items ?? [])).toEqual(found);
});

test('a lost workspace is made anew from one master, by its login', async () => {
  const { nodes, access } = await engine.api['clusters.draft']({ dir }, never);
  const anew = (await engine.api['clusters.create']({ name: 'anew' }, never)).dir;
  const [master, secrets] = [nodes.find(({ roles }) => roles !== 'worker'), await engine.api['secrets.names']({ dir }, never)];
  const draft = await engine.api['clusters.draft']({ dir: anew }, never);
  const rows = master === undefined ? [] : [{ ...master, name: 'typed-anew' }];
  await engine.api['clusters.saveDraft']({ dir: anew, draft: { ...draft, access, nodes: rows } }, never);
  const vaultOf = (folder: string) => new FileVault(join(folder, 'vault.json'));
  await vaultOf(anew).setAll(await vaultOf(dir).getAll(secrets));

  const recovered = async (copy?: { path: string; passphrase: string }) => {
    for await (const item of engine.api['recovery.start']({ dir: anew, ...(copy && { copy }) }, never))
      if (item.type === 'recovered') return item;
      else await engine.api['questions.answer']({ id: item.question.id, answers: ['yes'] }, never);
    throw new Error('it said nothing');
  };
  expect(await codeOf(recovered({ path: join(dir, 'missing.json'), passphrase: '' }))).not.toBe('nothing');
  const { name } = await engine.api['clusters.open']({ dir }, never);
  expect(await recovered({ path: join(dir, 'vault.json'), passphrase: '' })).toEqual({
    ...{ type: 'recovered', name, nodes: 4, warnings: [] },
  });
  const { nodes: known } = await engine.api['clusters.draft']({ dir: anew }, never);
  expect(known.map((row) => row.name)).toEqual(nodes.map((row) => row.name));
  expect(await engine.api['clusters.open']({ dir: anew }, never)).toMatchObject({ name, stands: true });
});

test('reading the status can be cancelled, and the next attempt is complete', async () => {
  const leaving = new AbortController();
  const left = looked(leaving.signal);
  setTimeout(() => leaving.abort(new Error('no longer wanted')), 20);
  await expect(left).rejects.toThrow('no longer wanted');
  expect(isHealthy(await looked())).toBe(true);
});

test('a deployed cluster is verified by a run that says so and changes nothing', async () => {
  const { run } = await engine.api['runs.verify']({ dir }, never);
  const { state } = await followed(engine.api, dir, run);
  expect([state.status, state.counts.changed]).toEqual(['success', 0]);
  const [latest] = await engine.api['runs.list']({ dir }, never);
  expect(latest).toMatchObject({ id: run, operation: 'verify', outcome: 'success' });
});

test('it is verified with a package that was moved and chosen again', async () => {
  const draft = await engine.api['clusters.draft']({ dir }, never);
  const bundle = join(folder, 'moved');
  await rename(draft.bundle, bundle);
  try {
    await engine.api['clusters.saveDraft']({ dir, draft: { ...draft, bundle } }, never);
    const { run } = await engine.api['runs.verify']({ dir }, never);
    expect((await followed(engine.api, dir, run)).state).toMatchObject({ status: 'success', problems: [] });
  } finally {
    await rename(bundle, draft.bundle);
    await engine.api['clusters.saveDraft']({ dir, draft }, never);
  }
});

test('a support bundle is made with the facts of the hosts, and can be read from the exports', async () => {
  const sizes: number[] = [];
  for await (const item of engine.api['support.make']({ dir, hideAddresses: true }, never))
    if (item.type === 'made') sizes.push(item.size);
  const pieces: Buffer[] = [];
  for await (const { content } of engine.api['handOver.read']({ dir, file: 'practice-support.zip' }, never))
    pieces.push(Buffer.from(content, 'base64'));
  const zip = Buffer.concat(pieces);
  expect(sizes).toEqual([zip.length]);
  for (const name of ['status.json', 'hosts/master-1/facts.json', 'runs/']) expect(zip.includes(name), name).toBe(true);
  const outside = async () => {
    for await (const piece of engine.api['handOver.read']({ dir, file: '../vault.json' }, never)) expect(piece).toBe('nothing');
  };
  expect(await codeOf(outside())).toBe('workspace.unusable');
});

test('a cluster that was never deployed has no status', async () => {
  const { dir: typed } = await engine.api['clusters.create']({ name: 'typed' }, never);
  const look = async () => {
    for await (const item of engine.api['status.look']({ dir: typed }, never)) expect(item.type).toBe('none');
  };
  expect(await codeOf(look())).toBe('workspace.broken');
});

/** The serial numbers of leaf certificates by their places. */
const serialsOf = ({ certificates: found }: Awaited<ReturnType<typeof certificates>>) =>
  new Map(
    found
      .filter(({ group }) => group !== 'authority')
      .map(({ host = '', path, certificate }) => [`${host} ${path}`, certificate?.serial]),
  );

test('only the selected certificates are renewed', async () => {
  const before = serialsOf(await certificates());
  const { run } = await engine.api['certificates.renew']({ dir, groups: ['front-proxy'] }, never);
  expect((await followed(engine.api, dir, run)).state).toMatchObject({ status: 'success', problems: [] });
  const changed = [...serialsOf(await certificates())].filter(([place, serial]) => before.get(place) !== serial);
  expect(changed.map(([place]) => place).sort()).toEqual(
    ['master-1', 'master-2', 'master-3'].map((host) => `${host} /etc/kubernetes/pki/front-proxy-client.crt`),
  );
});

test('a renewal that was cancelled after the first master can be continued, and renews nothing twice', async () => {
  const before = serialsOf(await certificates());
  const { run } = await engine.api['certificates.renew']({ dir }, never);
  for await (const item of engine.api['runs.follow']({ dir, run }, never))
    if (
      item.type === 'events' &&
      item.events.some((event) => event.type === 'step-finished' && event.step === 'take-part/master-1')
    )
      await engine.api['runs.cancel']({ dir, run }, never);
  const between = await certificates();
  expect(between.unfinished).toBeDefined();
  const done = [...serialsOf(between)].filter(([place, serial]) => place.startsWith('master-1') && before.get(place) !== serial);
  expect(done.length).toBeGreaterThan(3);

  const next = await engine.api['certificates.renew']({ dir }, never);
  expect((await followed(engine.api, dir, next.run)).state).toMatchObject({ status: 'success', problems: [] });
  const after = await certificates();
  expect(after.unfinished).toBeUndefined();
  expect([...serialsOf(after)].filter(([place, serial]) => before.get(place) === serial)).toEqual([]);
  for (const [place, serial] of done) expect(serialsOf(after).get(place), place).toBe(serial);
  expect(after.certificates.map(({ match }) => match)).not.toContain('other');
});

test('the vault’s keys can be handed over, and erased after the cluster’s name was typed, and both are recorded', async () => {
  const before = await engine.api['vault.status']({ dir }, never);
  expect(before).toMatchObject({ state: 'plain', handedOver: [] });
  const to = join(folder, 'copy');
  await engine.api['vault.handOver']({ dir, to, passphrase: 'a long enough passphrase' }, never);
  expect((await engine.api['vault.status']({ dir }, never)).handedOver.map((one) => one.to)).toEqual([to]);
  expect(await readFile(join(to, 'vault.json'), 'utf8')).not.toContain('PRIVATE KEY');

  expect(await codeOf(engine.api['vault.forget']({ dir, confirmed: 'something else' }, never))).toBe('vault.not-confirmed');
  const { secrets } = await engine.api['vault.forget']({ dir, confirmed: 'practice' }, never);
  expect(secrets).toBe(before.secrets);
  expect(await engine.api['vault.status']({ dir }, never)).toMatchObject({ state: 'plain', secrets: 0, erased: { secrets } });
});
