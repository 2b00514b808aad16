import { spawnSync } from 'node:child_process';
import { readFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import type { Become } from '../../../shared/spec/cluster-spec.ts';
import { account, startJumpServer, type JumpServerOptions, jumpServerSettings } from '../../../test/fixtures/jump-server.ts';
import { rootCommand } from './become.ts';
import { openLocal } from './local.ts';
import { connect, type ConnectDeps } from './ssh-connect.ts';
import { collect, fakeServer, problemOf, writeScript, rootScript, target, workspace } from './ssh-server.fixture.ts';
import type { FakeServerOptions } from './ssh-server.fixture.ts';

const neverAborted = new AbortController().signal;
const hasScript = spawnSync('script', ['--version']).status === 0;
const terminalTests = hasScript ? describe : describe.skip;

const cleanup: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const end of cleanup.splice(0).reverse()) await end();
});

/**
 * A simulated sudo with its options, its three attempts and its messages; `mode` is its configuration. It records every attempt.
 */
const sudo = (folder: string, mode: string) => `
prompt= ask=yes
while :; do case $1 in -k|-S) shift;; -n) ask=no; shift;; -p) prompt=$2; shift 2;; *) break;; esac; done
case ${mode} in
nopasswd) exec "$@";;
requiretty) [ -t 0 ] || { echo "sudo: sorry, you must have a tty to run sudo" >&2; exit 1; };;
expired) echo "sudo: Account or password is expired, reset your password and try again" >&2; printf "Current password: " >&2; read -r line; exit 1;;
rs-password) [ $ask = yes ] || { echo "sudo-rs: interactive authentication is required" >&2; exit 1; };;
rs-sudoers) echo "sudo-rs: I'm sorry ops. I'm afraid I can't do that" >&2; exit 1;;
esac
[ $ask = yes ] || { echo "sudo: a password is required" >&2; exit 1; }
for try in 1 2 3; do
  printf %s "$prompt" >&2
  IFS= read -r line || { echo "sudo: no password was provided" >&2; exit 1; }
  echo "$line" >>${folder}/attempts
  if [ "$line" = "s3cret word" ]; then
    [ ${mode} != sudoers ] || { echo "ops is not in the sudoers file.  This incident will be reported." >&2; exit 1; }
    exec "$@"
  fi
  echo "Sorry, try again." >&2
done
echo "sudo: 3 incorrect password attempts" >&2; exit 1`;

const su = (folder: string, mode: string) => `
[ ${mode} != util-linux ] || exec 3>&1 >&2
[ -t 0 ] || [ ${mode} = util-linux ] || { echo "su: must be run from a terminal" >&2; exit 1; }
case ${mode} in
chinese) printf "密码：";;
expired) printf "You are required to change your password immediately\\n\\rNew password: "; read -r line; exit 1;;
*) printf "Password: ";;
esac
IFS= read -r line
echo "$line" >>${folder}/attempts
[ "$line" = "s3cret word" ] || { printf "\\r\\nsu: Authentication failure\\r\\n"; exit 1; }
[ ${mode} != util-linux ] || exec >&3
printf "Last login: today\\r\\n"
exec /bin/sh -c "$3"`;

interface Setup {
  readonly become: Become;
  readonly mode?: string;
  readonly secret?: string;
  readonly server?: FakeServerOptions;
  /** The host is behind a bastion that takes it from the login name. */
  readonly naming?: Partial<JumpServerOptions>;
  readonly over?: Partial<ConnectDeps>;
}

/** A host with the simulated sudo and su, on which any user can log in. */
async function host({ become, mode = 'password', secret = 's3cret word', ...setup }: Setup) {
  const { folder, deps, dispose } = await workspace(setup.over, { login: 'lab', root: secret, bastion: account.password });
  cleanup.push(dispose);
  await writeScript(folder, 'sudo', sudo(folder, mode));
  await writeScript(folder, 'su', su(folder, mode));
  const server = await fakeServer({ env: { PATH: `${folder}:${process.env['PATH'] ?? ''}` }, ...setup.server });
  cleanup.push(server.close);
  const lookUpHost = () => ({ host: '127.0.0.1', port: server.port, password: 'lab' });
  const naming = setup.naming && (await startJumpServer({ lookUpHost, ...setup.naming }));
  if (naming) cleanup.push(naming.close);
  const bastion = naming && jumpServerSettings(naming.port);
  const attempts = () => readFile(join(folder, 'attempts'), 'utf8').catch(() => '');
  const login = async (name = 'm1') => {
    const transport = await connect(target(name, server.port, { become, bastion }), deps, neverAborted);
    cleanup.push(() => transport.close());
    return transport;
  };
  return { folder, login, attempts };
}

