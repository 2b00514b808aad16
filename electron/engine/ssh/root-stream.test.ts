import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { openLocal } from './local.ts';
import { connect, type ConnectDeps } from './ssh-connect.ts';
import { defaultSshTimeouts } from './ssh-login.ts';
import { collect, fakeServer, problemOf, rootScript, target, workspace, type FakeServerOptions } from './ssh-server.fixture.ts';
import type { Transport } from './transport.ts';

const neverAborted = new AbortController().signal;
const cleanup: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const end of cleanup.splice(0).reverse()) await end();
});

async function overSsh(options: FakeServerOptions = {}, overrides: Partial<ConnectDeps> = {}) {
  const { deps, folder, dispose } = await workspace(overrides);
  cleanup.push(dispose);
  const server = await fakeServer(options);
  cleanup.push(server.close);
  const transport = await connect(target('m1', server.port), deps, neverAborted);
  cleanup.push(() => transport.close());
  return { transport, server, folder };
}

async function locally() {
  const { folder, deps, dispose } = await workspace();
  cleanup.push(dispose);
  const transport = openLocal('m1', { kind: 'none' }, deps, { name: 'root', root: true });
  cleanup.push(() => transport.close());
  return { transport, folder };
}

/** Sends a request on a separate channel and waits for the answer; the connection has then processed everything before it. */
async function roundTrip(transport: Transport): Promise<void> {
  await collect(await transport.startRoot(rootScript('echo'), neverAborted));
}

describe.each([
  ['over SSH', overSsh],
  ["on the operator's machine", locally],
])('a stream to a root process %s', (_, openTransport) => {
  it('transfers every byte in both directions, with any amount of data', async () => {
    const { transport } = await openTransport();
    const bytes = randomBytes(12 * 1024 * 1024);
    const stream = await transport.startRoot(rootScript('exec cat'), neverAborted);
    const send = async () => {
      for (let at = 0; at < bytes.length; at += 100_000) await stream.write(bytes.subarray(at, at + 100_000));
      stream.end();
    };
    const [out] = await Promise.all([collect(stream), send()]);
    expect(out.equals(bytes)).toBe(true);
    expect(await stream.closed).toEqual({ code: 0, signal: null, stderr: '' });
  });

  it('applies backpressure to the writer while the host does not read', async () => {
    const { transport, folder } = await openTransport();
    const gate = join(folder, 'gate');
    spawnSync('mkfifo', [gate]);
    const stream = await transport.startRoot(rootScript(`read -r x <${gate}; exec wc -c`), neverAborted);
    let written = false;
    const writing = stream.write(Buffer.alloc(8 * 1024 * 1024)).then(() => (written = true));
    await roundTrip(transport);
    expect(written).toBe(false);
    const fifo = await open(gate, 'w');
    await fifo.write('go\n');
    await fifo.close();
    await writing;
    stream.end();
    expect((await collect(stream)).toString().trim()).toBe(String(8 * 1024 * 1024));
  });

  it('applies backpressure to the host while its output is not read', async () => {
    const { transport } = await openTransport();
    const stream = await transport.startRoot(rootScript('exec head -c 20000000 /dev/zero'), neverAborted);
    let ended = false;
    void stream.closed.then(() => (ended = true));
    await roundTrip(transport);
    expect(ended).toBe(false);
    const { length } = await collect(stream);
    expect({ length, ...(await stream.closed) }).toEqual({ length: 20_000_000, code: 0, signal: null, stderr: '' });
  });

  it('keeps the end of a long stderr, without control sequences', async () => {
    const { transport } = await openTransport();
    const stream = await transport.startRoot(
      rootScript('head -c 200000 /dev/zero | tr "\\0" x >&2; printf "\\033[31mend\\033[0m\\r\\n" >&2'),
      neverAborted,
    );
    await collect(stream);
    const { stderr } = await stream.closed;
    expect(stderr.length).toBeLessThanOrEqual(64 * 1024);
    expect(stderr.endsWith('xend\n')).toBe(true);
  });

  it('fails a write after the process has ended', async () => {
    const { transport } = await openTransport();
    const stream = await transport.startRoot(rootScript('exit 7'), neverAborted);
    await collect(stream);
    expect((await stream.closed).code).toBe(7);
    expect(await problemOf(stream.write(Buffer.from('x')))).toMatchObject({
      code: 'root.shell-ended',
      params: { exit: 'exit status 7' },
    });
  });

  it('fails a waiting write when the process ends', async () => {
    const { transport } = await openTransport();
    const stream = await transport.startRoot(rootScript('printf up; exit 0'), neverAborted);
    const failing = problemOf(stream.write(Buffer.alloc(16 * 1024 * 1024)));
    await collect(stream);
    expect((await failing).code).toBe('root.shell-ended');
  });

  it('ends without an error when it is destroyed or its reader stops', async () => {
    const { transport } = await openTransport();
    const endless = rootScript('while :; do echo y; done');
    const destroyed = await transport.startRoot(endless, neverAborted);
    const reading = collect(destroyed);
    await roundTrip(transport);
    destroyed.destroy();
    await reading;
    await destroyed.closed;
    const abandoned = await transport.startRoot(endless, neverAborted);
    for await (const chunk of abandoned.output) if (chunk.length > 0) break;
    await abandoned.closed;
  });
});

