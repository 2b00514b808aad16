import { createHash, randomBytes } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { NodeRequest } from '../../electron/engine/node/request.ts';
import { requireSuccess } from '../../electron/engine/node/request.ts';
import { queryCommand } from '../../electron/engine/node/command-verbs.ts';
import { probe } from '../../electron/engine/node/facts.ts';
import { openNode, type Node } from '../../electron/engine/node/node.ts';
import * as verbs from '../../electron/engine/node/verbs.ts';
import type { Transport } from '../../electron/engine/ssh/transport.ts';

/** A host for these tests: how to connect to it, and a directory that they may use. */
export interface ContractHost {
  readonly transport: Transport;
  /** A second connection to the same host, as another operator would have it. */
  readonly other: Transport;
  readonly directory: string;
  readonly close: () => Promise<void>;
}

const { signal } = new AbortController();
const sha256 = (content: Buffer | string) => `sha256:${createHash('sha256').update(content).digest('hex')}`;
const payload = (content: Buffer, chunk = 10_000) => ({
  size: content.length,
  async *open() {
    for (let at = 0; at < content.length; at += chunk) yield await Promise.resolve(content.subarray(at, at + chunk));
  },
});
export const catchProblemMessage = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => 'no problem',
    (error: unknown) => (error instanceof Error && 'problems' in error ? error.message : error),
  );