const sudoWithSecret = { kind: 'sudo', secret: 'root' } as const;
const suWithSecret = { kind: 'su', secret: 'root' } as const;
const everyByte = Buffer.from(Array.from({ length: 256 }, (_, i) => i));
const oneLine = rootScript('IFS= read -r line; printf "<%s>" "$line"');

describe('starting a shell for a user who is already root', () => {
  it('ignores output before the script is ready, and has a clean environment', async () => {
    const { login } = await host({
      become: { kind: 'none' },
      server: { profile: 'export TMOUT=1 LD_X=1; printf "ready-7f3a and more\\n\\001motd"; echo complaint >&2', env: {} },
    });
    const transport = await login();
    const stream = await transport.startRoot(rootScript('env | cut -d= -f1 | sort; echo said >&2; exit 3'), neverAborted);
    const names = (await collect(stream)).toString().trim().split('\n');
    expect(names.filter((name) => !['PWD', 'OLDPWD', 'SHLVL', '_'].includes(name))).toEqual(['HOME', 'LC_ALL', 'PATH']);
    expect(await stream.closed).toEqual({ code: 3, signal: null, stderr: 'complaint\nsaid\n' });
  });

  it('reports the output of the host if no shell starts', async () => {
    const { login } = await host({
      become: { kind: 'none' },
      server: { profile: 'printf "This account is \\033[1mnot\\033[0m available.\\n" >&2; exit 1' },
    });
    expect(await problemOf((await login()).startRoot(oneLine, neverAborted))).toMatchObject({
      code: 'root.shell-failed',
      host: 'm1',
      evidence: ['This account is not available.'],
    });
  });

  it('reports a password that has to be changed first', async () => {
    const { login } = await host({
      become: { kind: 'none' },
      server: {
        profile:
          'echo "WARNING: Your password has expired." >&2; echo "Password change required but no TTY available." >&2; exit 1',
      },
    });
    expect(await problemOf((await login()).startRoot(oneLine, neverAborted))).toMatchObject({
      code: 'ssh.password-expired',
      params: { user: 'ops' },
    });
  });

  it('stops waiting for a shell that does not answer', async () => {
    const { login } = await host({
      become: { kind: 'none' },
      over: { timeouts: { connect: 5_000, authenticate: 5_000, keepAlive: 5_000, shell: 200 } },
      server: { profile: 'cat >/dev/null' },
    });
    expect(await problemOf((await login()).startRoot(oneLine, neverAborted))).toMatchObject({
      code: 'root.shell-failed',
      params: { exit: 'timeout' },
    });
  });

  it('stops when it is aborted', async () => {
    const { login } = await host({ become: { kind: 'none' }, server: { profile: 'cat >/dev/null' } });
    const transport = await login();
    const abort = new AbortController();
    const starting = transport.startRoot(oneLine, abort.signal);
    setImmediate(() => abort.abort(new Error('enough')));
    await expect(starting).rejects.toThrow('enough');
    await expect(transport.startRoot(oneLine, abort.signal)).rejects.toThrow('enough');
  });

  it('refuses a script that cannot be quoted', () => {
    expect(() => rootCommand({ kind: 'none' }, rootScript("echo 'x'"), false)).toThrow('single quote');
  });
});

