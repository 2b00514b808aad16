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

const never = new AbortController().signal;
const cleanup: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const end of cleanup.splice(0).reverse()) await end();
});

async function server(options: FakeServerOptions = {}) {
  const made = await fakeServer(options);
  cleanup.push(made.close);
  return made;
}
async function deps(over: Partial<ConnectDeps> = {}) {
  const made = await workspace(over);
  cleanup.push(made.dispose);
  return made;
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
  const through = (port: number): Bastion => ({
    address: '127.0.0.1',
    port,
    user: 'jump',
    auth: { kind: 'keyboard-interactive' },
  });

  it('uses one connection for all hosts, so that a code is typed once', async () => {
    const bastion = await server({ login: code, forwards: true });
    const hosts = await Promise.all([1, 2, 3].map(() => server()));
    let asked = 0;
    const { deps: d } = await deps({ ask: () => Promise.resolve([++asked === 1 ? '42' : 'wrong']) });
    const access = { auth: passwordAuth, bastion: through(bastion.port) };
    const all = await Promise.all(hosts.map((h, i) => connect(target(`m${i + 1}`, h.port, access), d, never)));
    await Promise.all(all.map((t) => t.close()));
    const [first] = hosts;
    // A host that is connected again later needs no code either.
    await (await connect(target('m1', first?.port ?? 0, access), d, never)).close();
    expect([asked, bastion.connections()]).toEqual([1, 1]);
  });

  it.each([undefined, '{bastion}@{host}'])(
    'may be behind another one, which is logged in to once (login name %s)',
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
        via: through(outer.port),
      };
      const all = await Promise.all(['m1', 'm2'].map((name) => connect(target(name, host.port, { bastion }), d, never)));
      expect([outer, inner, host].map((one) => one.connections())).toEqual(login === undefined ? [1, 1, 2] : [1, 2, 0]);
      outer.drop();
      await Promise.all(all.map(({ lost }) => lost));
      await (await connect(target('m1', host.port, { bastion }), d, never)).close();
    },
  );

  it('that does not allow forwarding is distinguished from a host that refuses the connection', async () => {
    const barring = await server();
    const open = await server({ forwards: true });
    const free = await freePort();
    const { deps: d } = await deps();
    const by = (port: number) => ({ bastion: { address: '127.0.0.1', port, user: 'ops', auth: passwordAuth } });
    expect(await problemOf(connect(target('m1', free, by(barring.port)), d, never))).toMatchObject({
      code: 'ssh.forwarding-refused',
      host: 'm1',
    });
    expect(await problemOf(connect(target('m1', free, by(open.port)), d, never))).toMatchObject({
      code: 'ssh.unreachable',
      host: 'm1',
    });
  });

  it('that is lost also ends the connections to its hosts, and is connected again', async () => {
    const bastion = await server({ forwards: true });
    const host = await server();
    const { deps: d } = await deps();
    const access = { bastion: { address: '127.0.0.1', port: bastion.port, user: 'ops', auth: passwordAuth } };
    const transport = await connect(target('m1', host.port, access), d, never);
    bastion.drop();
    expect((await transport.lost).code).toBe('ssh.connection-lost');
    await (await connect(target('m1', host.port, access), d, never)).close();
  });

  it('is not connected if nobody waits for it any more', async () => {
    let told: (signal: AbortSignal) => void = () => {};
    const asking = new Promise<AbortSignal>((resolve) => (told = resolve));
    const bastion = await server({ login: code, forwards: true });
    const { deps: d } = await deps({ ask: (_, signal) => (told(signal), new Promise(() => {})) });
    const abort = new AbortController();
    const connecting = connect(target('m1', 1, { bastion: through(bastion.port) }), d, abort.signal);
    const failed = expect(connecting).rejects.toThrow('enough');
    const question = await asking;
    abort.abort(new Error('enough'));
    await failed;
    expect(question.aborted).toBe(true);
  });
});

describe('a bastion that takes the host from the login name', () => {
  const login = '{bastion}@{user}@{host}';
  const hosts = ['10.1.1.11', '10.1.1.12', '10.1.1.13'];
  /** Knows these hosts, and lets nobody forward connections. */
  const naming = (password: string) => (context: AuthContext) => {
    const [user, account, host = ''] = context.username.split('@');
    if (user !== 'zhang' || account !== 'root' || !hosts.includes(host)) context.reject(['password']);
    else byPassword(password)(context);
  };
  const through = (port: number): Partial<Access> => ({
    user: 'root',
    auth: { kind: 'agent' },
    bastion: { address: '127.0.0.1', port, user: 'zhang', auth: passwordAuth, login },
  });
  const to = (address: string, port: number) => ({ ...target(address, 22, through(port)), address });

  it('gives a shell on each host, and its key is confirmed once for all of them', async () => {
    const bastion = await server({ login: naming('lab') });
    let asked = 0;
    const { deps: d } = await deps({ onFirstContact: () => ++asked === 1 });
    const all = await Promise.all(hosts.map((host) => connect(to(host, bastion.port), d, never)));
    expect([all.map(({ host }) => host), asked, bastion.connections()]).toEqual([hosts, 1, 3]);
    await Promise.all(all.map((one) => one.close()));
  });

  it('is asked once with a password that it refuses: the account is the same for all hosts', async () => {
    const bastion = await server({ login: naming('another') });
    const { deps: d } = await deps();
    const refused = await Promise.all(hosts.map((host) => problemOf(connect(to(host, bastion.port), d, never))));
    expect(refused.map(({ code }) => code).sort()).toEqual([
      'ssh.credential-refused',
      'ssh.credential-refused',
      'ssh.login-refused',
    ]);
    expect(bastion.tried).toHaveLength(1);
  });
});
