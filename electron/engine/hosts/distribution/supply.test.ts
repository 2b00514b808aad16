import { expect, test } from 'vitest';
import type { Answer, NodeRequest } from '../../node/request.ts';
import type { Node } from '../../node/node.ts';
import { ChainDistributor } from './supply.ts';
import type { ChainMember } from './transfer.ts';
import { HostSpeed } from '../../node/host-speed.ts';
import { barqueLayout } from '../../../../shared/model/layout.ts';

const { signal } = new AbortController();
const hex = (digit: string) => digit.repeat(64);
const [blobA, blobB] = [`sha256:${hex('1')}`, `sha256:${hex('2')}`];
const blobs = {
  size: () => 5,
  async *open() {
    yield await Promise.resolve(Buffer.from('bytes'));
  },
};
const buildAnswer = (output: string, status = 0, errors = ''): Answer => ({
  status,
  output: Buffer.from(output),
  errors: Buffer.from(errors),
  at: 0,
});

interface Relayed {
  readonly host: string;
  readonly items: string;
  readonly bytes: string;
}

/**
 * Hosts that complete a relay at once: everything in the list is then in their stores. `failures` overrides the results of a
 * host's relays.
 */
function fakeHosts(names: readonly string[], failures: Readonly<Record<string, readonly (readonly [number, string])[]>> = {}) {
  const stores = new Map(names.map((name) => [name, new Set<string>()]));
  const pendingFailures = new Map(Object.entries(failures).map(([host, results]) => [host, [...results]]));
  const relayed: Relayed[] = [];
  const unreachable = new Set<string>();
  const requestLog: string[] = [];
  const fakeNode = (host: string): Node => {
    let items = '';
    const store = stores.get(host) ?? new Set();
    const handle = async (request: NodeRequest<unknown>): Promise<Answer> => {
      requestLog.push(`${host} ${request.verb}`);
      if (unreachable.has(host)) throw new Error('connection lost');
      const sent: Buffer[] = [];
      for await (const chunk of request.payload?.open() ?? []) sent.push(chunk);
      const text = Buffer.concat(sent).toString();
      if (request.verb === 'put' && request.args[0]?.endsWith('/items')) items = text;
      if (request.verb === 'stored') return buildAnswer(`ready\n${[...store].map((digest) => `${digest} 5\n`).join('')}`);
      if (request.verb !== 'relay') return buildAnswer('');
      relayed.push({ host, items, bytes: text });
      const [status, stderr] = pendingFailures.get(host)?.shift() ?? [0, ''];
      if (status === 0) for (const line of items.trim().split('\n')) if (line.includes(' take ')) store.add(line.slice(0, 64));
      return buildAnswer('', status, stderr);
    };
    return {
      host,
      layout: barqueLayout,
      speed: new HostSpeed(),
      openDial: () => Promise.resolve(undefined),
      close: () => undefined,
      request: async (requests) => {
        const results: unknown[] = [];
        for (const request of requests) results.push(request.read(await handle(request)));
        // the type of the results depends on the requests
        return results as never;
      },
    };
  };
  const members = new Map(
    names.map((name, i): [string, ChainMember] => [
      name,
      { node: fakeNode(name), user: 'ops', address: `10.0.0.${i}`, port: 22, hostKeys: [], from: [`10.0.0.${i}`] },
    ]),
  );
  return { members, relayed, requestLog, unreachable };
}

const startChain = ({ members }: ReturnType<typeof fakeHosts>, wants: Readonly<Record<string, readonly string[]>>) => {
  const all = new Set(members.keys());
  const key = { private: 'private', public: 'ssh-ed25519 public' };
  return new ChainDistributor(
    { members, missingDigests: new Map(Object.entries(wants)), blobs, key, senders: all, receivers: all },
    signal,
  );
};