describe('becoming root with sudo', () => {
  it('passes the password to sudo, and never to the script', async () => {
    const { login, attempts } = await host({ become: sudoWithSecret });
    const transport = await login();
    const stream = await transport.startRoot(oneLine, neverAborted);
    await stream.write(Buffer.from('ours\n'));
    expect((await collect(stream)).toString()).toBe('<ours>');
    expect(await attempts()).toBe('s3cret word\n');
  });

  it('discards the password if sudo does not ask for one', async () => {
    const { login, attempts } = await host({ become: sudoWithSecret, mode: 'nopasswd' });
    const stream = await (await login()).startRoot(oneLine, neverAborted);
    await stream.write(Buffer.from('ours\n'));
    expect((await collect(stream)).toString()).toBe('<ours>');
    expect(await attempts()).toBe('');
  });

  it('opens shells in parallel once a host needed no password, and still sends the password to a host that prompts', async () => {
    const passwordless = await host({ become: sudoWithSecret, mode: 'nopasswd' });
    const first = await passwordless.login();
    await collect(await first.startRoot(rootScript('printf fine'), neverAborted));
    // this sudo blocks until three calls are running
    const three = `echo one >>${passwordless.folder}/asked; until [ "$(wc -l <${passwordless.folder}/asked)" = 3 ]; do sleep 0.02; done`;
    await writeScript(passwordless.folder, 'sudo', `${three}${sudo(passwordless.folder, 'nopasswd')}`);
    const streams = [first, first, first].map((on) => on.startRoot(rootScript('printf fine'), neverAborted).then(collect));
    expect(String(await Promise.all(streams))).toBe('fine,fine,fine');

    await writeScript(passwordless.folder, 'sudo', sudo(passwordless.folder, 'password'));
    expect((await collect(await first.startRoot(rootScript('printf fine'), neverAborted))).toString()).toBe('fine');
    expect(await passwordless.attempts()).toBe('s3cret word\n');
  });

  it('tries a wrong password once, however many hosts and channels need it', async () => {
    const { login, attempts } = await host({ become: sudoWithSecret, secret: 'wrong' });
    const transports = await Promise.all(['m1', 'm2', 'm3', 'm4', 'm5'].map(login));
    const problems = await Promise.all([...transports, ...transports].map((t) => problemOf(t.startRoot(oneLine, neverAborted))));
    expect(await attempts()).toBe('wrong\n');
    const refused = problems.filter((p) => p.code === 'root.refused');
    expect(refused).toHaveLength(1);
    expect(problems.filter((p) => p.code === 'ssh.credential-refused')).toHaveLength(9);
    expect(JSON.stringify(problems)).not.toContain('wrong');
  });

  it.each([
    ['sudoers', sudoWithSecret, 'root.not-allowed'],
    ['expired', sudoWithSecret, 'ssh.password-expired'],
    ['password', { kind: 'sudo' }, 'root.password-needed'],
    ['rs-password', { kind: 'sudo' }, 'root.password-needed'],
    ['rs-sudoers', sudoWithSecret, 'root.not-allowed'],
  ] as const)('reports the matching problem when sudo fails in mode %s', async (mode, become, code) => {
    const { login } = await host({ become, mode });
    expect((await problemOf((await login()).startRoot(oneLine, neverAborted))).code).toBe(code);
  });

  it('needs no secret if sudo does not ask for a password', async () => {
    const { login } = await host({ become: { kind: 'sudo' }, mode: 'nopasswd' });
    const stream = await (await login()).startRoot(rootScript('printf fine'), neverAborted);
    expect((await collect(stream)).toString()).toBe('fine');
  });

  it('reports a host without sudo', async () => {
    const bare = await workspace();
    cleanup.push(bare.dispose);
    await symlink('/usr/bin/env', join(bare.folder, 'env'));
    const { login } = await host({ become: sudoWithSecret, server: { env: { PATH: bare.folder } } });
    expect(await problemOf((await login()).startRoot(oneLine, neverAborted))).toMatchObject({
      code: 'root.missing',
      params: { how: 'sudo' },
    });
  });
});

