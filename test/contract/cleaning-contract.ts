import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Ask } from '../../electron/engine/node/ask.ts';
import { clear, left, takeInventory } from '../../electron/engine/node/cleaning-verbs.ts';
import { openNode, type Node } from '../../electron/engine/node/node.ts';
import * as verbs from '../../electron/engine/node/verbs.ts';
import { codeOf, type ContractHost } from './node-contract.ts';

const { signal } = new AbortController();

/** How a host removes what was put there. Only its test directory is changed. */
export function describeCleaning(name: string, openHost: () => Promise<ContractHost>): void {
  describe(`cleaning: ${name}`, () => {
    let host: ContractHost;
    let node: Node;
    let at: (name: string) => string;
    beforeAll(async () => {
      host = await openHost();
      node = openNode(host.transport, { state: `${host.directory}/state`, run: `${host.directory}/run` });
      at = (path) => `${host.directory}/${path}`;
    });
    afterAll(async () => {
      node.close();
      await host.close();
    });
    const one = async <T>(ask: Ask<T>): Promise<T> => (await node.ask([ask], signal))[0];
    const text = async (path: string) => (await one(verbs.read(at(path), 1e6)))?.toString('utf8');
    const put = (path: string, content: string, ownership: verbs.Ownership = 'own') =>
      verbs.put(at(path), 0o644, Buffer.from(content), ownership);

    it('removes a directory with everything in it, or does nothing if it does not exist', async () => {
      await node.ask([put('tree/a/b', 'x'), put('tree/.hidden', 'x'), put('tree/..odd', 'x'), put('beside', 'x')], signal);
      expect((await one(left('tree', [at('tree')]))).sort()).toEqual([at('tree/..odd'), at('tree/.hidden'), at('tree/a')]);
      await node.ask([clear('tree', [at('tree')]), clear('tree', [at('tree')])], signal);
      expect(await one(left('tree', [at('tree')]))).toEqual([]);
      expect(await one(verbs.paths([at('tree'), at('beside')]))).toMatchObject([{ type: 'missing' }, { type: 'file' }]);
    });

    it('removes only the named entries of a directory that others use too', async () => {
      await node.ask([put('data/member/wal', 'x'), put('data/io.containerd.x/y', 'x'), put('data/theirs', 'x')], signal);
      await one(clear('tree', [at('data'), 'member', 'io.containerd.*']));
      expect(await one(left('tree', [at('data'), 'member', 'io.containerd.*']))).toEqual([]);
      expect(await one(left('tree', [at('data')]))).toEqual([at('data/theirs')]);
      expect(await codeOf(one(clear('tree', ['/var'])))).toContain('node.verb-failed');
    });

    it("removes a checkpoint's temporary file by its digits, and no other hidden file", async () => {
      await node.ask([put('checkpoints/.4239407093', 'x'), put('checkpoints/.gitconfigs', 'x')], signal);
      await one(clear('tree', [at('checkpoints'), `.${'[0-9]'.repeat(10)}`]));
      expect(await one(left('tree', [at('checkpoints')]))).toEqual([at('checkpoints/.gitconfigs')]);
    });

    it('keeps what the first inventory of a directory has found, whatever its name', async () => {
      const [used, empty, fresh] = [at('used'), at('empty'), at('fresh')];
      await node.ask([put('used/pki/theirs', 'x'), put('used/-odd name', 'x'), verbs.mkdir(empty, 0o755)], signal);
      await one(takeInventory([used, empty, fresh]));
      await node.ask(
        [put('used/pods/ours', 'x'), put('empty/ours', 'x'), put('fresh/ours', 'x'), takeInventory([used, fresh])],
        signal,
      );
      expect(await one(left('tree', [used]))).toEqual([`${used}/pods`]);
      await node.ask(
        [used, empty, fresh].map((path) => clear('tree', [path])),
        signal,
      );
      const found = await one(
        verbs.paths([`${used}/pki/theirs`, `${used}/-odd name`, `${used}/pods`, empty, `${empty}/ours`, fresh]),
      );
      expect(found.map(({ type }) => type)).toEqual(['file', 'file', 'missing', 'directory', 'missing', 'missing']);
    });

    it('gives a directory that was there before its mode back', async () => {
      const shared = at('shared data');
      await node.ask([verbs.mkdir(shared, 0o755), put('shared data/theirs', 'x')], signal);
      await node.ask([takeInventory([shared]), verbs.mkdir(shared, 0o700)], signal);
      await one(takeInventory([shared]));
      expect(await one(left('files', []))).toContain(shared);
      await one(clear('files', []));
      expect(await one(verbs.paths([shared]))).toMatchObject([{ type: 'directory', mode: 0o755 }]);
      expect(await one(left('files', []))).toEqual([]);
    });

    it('empties the target of a symbolic link, and keeps both', async () => {
      await node.ask([put('disk/kubelet/pods', 'x'), verbs.link(at('kubelet'), at('disk/kubelet'), 'own')], signal);
      await one(clear('tree', [at('kubelet')]));
      expect(await one(verbs.paths([at('kubelet'), at('disk/kubelet'), at('disk/kubelet/pods')]))).toMatchObject([
        { type: 'link' },
        { type: 'directory' },
        { type: 'missing' },
      ]);
    });

    it('restores replaced files, and removes added files with the directories that were created for them', async () => {
      await one(verbs.run(5, ['sh', '-c', 'mkdir -p "$0" && printf old >"$0/theirs" && chmod 640 "$0/theirs"', at('etc')]));
      const asks = [
        put('etc/theirs', 'ours', 'keep'),
        put('etc/new.d/ours', 'ours', 'keep'),
        verbs.link(at('etc/link'), '/dev/null', 'keep'),
      ];
      await node.ask(asks, signal);
      const found = await one(left('files', []));
      expect(found).toEqual(expect.arrayContaining([at('etc/theirs'), at('etc/new.d/ours'), at('etc/link')]));
      await one(clear('files', []));
      expect(await one(left('files', []))).toEqual([]);
      expect(await text('etc/theirs')).toBe('old');
      expect(await one(verbs.paths([at('etc/theirs'), at('etc/new.d'), at('etc/link')]))).toMatchObject([
        { type: 'file', mode: 0o640 },
        { type: 'missing' },
        { type: 'missing' },
      ]);
    });

    it('keeps files that somebody else has changed since, and files that were only partly its own', async () => {
      await one(verbs.run(5, ['sh', '-c', 'mkdir -p "$0" && printf old >"$0/theirs" && chmod 640 "$0/theirs"', at('shared')]));
      const digest = async (path: string) => {
        const [state] = await one(verbs.paths([at(path)]));
        return state?.type === 'file' ? state.digest : undefined;
      };
      await node.ask([put('shared/settings', 'ours', 'keep'), put('shared/settings', 'theirs')], signal);
      await one(verbs.put(at('shared/theirs'), 0o640, Buffer.from('old and our block'), 'keep', await digest('shared/theirs')));
      // a file that contained only this block, which was removed
      await one(put('shared/block', 'our block', 'keep'));
      await one(verbs.put(at('shared/block'), 0o644, Buffer.alloc(0), 'keep', await digest('shared/block')));
      expect(await one(left('others', []))).toEqual([at('shared/settings')]);
      await one(clear('files', []));
      expect([await text('shared/settings'), await text('shared/theirs')]).toEqual(['theirs', 'old and our block']);
      expect(await one(verbs.paths([at('shared/block')]))).toEqual([{ type: 'missing' }]);
    });

    it('puts marked lines back into use, and keeps what was added since', async () => {
      const of = ['# off (x): ', at('lines/absent.conf'), at('lines/sysctl.conf')];
      await one(put('lines/sysctl.conf', '# off (x): a=0\nadded=1\n'));
      expect(await one(left('lines', of))).toEqual([at('lines/sysctl.conf')]);
      await one(clear('lines', of));
      expect(await text('lines/sysctl.conf')).toBe('a=0\nadded=1\n');
      expect(await one(left('lines', of))).toEqual([]);
    });

    it('reports nothing if there was never anything', async () => {
      const found = await node.ask(
        [
          left('pods', [at('no/containerd.sock')]),
          left('mounts', [at('nowhere')]),
          left('cards', ['barque-none']),
          left('settings', []),
          left('swap', ['# no such mark: ']),
        ],
        signal,
      );
      expect(found).toEqual([[], [], [], [], []]);
    });
  });
}
