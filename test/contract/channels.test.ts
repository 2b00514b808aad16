import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { NodeRequest } from '../../electron/engine/node/request.ts';
import { openNode, type Node } from '../../electron/engine/node/node.ts';
import { put, read, run } from '../../electron/engine/node/verbs.ts';
import type { RootStream } from '../../electron/engine/ssh/transport.ts';
import { shellTransport } from './shell-transport.ts';

// Tests the shared channels to a host. Commands wait for files that the test creates, so that nothing depends on time.
const isRoot = process.getuid?.() === 0;
const { signal } = new AbortController();

describe.skipIf(!isRoot)('the pool of shell channels to a host (needs root)', () => {
  let directory: string;
  let node: Node;
  let transport: ReturnType<typeof shellTransport>;
  const open = (limit?: number) => {
    transport = shellTransport('sh', limit);
    node = openNode(transport, { state: `${directory}/state`, run: `${directory}/run` });
  };
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'barque-channels-'));
  });
  afterEach(async () => {
    node.close();
    await transport.close();
    await rm(directory, { recursive: true, force: true });
  });

  /** A command that creates a file with its name when it starts, and exits when the file `go` exists. */
  const blockedCommand = (name: string, long = false): NodeRequest<string> => {
    const request = run(30, ['sh', '-c', 'touch "$0/$1"; until [ -e "$0/go" ]; do sleep 0.02; done; echo "$1"', directory, name]);
    return { ...request, long, read: (answer) => request.read(answer).output };
  };
  const waitForStart = (name: string) =>
    expect
      .poll(
        () =>
          readFile(join(directory, name)).then(
            () => true,
            () => false,
          ),
        { timeout: 20_000 },
      )
      .toBe(true);
  const unblock = () => node.request([put(`${directory}/go`, 0o644, Buffer.from(''), 'own')], signal);

  it('opens channels on demand, at most three', async () => {
    open();
    await node.request([run(5, ['true'])], signal);
    expect(transport.open()).toBe(1);
    const calls = ['a', 'b'].map((name) => node.request([blockedCommand(name)], signal));
    await Promise.all(['a', 'b'].map(waitForStart));
    await unblock();
    expect(await Promise.all(calls)).toEqual([['a\n'], ['b\n']]);
    expect(transport.open()).toBe(3);
  });

  it('keeps one channel free for quick requests while long ones wait', async () => {
    open();
    const calls = ['a', 'b', 'c', 'd'].map((name) => node.request([blockedCommand(name, true)], signal));
    await waitForStart('a');
    await waitForStart('b');
    expect(await node.request([run(5, ['echo', 'quick'])], signal)).toMatchObject([{ output: 'quick\n' }]);
    expect(await node.request([read(`${directory}/c`, 1)], signal)).toEqual([undefined]);
    await unblock();
    expect((await Promise.all(calls)).flat()).toEqual(['a\n', 'b\n', 'c\n', 'd\n']);
  });

  it('queues requests when the host limits the number of sessions', async () => {
    open(1);
    await unblock();
    const calls = Array.from({ length: 6 }, (_, i) => node.request([blockedCommand(String(i), i % 2 === 0)], signal));
    expect((await Promise.all(calls)).flat()).toEqual(Array.from({ length: 6 }, (_, i) => `${i}\n`));
    expect(transport.open()).toBe(1);
  });

  it('fails a request if the host allows no session', async () => {
    open(0);
    await expect(node.request([run(5, ['true'])], signal)).rejects.toThrow('ssh.no-more-sessions');
  });

  it('replaces a channel after an error', async () => {
    const streams: RootStream[] = [];
    const plain = shellTransport('sh');
    transport = plain;
    const spyTransport = {
      ...plain,
      startRoot: async (...args: Parameters<typeof plain.startRoot>) => {
        const stream = await plain.startRoot(...args);
        streams.push(stream);
        return stream;
      },
    };
    node = openNode(spyTransport, { state: `${directory}/state`, run: `${directory}/run` });
    const call = node.request([blockedCommand('a')], signal);
    await waitForStart('a');
    streams[0]?.destroy();
    await expect(call).rejects.toThrow('root.shell-ended');
    expect(await node.request([run(5, ['echo', 'new'])], signal)).toMatchObject([{ output: 'new\n' }]);
    streams[1]?.destroy();
    await streams[1]?.closed;
    expect(await node.request([run(5, ['echo', 'newer'])], signal)).toMatchObject([{ output: 'newer\n' }]);
  });

  it('closes a channel when a request times out', async () => {
    open();
    await expect(node.request([{ ...blockedCommand('a'), seconds: 0.2 }], signal)).rejects.toThrow('node.no-answer');
    expect(await node.request([run(5, ['echo', 'on'])], signal)).toMatchObject([{ output: 'on\n' }]);
  });

  it('drops a request that was cancelled in the queue', async () => {
    open(1);
    const first = node.request([blockedCommand('a')], signal);
    await waitForStart('a');
    const abort = new AbortController();
    const second = node.request([blockedCommand('b')], abort.signal);
    abort.abort(new Error('enough'));
    await expect(second).rejects.toThrow('enough');
    await writeFile(join(directory, 'go'), '');
    expect(await first).toEqual(['a\n']);
    expect(await node.request([read(`${directory}/b`, 1)], signal)).toEqual([undefined]);
  });

  it('rejects pending requests when it is closed', async () => {
    open(1);
    const first = node.request([blockedCommand('a')], signal);
    await waitForStart('a');
    const second = node.request([blockedCommand('b')], signal);
    node.close();
    await expect(first).rejects.toThrow('root.shell-ended');
    await expect(second).rejects.toThrow('root.shell-ended');
  });
});
