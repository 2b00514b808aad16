import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { clusterSpec, type ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { type Fleet, openFleet, type ConnectOptions } from './fleet.ts';
import { byPassword, fakeServer, type FakeServer, type FakeServerOptions, workspace } from '../ssh/ssh-server.fixture.ts';
import type { Transport } from '../ssh/transport.ts';

const noAbort = new AbortController().signal;
const cleanup: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const end of cleanup.splice(0).reverse()) await end();
});

/** An SSH server that counts its open connections; `allClosed` resolves when there is none. */
async function server(options: FakeServerOptions = {}) {
  let open = 0;
  const waiters: (() => void)[] = [];
  const login = options.login ?? byPassword('lab');
  const counted = new Set<unknown>();
  const host = await fakeServer({
    ...options,
    login: (context, connection) => {
      if (!counted.has(connection)) {
        counted.add(connection);
        open += 1;
        connection.on('close', () => {
          open -= 1;
          if (open === 0) for (const notify of waiters.splice(0)) notify();
        });
      }
      login(context, connection);
    },
  });
  cleanup.push(host.close);
  const allClosed = () => new Promise<void>((resolve) => (open === 0 ? resolve() : waiters.push(resolve)));
  return { ...host, open: () => open, allClosed };
}
/** A port without a listener. */
async function deadPort(): Promise<number> {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const address = listener.address();
  listener.close();
  await once(listener, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
}
/** Masters m1, m2 and so on with these ports; one without a port is simulated in this process. */
const buildSpec = (...ports: (number | undefined)[]): ClusterSpec =>
  clusterSpec.parse({
    apiVersion: 'barque/v1',
    kind: 'Cluster',
    name: 'demo',
    kubernetes: { version: '1.34.4' },
    endpoint: { kind: 'keepalived', address: '10.0.0.5' },
    access: { user: 'ops', auth: { kind: 'password', secret: 'login' }, become: { kind: 'none' } },
    nodes: ports.map((port, i) => {
      const nodeAddress = `10.0.0.${11 + i}`;
      return { name: `m${i + 1}`, address: '127.0.0.1', port: port ?? 22, nodeAddress, roles: [i < 3 ? 'master' : 'worker'] };
    }),
  });

/** Connection options, and the in-process hosts that were closed. */
async function buildOptions(inProcess: readonly string[] = []): Promise<{ connectOptions: ConnectOptions; closed: string[] }> {
  const { deps, dispose } = await workspace();
  cleanup.push(dispose);
  const closed: string[] = [];
  const transport = (host: string): Transport => ({
    host,
    startRoot: () => Promise.reject(new Error('nothing is run here')),
    lost: new Promise(() => undefined),
    close: () => Promise.resolve(void closed.push(host)),
  });
  const findInProcess = (host: string) => (inProcess.includes(host) ? transport(host) : undefined);
  return { connectOptions: { ...deps, local: undefined, simulatedTransport: findInProcess }, closed };
}
const closeAfterTest = (fleet: Fleet): Fleet => {
  cleanup.push(fleet.close);
  return fleet;
};
const catchProblems = (attempt: Promise<unknown>): Promise<unknown> =>
  attempt.then(
    () => 'none',
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code, host = '' }) => `${code} ${host}`) : error),
  );
const sorted = (problems: unknown): unknown => (Array.isArray(problems) ? problems.map(String).sort() : problems);