/** Tests that every host with the node helper has to pass, with any shell. They change only the test directory. */
export function describeNode(name: string, openHost: () => Promise<ContractHost>): void {
  describe(`node helper: ${name}`, () => {
    let host: ContractHost;
    let node: Node;
    let testPath: (name: string) => string;
    beforeAll(async () => {
      host = await openHost();
      node = openNode(host.transport, directories());
      testPath = (path) => `${host.directory}/${path}`;
    });
    afterAll(async () => {
      node.close();
      await host.close();
    });
    const directories = () => ({ state: `${host.directory}/state`, run: `${host.directory}/run` });
    const query = async <T>(request: NodeRequest<T>): Promise<T> => (await node.request([request], signal))[0];
    const readText = async (path: string) => (await query(verbs.read(path, 1e6)))?.toString('utf8');

    it('identifies the host as a whole probe does, without describing it', async () => {
      const wanted = { programs: [], paths: ['/etc', '/no/such'], addresses: [] };
      const { hostname, machineId, cluster, arch, cards, sshHostKeys, os } = await probe(node, wanted, signal);
      const identity = await probe(node, { ...wanted, onlyIdentity: true }, signal);
      expect(identity).toMatchObject({ hostname, machineId, arch, cards, sshHostKeys, present: ['/etc'] });
      expect([identity.cluster, identity.os.id === os.id]).toEqual([cluster, false]);
    });

    it('passes every argument unchanged, whatever characters it has', async () => {
      const argumentLists = fc.array(
        fc.oneof(
          fc.string({ unit: 'binary', maxLength: 40 }).map((s) => s.replaceAll('\0', '')),
          fc.constantFrom(
            '',
            ' ',
            '-n',
            '--',
            '$(id)',
            '`id`',
            '*',
            '~',
            '\\',
            '\\n',
            '%',
            '%s',
            '\n',
            'a\n\n',
            '"\'',
            '$HOME',
            '\u202e',
            '漢字',
          ),
        ),
        { maxLength: 6 },
      );
      await fc.assert(
        fc.property(argumentLists, async (args) => {
          const result = await query(verbs.run(10, ['printf', '%s\\0', 'first', ...args]));
          expect(result).toEqual({ status: 0, output: ['first', ...args].map((arg) => `${arg}\0`).join(''), errors: '' });
        }),
        { numRuns: 60 },
      );
    });

    it('keeps stdout and stderr separate, and supports binary data', async () => {
      const script = 'printf "\\000\\377\\n.. - \\n"; printf "bad\\n\\n" >&2; exit 7';
      const request: NodeRequest<unknown> = { ...verbs.run(10, ['sh', '-c', script]), read: (answer) => answer };
      expect(await query(request)).toMatchObject({
        status: 7,
        output: Buffer.from([0, 255, ...Buffer.from('\n.. - \n')]),
        errors: Buffer.from('bad\n\n'),
      });
    });

    it('keeps the answers of a batch apart', async () => {
      const script = 'printf "\\000\\377\\n.. - \\n"; printf "bad\\n\\n" >&2; exit 7';
      const request: NodeRequest<unknown> = { ...verbs.run(10, ['sh', '-c', script]), read: (answer) => answer };
      const answer = { status: 7, output: Buffer.from([0, 255, ...Buffer.from('\n.. - \n')]), errors: Buffer.from('bad\n\n') };
      const others = [verbs.statPaths([testPath('none')]), verbs.read(testPath('none'), 9), verbs.run(5, ['echo', 'a b'])];
      expect(await node.request([request, ...others, request], signal)).toMatchObject([
        answer,
        [{ type: 'missing' }],
        undefined,
        { status: 0, output: 'a b\n', errors: '' },
        answer,
      ]);
    });

    it('does not let commands inherit its stdin or its protocol descriptors', async () => {
      const [read, fds, after] = await node.request(
        [verbs.run(10, ['cat']), verbs.run(10, ['sh', '-c', 'echo x >&3; echo x >&4']), verbs.run(10, ['echo', 'still here'])],
        signal,
      );
      expect(read).toMatchObject({ status: 0, output: '' });
      expect(fds.status).not.toBe(0);
      expect(after.output).toBe('still here\n');
    });

    it('kills a command after its timeout, and reports a missing binary', async () => {
      const [slow, none] = await node.request([verbs.run(1, ['sleep', '60']), verbs.run(5, ['no-such-program'])], signal);
      expect(slow.status === 124 || slow.status === 143).toBe(true);
      expect(none.status).toBe(127);
    });

    it('writes files with their mode, creates directories, and reports them correctly', async () => {
      const big = randomBytes(200_001);
      const requests = [
        verbs.put(testPath('a/b/empty'), 0o600, Buffer.alloc(0), 'own'),
        verbs.put(testPath('a/b/big'), 0o4755, big, 'own'),
        verbs.mkdir(testPath('a/dir'), 0o750),
        verbs.link(testPath('a/link'), 'b/big', 'own'),
        verbs.statPaths([
          testPath('a/b/empty'),
          testPath('none'),
          testPath('a/b/big'),
          testPath('a/dir'),
          testPath('a/link'),
          testPath('a/link/.'),
          testPath('a/b'),
          '/dev/null',
        ]),
      ] as const;
      const [, , , , found] = await node.request(requests, signal);
      const ownedByRoot = { uid: 0, gid: 0 };
      expect(found).toMatchObject([
        { type: 'file', mode: 0o600, size: 0, digest: sha256(''), ...ownedByRoot },
        { type: 'missing' },
        { type: 'file', mode: 0o4755, size: 200_001, digest: sha256(big), ...ownedByRoot },
        { type: 'directory', mode: 0o750, ...ownedByRoot },
        { type: 'link', to: 'b/big' },
        { type: 'missing' },
        { type: 'directory', mode: 0o755, ...ownedByRoot },
        { type: 'other' },
      ]);
    });

    it('treats shell metacharacters in file names literally', async () => {
      const name = fc
        .string({ unit: 'grapheme', minLength: 1, maxLength: 30 })
        .map((s) => s.replace(/[\0\n/]/g, ''))
        .filter((s) => s !== '' && s !== '.' && s !== '..' && Buffer.byteLength(s) < 200);
      const specialNames = fc.constantFrom(
        '-rf',
        ' ',
        '$(touch pwned)',
        '`id`',
        '*',
        '?',
        '\\',
        "'",
        '"',
        ';id',
        '~',
        '%',
        '%s',
        '\\n',
        '\t',
        '[0-9]*',
      );
      await fc.assert(
        fc.property(fc.oneof(name, specialNames), fc.uint8Array({ maxLength: 300 }), async (file, bytes) => {
          const path = testPath(`names/${file}`);
          const [, found, readBack, , afterRemoval] = await node.request(
            [
              verbs.put(path, 0o644, Buffer.from(bytes), 'keep'),
              verbs.statPaths([path]),
              verbs.read(path, 1000),
              verbs.remove(path, 'keep'),
              verbs.statPaths([path]),
            ],
            signal,
          );
          expect(found).toMatchObject([{ type: 'file', mode: 0o644, digest: sha256(Buffer.from(bytes)) }]);
          expect(readBack).toEqual(Buffer.from(bytes));
          expect(afterRemoval).toEqual([{ type: 'missing' }]);
        }),
        { numRuns: 40 },
      );
    });

    it('backs up a file before the first change, and records if there was none', async () => {
      await query(
        verbs.run(5, ['sh', '-c', 'mkdir -p "$0" && printf old >"$0/theirs" && chmod 640 "$0/theirs"', testPath('before')]),
      );
      for (const text of ['first', 'second'])
        await node.request(
          [
            verbs.put(testPath('before/theirs'), 0o600, Buffer.from(text), 'keep'),
            verbs.put(testPath('before/ours'), 0o600, Buffer.from(text), 'keep'),
          ],
          signal,
        );
      const backupPath = `${host.directory}/state/before/kept${testPath('before/theirs')}`;
      const [backup, ours, none, directory] = await query(
        verbs.statPaths([
          backupPath,
          `${host.directory}/state/before/kept${testPath('before/ours')}`,
          `${host.directory}/state/before/none${testPath('before/ours')}`,
          `${host.directory}/state/before`,
        ]),
      );
      expect(backup).toMatchObject({ type: 'file', mode: 0o640, digest: sha256('old') });
      expect([ours?.type, none?.type]).toEqual(['missing', 'file']);
      expect(directory).toMatchObject({ mode: 0o700 });
    });

    it('makes no backup of files that may contain private keys', async () => {
      const path = testPath('keys/pki/ca.key');
      await node.request(
        [verbs.put(path, 0o600, Buffer.from('first'), 'secret'), verbs.put(path, 0o600, Buffer.from('second'), 'secret')],
        signal,
      );
      expect(await readText(path)).toBe('second');
      await node.request(
        [verbs.remove(path, 'secret'), verbs.link(path, '/dev/null', 'secret'), verbs.remove(path, 'secret')],
        signal,
      );
      const before = (which: string) => `${host.directory}/state/before/${which}${path}`;
      expect(await query(verbs.statPaths([path, before('kept'), before('none')]))).toEqual(Array(3).fill({ type: 'missing' }));
    });

    it('replaces a file only if it has the expected digest', async () => {
      const path = testPath('expected');
      await query(verbs.put(path, 0o644, Buffer.from('one'), 'own'));
      await query(verbs.put(path, 0o644, Buffer.from('two'), 'own', sha256('one')));
      expect(await catchProblemMessage(query(verbs.put(path, 0o644, Buffer.from('three'), 'own', sha256('one'))))).toContain(
        'node.verb-failed',
      );
      expect(await readText(path)).toBe('two');
    });

    it('discards a truncated upload, and continues on another channel', async () => {
      const path = testPath('whole');
      await query(verbs.put(path, 0o644, Buffer.from('old'), 'own'));
      const short = { ...verbs.put(path, 0o644, Buffer.from('new'), 'own'), payload: { ...payload(Buffer.from('ne')), size: 3 } };
      await expect(query(short)).rejects.toThrow(RangeError);
      expect(await readText(path)).toBe('old');
      // the helper of the broken channel removes its file while the new one already answers
      const list = async () => (await query(verbs.run(5, ['ls', '-A', host.directory]))).output;
      await expect.poll(list, { timeout: 20_000 }).not.toContain('.barque');
    });

    it('refuses to replace a directory with a file or a link', async () => {
      await query(verbs.mkdir(testPath('solid'), 0o755));
      expect(await catchProblemMessage(query(verbs.put(testPath('solid'), 0o644, Buffer.from('x'), 'own')))).toContain(
        'node.verb-failed',
      );
      expect(await catchProblemMessage(query(verbs.link(testPath('solid'), '/x', 'own')))).toContain('node.verb-failed');
      expect(await query(verbs.statPaths([testPath('solid')]))).toMatchObject([{ type: 'directory' }]);
    });

    it('accepts a large payload in chunks of any size, followed by more requests', async () => {
      const large = randomBytes(3_000_017);
      let sent = 0;
      const progress = (bytes: number) => (sent = bytes);
      const [, , readBack] = await node.request(
        [
          verbs.uploadBlob(sha256(large), 'none', { ...payload(large, 77_777), progress }),
          verbs.install(testPath('bin/program'), sha256(large), 'own'),
          verbs.statPaths([testPath('bin/program'), `${host.directory}/state/blobs/${sha256(large).slice(7)}`]),
        ],
        signal,
      );
      expect(sent).toBe(large.length);
      expect(readBack).toMatchObject([
        { type: 'file', mode: 0o755, digest: sha256(large) },
        { type: 'file', digest: sha256(large) },
      ]);
    });

    it('stores uploaded and unpacked blobs in a custom directory, and installs them from there', async () => {
      const [sent, delivered] = [randomBytes(1000), randomBytes(1000)];
      const packed = gzipSync(delivered);
      const store = testPath('programs/store');
      await node.request(
        [
          verbs.uploadBlob(sha256(sent), 'none', payload(sent), store),
          verbs.uploadBlob(sha256(packed), 'none', payload(packed)),
          verbs.unpack(sha256(packed), 'gzip', sha256(delivered), store),
          verbs.install(testPath('programs/bin/sent'), sha256(sent), 'own', 0o755, store),
          verbs.install(testPath('programs/bin/delivered'), sha256(delivered), 'own', 0o755, store),
        ],
        signal,
      );
      const defaultStorePath = testPath(`state/blobs/${sha256(sent).slice(7)}`);
      expect(
        await query(
          verbs.statPaths([
            testPath('programs/bin/sent'),
            testPath('programs/bin/delivered'),
            testPath('programs'),
            defaultStorePath,
          ]),
        ),
      ).toMatchObject([
        { digest: sha256(sent) },
        { digest: sha256(delivered) },
        { type: 'directory', mode: 0o755 },
        { type: 'missing' },
      ]);
    });

    it('reads a file in chunks, and installs one with the given mode', async () => {
      const large = randomBytes(200_003);
      const path = testPath('snapshots/one');
      const [, , state, ...chunks] = await node.request(
        [
          verbs.uploadBlob(sha256(large), 'none', payload(large)),
          verbs.install(path, sha256(large), 'own', 0o600),
          verbs.statPaths([path]),
          verbs.read(path, 100_000, 0),
          verbs.read(path, 100_000, 100_000),
          verbs.read(path, 100_000, 200_000),
          verbs.read(path, 100_000, 300_000),
          verbs.read(testPath('snapshots/none'), 1, 0),
        ],
        signal,
      );
      expect(state).toMatchObject([{ mode: 0o600 }]);
      expect(chunks.map((chunk) => chunk?.length)).toEqual([100_000, 100_000, 3, 0, undefined]);
      expect(Buffer.concat(chunks.filter((chunk) => chunk !== undefined)).equals(large)).toBe(true);
    });

    it('moves a file or directory, but never over an existing one', async () => {
      await query(verbs.put(testPath('moving/from/file'), 0o600, Buffer.from('one'), 'own'));
      await query(verbs.move(testPath('moving/from'), testPath('moving/to')));
      expect(await readText(testPath('moving/to/file'))).toBe('one');
      await query(verbs.put(testPath('moving/from'), 0o600, Buffer.from('two'), 'own'));
      expect(await catchProblemMessage(query(verbs.move(testPath('moving/from'), testPath('moving/to'))))).toContain(
        'node.verb-failed',
      );
      expect(await catchProblemMessage(query(verbs.move(testPath('moving/none'), testPath('moving/new'))))).toContain(
        'node.verb-failed',
      );
      expect([await readText(testPath('moving/from')), await readText(testPath('moving/to/file'))]).toEqual(['two', 'one']);
    });

    it('decompresses a file, and verifies the digest of its content before renaming it', async () => {
      const plain = Buffer.alloc(500_000, 'barque');
      await node.request(
        [
          verbs.uploadBlob(sha256(plain), 'gzip', payload(gzipSync(plain))),
          verbs.install(testPath('bin/unpacked'), sha256(plain), 'own'),
        ],
        signal,
      );
      expect(await query(verbs.statPaths([testPath('bin/unpacked')]))).toMatchObject([{ digest: sha256(plain), size: 500_000 }]);
      const wrong = sha256('something else');
      expect(await catchProblemMessage(query(verbs.uploadBlob(wrong, 'gzip', payload(gzipSync(plain)))))).toContain(
        'node.verb-failed',
      );
      expect(await catchProblemMessage(query(verbs.uploadBlob(wrong, 'gzip', payload(randomBytes(100_000)))))).toContain(
        'node.verb-failed',
      );
      const [, listing] = await node.request(
        [verbs.statPaths(['/']), verbs.run(5, ['ls', '-A', `${host.directory}/state/blobs`])],
        signal,
      );
      expect(listing.output.split('\n').filter((n) => n.startsWith('.') || n === wrong.slice(7))).toEqual([]);
    });

    it('installs a blob again where it is installed already', async () => {
      const content = randomBytes(100);
      const path = testPath('bin/twice');
      await query(verbs.uploadBlob(sha256(content), 'none', payload(content)));
      await query(verbs.install(path, sha256(content), 'own', 0o600));
      await query(verbs.install(path, sha256(content), 'own', 0o755));
      expect(await query(verbs.statPaths([path]))).toMatchObject([{ digest: sha256(content), mode: 0o755 }]);
    });

    it('notices that a large file has changed, although it caches digests', async () => {
      const large = randomBytes(1_500_000);
      await node.request(
        [verbs.uploadBlob(sha256(large), 'none', payload(large)), verbs.install(testPath('bin/drifts'), sha256(large), 'own')],
        signal,
      );
      await query(verbs.run(5, ['sh', '-c', 'printf x >>"$0"', testPath('bin/drifts')]));
      expect(await query(verbs.statPaths([testPath('bin/drifts')]))).toMatchObject([
        { digest: sha256(Buffer.concat([large, Buffer.from('x')])) },
      ]);
    });

    it('removes files, and directories only below its own state directory', async () => {
      await node.request(
        [
          verbs.put(testPath('state/blobs/x'), 0o600, Buffer.from('x'), 'own'),
          verbs.put(testPath('gone'), 0o600, Buffer.from('x'), 'own'),
        ],
        signal,
      );
      await node.request(
        [
          verbs.remove(testPath('state/blobs'), 'own'),
          verbs.remove(testPath('gone'), 'own'),
          verbs.remove(testPath('never-there'), 'own'),
        ],
        signal,
      );
      expect(await query(verbs.statPaths([testPath('state/blobs'), testPath('gone')]))).toEqual([
        { type: 'missing' },
        { type: 'missing' },
      ]);
      await query(verbs.mkdir(testPath('theirs'), 0o755));
      expect(await catchProblemMessage(query(verbs.remove(testPath('theirs'), 'own')))).toContain('node.verb-failed');
    });

    it('reads kernel settings and modules', async () => {
      const [settings, modules] = await node.request(
        [
          verbs.readSysctls(['kernel.ostype', 'kernel/ostype', 'no.such.setting', 'net.ipv4.ip_local_port_range']),
          verbs.queryModules(['no-such-module']),
        ],
        signal,
      );
      expect(settings.slice(0, 3)).toEqual(['Linux', 'Linux', undefined]);
      expect(settings[3]).toMatch(/^\d+ \d+$/);
      expect(modules).toEqual(['missing']);
      expect(() => verbs.readSysctls(['../../etc/passwd'])).toThrow(TypeError);
    });

    it('reports no state for a command that was never started', async () => {
      expect(await query(queryCommand('never-started'))).toEqual({ state: 'none' });
    });

    it('answers an unknown request with an error and continues', async () => {
      const unknown: NodeRequest<Buffer> = { verb: 'rm', args: ['-rf', host.directory], seconds: 5, read: requireSuccess };
      expect(await catchProblemMessage(query(unknown))).toContain('node.verb-failed');
      expect((await query(verbs.run(5, ['echo', 'on']))).output).toBe('on\n');
    });

    it('closes the channel when a request is aborted, and answers the next one', async () => {
      const abort = new AbortController();
      const sleeping = node.request([verbs.run(50, ['sh', '-c', 'echo $$ >"$0"; sleep 50', testPath('sleeper')])], abort.signal);
      await expect.poll(() => readText(testPath('sleeper')), { timeout: 20_000 }).toMatch(/^\d+\n$/);
      abort.abort(new Error('enough'));
      await expect(sleeping).rejects.toThrow('enough');
      expect((await query(verbs.run(5, ['echo', 'on']))).output).toBe('on\n');
    });
  });
}