test('every host receives its missing blobs, and the operator’s machine uploads each blob once', async () => {
  const hosts = fakeHosts(['m1', 'm2', 'w1']);
  const supply = startChain(hosts, { m1: [blobA, blobB], m2: [blobA, blobB], w1: [blobB] });
  for (const [host, digests] of [
    ['m1', [blobA, blobB]],
    ['m2', [blobB]],
    ['w1', [blobB]],
  ] as const)
    expect(await supply.waitForBlobs(host, digests, signal)).toEqual({ from: 'store' });
  await supply.close();
  expect(hosts.relayed.map(({ host, bytes }) => [host, bytes])).toEqual(
    expect.arrayContaining([
      ['m1', '.bytesbytes'],
      ['m2', '.'],
      ['w1', '.'],
    ]),
  );
  expect(hosts.requestLog.filter((what) => what.endsWith(' relays'))).toEqual(['m1 relays', 'm2 relays', 'w1 relays']);
});

test('hosts forward blobs to each other in a different order after a connection between two of them fails', async () => {
  const hosts = fakeHosts(['m1', 'm2', 'w1'], { m1: [[20, 'Connection refused']], m2: [[22, '']], w1: [[22, '']] });
  const supply = startChain(hosts, { m1: [blobA], m2: [blobA], w1: [blobA] });
  for (const host of ['m1', 'm2', 'w1']) expect(await supply.waitForBlobs(host, [blobA], signal)).toEqual({ from: 'store' });
  await supply.close();
  const forwardFlags = (host: string) =>
    hosts.relayed.filter((one) => one.host === host).map(({ items }) => items.trim().split(' ').at(-1));
  // first m1, m2, w1; then m1, w1, m2
  expect([forwardFlags('m1'), forwardFlags('m2'), forwardFlags('w1')]).toEqual([
    ['on', 'on'],
    ['on', 'end'],
    ['end', 'on'],
  ]);
});

test('uploads a blob directly if its host-to-host transfer failed (with the reason) or was never planned', async () => {
  const hosts = fakeHosts(['m1', 'm2', 'w1'], { m2: [[21, 'No space left on device']] });
  const supply = startChain(hosts, { m1: [blobA], m2: [blobA], w1: [blobA] });
  expect(await supply.waitForBlobs('m2', [blobA], signal)).toEqual({ from: 'operator', why: 'No space left on device' });
  expect(await supply.waitForBlobs('m1', [blobA], signal)).toEqual({ from: 'store' });
  expect(await supply.waitForBlobs('w1', [blobA], signal)).toEqual({ from: 'store' });
  expect(await supply.waitForBlobs('m1', [blobB], signal)).toEqual({ from: 'operator' });
  await supply.close();
});

test('host-to-host transfers skip an unreachable host, which gets its blobs from another host after reconnecting', async () => {
  const hosts = fakeHosts(['m1', 'm2', 'w1']);
  hosts.unreachable.add('m2');
  const supply = startChain(hosts, { m1: [blobA], m2: [blobA], w1: [blobA] });
  expect(await supply.waitForBlobs('w1', [blobA], signal)).toEqual({ from: 'store' });
  hosts.unreachable.clear();
  // its first request may still fail; the second comes after it was reached again
  await supply.waitForBlobs('m2', [blobA], signal);
  expect(await supply.waitForBlobs('m2', [blobA], signal)).toEqual({ from: 'store' });
  await supply.close();
  expect(hosts.relayed.filter(({ bytes }) => bytes !== '.').map(({ host, bytes }) => [host, bytes])).toEqual([['m1', '.bytes']]);
});

test('waiting for a blob can be aborted', async () => {
  const hosts = fakeHosts(['m1', 'm2']);
  const supply = startChain(hosts, { m1: [blobA], m2: [blobA] });
  const abort = new AbortController();
  const waiting = supply.waitForBlobs('m1', [blobA], abort.signal);
  abort.abort(new Error('enough'));
  await expect(waiting).rejects.toThrow('enough');
  await supply.close();
});