describe('connecting to all hosts', () => {
  it('opens a connection for each node of the spec, and closes all of them', async () => {
    const [one, two] = [await server(), await server()];
    const { connectOptions, closed } = await buildOptions(['m3']);
    const fleet = await openFleet(buildSpec(one.port, two.port, undefined), connectOptions, noAbort);
    expect([...fleet.nodes].map(([name, { host }]) => [name, host]).sort()).toEqual(
      ['m1', 'm2', 'm3'].map((name) => [name, name]),
    );
    expect([fleet.unreachable, one.open(), two.open()]).toEqual([[], 1, 1]);
    await fleet.close();
    expect(closed).toEqual(['m3']);
    await Promise.all([one.allClosed(), two.allClosed()]);
  });

  it('reports every unreachable host, not only the first, and closes the other connections', async () => {
    const reachable = await server();
    const { connectOptions, closed } = await buildOptions(['m4']);
    const spec = buildSpec(await deadPort(), reachable.port, await deadPort(), undefined);
    expect(sorted(await catchProblems(openFleet(spec, connectOptions, noAbort)))).toEqual([
      'ssh.unreachable m1',
      'ssh.unreachable m3',
    ]);
    expect(reachable.connections()).toBe(1);
    expect(closed).toEqual(['m4']);
    await reachable.allClosed();
  });

  it('does not retry a refused password on any host', async () => {
    const servers: FakeServer[] = [];
    for (let i = 0; i < 4; i++) servers.push(await server({ login: byPassword('changed') }));
    const { connectOptions } = await buildOptions();
    const problems = await catchProblems(openFleet(buildSpec(...servers.map(({ port }) => port)), connectOptions, noAbort));
    expect(sorted(problems)).toEqual([
      expect.stringMatching(/^ssh\.credential-refused m\d$/),
      expect.stringMatching(/^ssh\.credential-refused m\d$/),
      expect.stringMatching(/^ssh\.credential-refused m\d$/),
      expect.stringMatching(/^ssh\.login-refused m\d$/),
    ]);
    expect(servers.flatMap(({ loginAttempts }) => loginAttempts)).toEqual(['password:lab']);
  });
});

describe('connecting to all reachable hosts', () => {
  it('returns the connected hosts, and an error for each unreachable one', async () => {
    const reachable = await server();
    const { connectOptions, closed } = await buildOptions(['m2']);
    const spec = buildSpec(reachable.port, undefined, await deadPort());
    const fleet = closeAfterTest(await openFleet(spec, connectOptions, noAbort, 'reachable'));
    expect([...fleet.nodes.keys()].sort()).toEqual(['m1', 'm2']);
    expect(fleet.unreachable).toMatchObject([{ code: 'ssh.unreachable', host: 'm3' }]);
    expect([closed, reachable.open()]).toEqual([[], 1]);
  });

  it('succeeds even if no host is reachable', async () => {
    const { connectOptions } = await buildOptions();
    const fleet = closeAfterTest(await openFleet(buildSpec(await deadPort()), connectOptions, noAbort, 'reachable'));
    expect([fleet.nodes.size, fleet.unreachable]).toMatchObject([0, [{ host: 'm1' }]]);
  });
});

describe.each(['all', 'reachable'] as const)('cancelling while hosts are being connected (%s)', (mode) => {
  it('closes all established and pending connections', async () => {
    const abort = new AbortController();
    const [established, pending] = [await server(), await server({ login: () => undefined })];
    const aborting = await server({ login: () => abort.abort() });
    const { connectOptions, closed } = await buildOptions(['m1']);
    const spec = buildSpec(undefined, established.port, pending.port, aborting.port);
    await expect(openFleet(spec, connectOptions, abort.signal, mode)).rejects.toMatchObject({ name: 'AbortError' });
    expect(closed).toEqual(['m1']);
    await Promise.all([established.allClosed(), pending.allClosed(), aborting.allClosed()]);
  });
});

describe('reconnecting a host', () => {
  it('does nothing while its connection works, and otherwise affects only this host', async () => {
    const [one, two] = [await server(), await server()];
    const { connectOptions } = await buildOptions();
    const fleet = closeAfterTest(await openFleet(buildSpec(one.port, two.port), connectOptions, noAbort));
    await fleet.reconnect('m1', noAbort);
    expect([one.connections(), two.connections()]).toEqual([1, 1]);
    one.drop();
    // the loss is noticed a moment later
    const reconnectAndCount = async () => {
      await fleet.reconnect('m1', noAbort);
      return one.connections();
    };
    await expect.poll(reconnectAndCount, { interval: 5, timeout: 20_000 }).toBe(2);
    expect(two.connections()).toBe(1);
  });
});
