import { spawnSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { renderTransferList } from '../../electron/engine/hosts/distribution/relay-files.ts';
import { relay, queryBlobStore } from '../../electron/engine/hosts/distribution/relay-verbs.ts';
import type { NodeRequest } from '../../electron/engine/node/request.ts';
import { type Node, openNode } from '../../electron/engine/node/node.ts';
import * as verbs from '../../electron/engine/node/verbs.ts';
import type { ChainTransfer } from '../../shared/bundle/distribution/chain.ts';
import { shellTransport } from './shell-transport.ts';

// Tests the first host of a relay chain, which receives blobs from the operator's machine, with each shell and only in a temporary
// directory. The lab tests how hosts send to each other.
const shells = ['dash', 'bash', 'busybox'];
const { signal } = new AbortController();
const digestOf = (content: Buffer) => `sha256:${createHash('sha256').update(content).digest('hex')}`;

for (const shell of shells) {
  const missing = spawnSync(shell, ['-c', ':'], { argv0: 'sh' }).status !== 0;
  const skipReason = missing ? 'not installed' : process.getuid?.() === 0 ? undefined : 'needs root';
  if (skipReason) describe(`a host that receives blobs to forward them: ${shell}`, () => it.skip(skipReason, () => undefined));
  else describe(`a host that receives blobs to forward them: ${shell}`, () => defineTests(shell));
}

function defineTests(shell: string): void {
  const transport = shellTransport(shell);
  let [directory, tokens] = ['', 0];
  let node: Node;
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'barque-relay-'));
    node = openNode(transport, { state: `${directory}/state`, run: `${directory}/run` });
  });
  afterAll(async () => {
    node.close();
    await transport.close();
    await rm(directory, { recursive: true, force: true });
  });
  const query = async <T>(request: NodeRequest<T>): Promise<T> => (await node.request([request], signal))[0];
  const buildItem = (content: Buffer, from = 0): ChainTransfer => ({
    digest: digestOf(content),
    from,
    size: content.length,
    source: 'wire',
    shouldStore: true,
    shouldForward: false,
  });
  /** Announces these items to the host, sends `bytes` as their data, and then closes the input. */
  const receive = async (items: readonly ChainTransfer[], bytes: Buffer) => {
    const token = `${'0'.repeat(15)}${++tokens}`;
    await query(verbs.put(`${directory}/run/relay.${token}/items`, 0o600, Buffer.from(renderTransferList(items)), 'own'));
    const all = Buffer.concat([Buffer.from('.'), bytes]);
    const payload = {
      size: all.length,
      async *open() {
        yield await Promise.resolve(all);
      },
    };
    return query(relay(token, undefined, payload));
  };
  const listStoredBlobs = async () => (await query(queryBlobStore())).held;

  it('stores received data under its digest, and leaves no other files', async () => {
    const contents = [randomBytes(200_001), Buffer.alloc(0), randomBytes(5_000_000)];
    const result = await receive(
      contents.map((content) => buildItem(content)),
      Buffer.concat(contents),
    );
    expect(result).toEqual({ outcome: 'done', message: '' });
    for (const content of contents)
      expect((await listStoredBlobs()).get(digestOf(content))).toEqual({ bytes: content.length, complete: true });
    const leftovers = 'cd "$0/run" && ls -d relay.* *-relay.*; cd "$0/state/blobs" && ls -d *.part';
    const listing = await query(verbs.run(5, ['sh', '-c', `{ ${leftovers}; } 2>/dev/null`, directory]));
    expect(listing.output).toBe('');
  });

  it('resumes an interrupted transfer', async () => {
    const content = randomBytes(300_000);
    const part = `${directory}/state/blobs/${digestOf(content).replace('sha256:', '')}.part`;
    await query(verbs.put(part, 0o600, content.subarray(0, 120_000), 'own'));
    expect((await listStoredBlobs()).get(digestOf(content))).toEqual({ bytes: 120_000, complete: false });
    // the other hosts of the chain have less of it
    const result = await receive([buildItem(content, 100_000)], content.subarray(100_000));
    expect(result.outcome).toBe('done');
    expect((await listStoredBlobs()).get(digestOf(content))).toEqual({ bytes: 300_000, complete: true });
  });

  it('refuses data with a wrong digest, and keeps nothing of it', async () => {
    const content = randomBytes(1000);
    const result = await receive([buildItem(content)], randomBytes(1000));
    expect(result).toMatchObject({ outcome: 'failed', message: expect.stringContaining('arrived with the digest') as string });
    expect((await listStoredBlobs()).get(digestOf(content))).toBeUndefined();
  });

  it('keeps the partial blob and exits when the operator disconnects', async () => {
    const content = randomBytes(500_000);
    const token = `${'f'.repeat(15)}${++tokens}`;
    await query(
      verbs.put(`${directory}/run/relay.${token}/items`, 0o600, Buffer.from(renderTransferList([buildItem(content)])), 'own'),
    );
    const abort = new AbortController();
    const payload = {
      size: content.length + 1,
      async *open() {
        yield Buffer.concat([Buffer.from('.'), content.subarray(0, 400_000)]);
        while (((await listStoredBlobs()).get(digestOf(content))?.bytes ?? 0) < 300_000);
        abort.abort();
      },
    };
    await expect(node.request([relay(token, undefined, payload)], abort.signal)).rejects.toThrow();
    const waitForCleanup = ['sh', '-c', 'while [ -e "$0" ]; do sleep 0.05; done', `${directory}/run/relay.${token}`];
    expect((await query(verbs.run(20, waitForCleanup))).status).toBe(0);
    const part = (await listStoredBlobs()).get(digestOf(content));
    expect(part?.complete).toBe(false);
    expect(part?.bytes).toBeGreaterThanOrEqual(300_000);
  });

  it('reports a full disk for a file, a blob and a relay', async () => {
    await query(verbs.mkdir(`${directory}/small`, 0o700));
    await query(verbs.mkdir(`${directory}/state/blobs`, 0o700));
    const mount = (at: string) => query(verbs.run(5, ['mount', '-t', 'tmpfs', '-o', 'size=256k', 'tmpfs', at]));
    if ((await mount(`${directory}/small`)).status !== 0) return; // containers may not be allowed to mount
    await mount(`${directory}/state/blobs`);
    try {
      const content = randomBytes(1_000_000);
      const full = { problems: [{ evidence: [expect.stringMatching(/No space left/)] }] };
      await expect(query(verbs.put(`${directory}/small/file`, 0o600, content, 'own'))).rejects.toMatchObject(full);
      const payload = {
        size: content.length,
        async *open() {
          yield await Promise.resolve(content);
        },
      };
      const blob = await query(verbs.uploadBlob(digestOf(content), 'none', payload)).catch((error: unknown) => error);
      expect(JSON.stringify(blob)).toContain('No space left');
      expect((await receive([buildItem(content)], content)).message).toContain('No space left');
    } finally {
      await query(verbs.run(5, ['umount', `${directory}/small`, `${directory}/state/blobs`]));
    }
  });

  it('unpacks and installs a binary from the blob store', async () => {
    const content = randomBytes(70_000);
    await receive([buildItem(content)], content);
    await query(verbs.unpack(digestOf(content), 'none', digestOf(content)));
    await query(verbs.install(`${directory}/program`, digestOf(content), 'own'));
    const [state] = await query(verbs.statPaths([`${directory}/program`]));
    expect(state).toMatchObject({ type: 'file', mode: 0o755, digest: digestOf(content) });
  });
}
