import { createServer } from 'node:net';
import { once } from 'node:events';
import { afterEach, describe, expect, it } from 'vitest';
import type { AuthContext } from 'ssh2';
import type { Access, Bastion } from '../../../shared/spec/cluster-spec.ts';
import { connect, type ConnectDeps } from './ssh-connect.ts';
import {
  byPassword,
  byPrompt,
  fakeServer,
  passwordAuth,
  problemOf,
  target,
  workspace,
  type FakeServerOptions,
} from './ssh-server.fixture.ts';

const neverAborted = new AbortController().signal;
const cleanup: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const end of cleanup.splice(0).reverse()) await end();
});

async function server(options: FakeServerOptions = {}) {
  const created = await fakeServer(options);
  cleanup.push(created.close);
  return created;
}
async function deps(overrides: Partial<ConnectDeps> = {}) {
  const created = await workspace(overrides);
  cleanup.push(created.dispose);
  return created;
}
/** A port without a listener. */
async function freePort(): Promise<number> {
  const tcp = createServer().listen(0, '127.0.0.1');
  await once(tcp, 'listening');
  const address = tcp.address();
  tcp.close();
  await once(tcp, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
}

describe('a bastion', () => {
  const code = byPrompt({ prompt: 'Verification code: ', echo: false }, '42');
  const viaBastion = (port: number): Bastion => ({
    address: '127.0.0.1',
    port,
    user: 'jump',
    auth: { kind: 'keyboard-interactive' },
  });

  it('uses one connection for all hosts, so that a one-time code is typed once', async () => {
    const bastion = await server({ login: code, forwards: true });
    const hosts = await Promise.all([1, 2, 3].map(() => server()));
    let prompts = 0;
    const { deps: d } = await deps({ ask: () => Promise.resolve([++prompts === 1 ? '42' : 'wrong']) });
    const access = { auth: passwordAuth, bastion: viaBastion(bastion.port) };
    const all = await Promise.all(hosts.map((h, i) => connect(target(`m${i + 1}`, h.port, access), d, neverAborted)));
    await Promise.all(all.map((t) => t.close()));
    const [first] = hosts;
    // A host that is connected again later needs no code either.
    await (await connect(target('m1', first?.port ?? 0, access), d, neverAborted)).close();
    expect([prompts, bastion.connections()]).toEqual([1, 1]);
  });

  it.each([undefined, '{bastion}@{host}'])(
    'may be behind another bastion, which needs only one login (login name %s)',
    async (login) => {
      const [outer, inner, host] = await Promise.all([
        server({ login: code, forwards: true }),
        server({ forwards: true }),
        server(),
      ]);
      const { deps: d } = await deps({ ask: () => Promise.resolve(['42']) });
      const bastion = {
        address: '127.0.0.1',
        port: inner.port,
        user: 'ops',
        auth: passwordAuth,
        login,
        via: viaBastion(outer.port),
      };
      const all = await Promise.all(['m1', 'm2'].map((name) => connect(target(name, host.port, { bastion }), d, neverAborted)));
      expect([outer, inner, host].map((one) => one.connections())).toEqual(login === undefined ? [1, 1, 2] : [1, 2, 0]);
      outer.drop();
      await Promise.all(all.map(({ lost }) => lost));
      await (await connect(target('m1', host.port, { bastion }), d, neverAborted)).close();
    },
  );

  it('reports disabled forwarding differently from a host that refuses the connection', async () => {
    const noForwarding = await server();
    const forwarding = await server({ forwards: true });
    const closedPort = await freePort();
    const { deps: d } = await deps();
    const accessVia = (port: number) => ({ bastion: { address: '127.0.0.1', port, user: 'ops', auth: passwordAuth } });
    expect(await problemOf(connect(target('m1', closedPort, accessVia(noForwarding.port)), d, neverAborted))).toMatchObject({
      code: 'ssh.forwarding-refused',
      host: 'm1',
    });
    expect(await problemOf(connect(target('m1', closedPort, accessVia(forwarding.port)), d, neverAborted))).toMatchObject({
      code: 'ssh.unreachable',
      host: 'm1',
    });
  });

  it('drops its hosts when its connection is lost, and is reconnected', async () => {
    const bastion = await server({ forwards: true });
    const host = await server();
    const { deps: d } = await deps();
    const access = { bastion: { address: '127.0.0.1', port: bastion.port, user: 'ops', auth: passwordAuth } };
    const transport = await connect(target('m1', host.port, access), d, neverAborted);
    bastion.drop();
    expect((await transport.lost).code).toBe('ssh.connection-lost');
    await (await connect(target('m1', host.port, access), d, neverAborted)).close();
  });

  it('cancels its login when the last caller aborts', async () => {
    let onPrompt: (signal: AbortSignal) => void = () => {};
    const prompted = new Promise<AbortSignal>((resolve) => (onPrompt = resolve));
    const bastion = await server({ login: code, forwards: true });
    const { deps: d } = await deps({ ask: (_, signal) => (onPrompt(signal), new Promise(() => {})) });
    const abort = new AbortController();
    const connecting = connect(target('m1', 1, { bastion: viaBastion(bastion.port) }), d, abort.signal);
    const failed = expect(connecting).rejects.toThrow('enough');
    const promptSignal = await prompted;
    abort.abort(new Error('enough'));
    await failed;
    expect(promptSignal.aborted).toBe(true);
  });
});

describe('a bastion that takes the host from the login name', () => {
  const login = '{bastion}@{user}@{host}';
  const hosts = ['10.1.1.11', '10.1.1.12', '10.1.1.13'];
  /** Accepts logins that name one of these hosts; does not forward connections. */
  const loginByHostName = (password: string) => (context: AuthContext) => {
    const [user, account, host = ''] = context.username.split('@');
    if (user !== 'zhang' || account !== 'root' || !hosts.includes(host)) context.reject(['password']);
    else byPassword(password)(context);
  };
  const viaBastion = (port: number): Partial<Access> => ({
    user: 'root',
    auth: { kind: 'agent' },
    bastion: { address: '127.0.0.1', port, user: 'zhang', auth: passwordAuth, login },
  });
  const to = (address: string, port: number) => ({ ...target(address, 22, viaBastion(port)), address });

  it('gives a shell on each host, and its key is confirmed once for all of them', async () => {
    const bastion = await server({ login: loginByHostName('lab') });
    let prompts = 0;
    const { deps: d } = await deps({ onFirstContact: () => ++prompts === 1 });
    const all = await Promise.all(hosts.map((host) => connect(to(host, bastion.port), d, neverAborted)));
    expect([all.map(({ host }) => host), prompts, bastion.connections()]).toEqual([hosts, 1, 3]);
    await Promise.all(all.map((one) => one.close()));
  });

  it('receives a wrong password only once, because all hosts share the account', async () => {
    const bastion = await server({ login: loginByHostName('another') });
    const { deps: d } = await deps();
    const refused = await Promise.all(hosts.map((host) => problemOf(connect(to(host, bastion.port), d, neverAborted))));
    expect(refused.map(({ code }) => code).sort()).toEqual([
      'ssh.credential-refused',
      'ssh.credential-refused',
      'ssh.login-refused',
    ]);
    expect(bastion.loginAttempts).toHaveLength(1);
  });
});