describe('a connection', () => {
  it('fails all pending and later calls when it breaks', async () => {
    const { transport, server } = await overSsh();
    const stream = await transport.startRoot(rootScript('exec cat'), neverAborted);
    const reading = problemOf(collect(stream));
    server.drop();
    expect(await transport.lost).toMatchObject({ code: 'ssh.connection-lost', host: 'm1', params: { reason: 'closed' } });
    expect((await reading).code).toBe('ssh.connection-lost');
    expect((await problemOf(stream.write(Buffer.from('x')))).code).toBe('ssh.connection-lost');
    expect(await stream.closed).toMatchObject({ code: null, signal: null });
    expect((await problemOf(transport.startRoot(rootScript('echo'), neverAborted))).code).toBe('ssh.connection-lost');
  });

  it('fails a large write when it breaks midway', async () => {
    const { transport, server, folder } = await overSsh();
    spawnSync('mkfifo', [join(folder, 'gate')]);
    const stream = await transport.startRoot(rootScript(`exec cat ${join(folder, 'gate')}`), neverAborted);
    const writing = problemOf(stream.write(Buffer.alloc(8 * 1024 * 1024)));
    await roundTrip(transport);
    server.drop();
    expect((await writing).code).toBe('ssh.connection-lost');
  });

  it('that stops answering counts as lost', async () => {
    const { transport, server } = await overSsh({}, { timeouts: { ...defaultSshTimeouts, keepAlive: 50 } });
    server.freeze();
    expect(await transport.lost).toMatchObject({ code: 'ssh.connection-lost', params: { reason: 'silent' } });
  });

  it('reports the session limit, and reuses a session slot after it is freed', async () => {
    const { transport } = await overSsh({ maxSessions: 1 });
    const stream = await transport.startRoot(rootScript('exec cat'), neverAborted);
    expect(await problemOf(transport.startRoot(rootScript('echo'), neverAborted))).toMatchObject({
      code: 'ssh.no-more-sessions',
      params: { open: 1 },
    });
    stream.end();
    await collect(stream);
    await stream.closed;
    await roundTrip(transport);
  });

  it('that is closed on purpose does not count as lost', async () => {
    const { transport } = await overSsh();
    const stream = await transport.startRoot(rootScript('exec cat'), neverAborted);
    const lost = transport.lost.then(() => 'lost');
    await transport.close();
    await stream.closed;
    expect(await Promise.race([lost, Promise.resolve('closed')])).toBe('closed');
    await transport.close();
  });
});