terminalTests(`on a terminal${hasScript ? '' : ' (skipped: script(1) is not installed)'}`, () => {
  // Bytes that a terminal could change or swallow: XON, XOFF, end of file, interrupt, suspend, carriage returns.
  const bytes = Buffer.concat(Array.from({ length: 400 }, () => everyByte));
  const echo = rootScript(`exec head -c ${bytes.length}`);

  it.each([
    ['sudo that requires a terminal', sudoWithSecret, 'requiretty'],
    ['su', suWithSecret, 'password'],
    ['su that prompts in Chinese', suWithSecret, 'chinese'],
  ] as const)('transfers every byte in both directions with %s', async (_, become, mode) => {
    const { login, attempts } = await host({ become, mode });
    const transport = await login();
    for (let time = 1; time <= 2; time += 1) {
      const stream = await transport.startRoot(echo, neverAborted);
      const [out] = await Promise.all([collect(stream), stream.write(bytes)]);
      expect(out.equals(bytes)).toBe(true);
    }
    expect(await attempts()).toBe('s3cret word\ns3cret word\n');
  });

  it.each([
    ['sudo', sudoWithSecret, 'requiretty'],
    ['su', suWithSecret, 'password'],
  ] as const)('tries a wrong password once with %s', async (_, become, mode) => {
    const { login, attempts } = await host({ become, mode, secret: 'wrong' });
    const transports = await Promise.all(['m1', 'm2'].map(login));
    const problems = await Promise.all(transports.map((t) => problemOf(t.startRoot(oneLine, neverAborted))));
    expect(problems.map((p) => p.code).sort()).toEqual(['root.refused', 'ssh.credential-refused']);
    expect(await attempts()).toBe('wrong\n');
  });

  it("reports root's expired password", async () => {
    const { login } = await host({ become: suWithSecret, mode: 'expired' });
    expect(await problemOf((await login()).startRoot(oneLine, neverAborted))).toMatchObject({
      code: 'ssh.password-expired',
      params: { user: 'root' },
    });
  });
});

describe('behind a bastion that provides no terminal', () => {
  it.each(['ignored', 'refused'] as const)('su reads the password from its input (the request is %s)', async (terminal) => {
    const { login, attempts } = await host({ become: suWithSecret, mode: 'util-linux', naming: { terminal } });
    const stream = await (await login()).startRoot(oneLine, neverAborted);
    await stream.write(Buffer.from('ours\n'));
    expect([String(await collect(stream)), await attempts()]).toEqual(['<ours>', 's3cret word\n']);
  });

  it('a wrong password for su is tried once', async () => {
    const { login, attempts } = await host({ become: suWithSecret, mode: 'util-linux', secret: 'wrong', naming: {} });
    await Promise.all(['m1', 'm2'].map(async (name) => problemOf((await login(name)).startRoot(oneLine, neverAborted))));
    expect(await attempts()).toBe('wrong\n');
  });

  it.each([suWithSecret, sudoWithSecret])('reports that $kind requires a terminal', async (become) => {
    const { login } = await host({ become, mode: 'requiretty', naming: {} });
    expect((await problemOf((await login()).startRoot(oneLine, neverAborted))).params).toEqual({ request: 'terminal' });
  });

  it("shows the bastion's message for an unknown host", async () => {
    const { login } = await host({ become: sudoWithSecret, naming: { lookUpHost: () => undefined } });
    expect((await problemOf((await login()).startRoot(oneLine, neverAborted))).evidence).toEqual(['no asset 127.0.0.1']);
  });
});

describe("becoming root on the operator's machine", () => {
  const ops = { name: 'ops', root: false };

  it('is refused for a user without sudo', async () => {
    const { deps, dispose } = await workspace();
    cleanup.push(dispose);
    for (const become of [{ kind: 'none' }, suWithSecret] as const) {
      expect(() => openLocal('m1', become, deps, ops)).toThrow('root.local');
    }
  });

  it('passes the password to sudo through its input', async () => {
    const { folder, deps, dispose } = await workspace({}, { root: 's3cret word' });
    cleanup.push(dispose);
    await writeScript(folder, 'sudo', sudo(folder, 'password'));
    const path = process.env['PATH'] ?? '';
    process.env['PATH'] = `${folder}:${path}`;
    const transport = openLocal('m1', sudoWithSecret, deps, ops);
    const stream = await transport.startRoot(oneLine, neverAborted).finally(() => (process.env['PATH'] = path));
    await stream.write(Buffer.from('ours\n'));
    expect((await collect(stream)).toString()).toBe('<ours>');
    expect(await readFile(join(folder, 'attempts'), 'utf8')).toBe('s3cret word\n');
    await transport.close();
  });
});
