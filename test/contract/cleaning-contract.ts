import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { NodeRequest } from '../../electron/engine/node/request.ts';
import { removeResidue, queryResidue, takeInventory } from '../../electron/engine/node/cleanup-verbs.ts';
import { openNode, type Node } from '../../electron/engine/node/node.ts';
import * as verbs from '../../electron/engine/node/verbs.ts';
import { catchProblemMessage, type ContractHost } from './node-contract.ts';

const { signal } = new AbortController();

/** Tests how a host removes Barque's files. Only the test directory is changed. */
export function describeCleaning(name: string, openHost: () => Promise<ContractHost>): void {
  describe(`cleaning up a host: ${name}`, () => {
    let host: ContractHost;
    let node: Node;
    let testPath: (name: string) => string;
    beforeAll(async () => {
      host = await openHost();
      node = openNode(host.transport, { state: `${host.directory}/state`, run: `${host.directory}/run` });
      testPath = (path) => `${host.directory}/${path}`;
    });
    afterAll(async () => {
      node.close();
      await host.close();
    });
    const query = async <T>(request: NodeRequest<T>): Promise<T> => (await node.request([request], signal))[0];
    const readText = async (path: string) => (await query(verbs.read(testPath(path), 1e6)))?.toString('utf8');
    const put = (path: string, content: string, ownership: verbs.Ownership = 'own') =>
      verbs.put(testPath(path), 0o644, Buffer.from(content), ownership);

    it('removes a directory with everything in it, or does nothing if it does not exist', async () => {
      await node.request([put('tree/a/b', 'x'), put('tree/.hidden', 'x'), put('tree/..odd', 'x'), put('beside', 'x')], signal);
      expect((await query(queryResidue('tree', [testPath('tree')]))).sort()).toEqual([
        testPath('tree/..odd'),
        testPath('tree/.hidden'),
        testPath('tree/a'),
      ]);
      await node.request([removeResidue('tree', [testPath('tree')]), removeResidue('tree', [testPath('tree')])], signal);
      expect(await query(queryResidue('tree', [testPath('tree')]))).toEqual([]);
      expect(await query(verbs.statPaths([testPath('tree'), testPath('beside')]))).toMatchObject([
        { type: 'missing' },
        { type: 'file' },
      ]);
    });

    it('removes only the named entries of a shared directory', async () => {
      await node.request([put('data/member/wal', 'x'), put('data/io.containerd.x/y', 'x'), put('data/theirs', 'x')], signal);
      await query(removeResidue('tree', [testPath('data'), 'member', 'io.containerd.*']));
      expect(await query(queryResidue('tree', [testPath('data'), 'member', 'io.containerd.*']))).toEqual([]);
      expect(await query(queryResidue('tree', [testPath('data')]))).toEqual([testPath('data/theirs')]);
      expect(await catchProblemMessage(query(removeResidue('tree', ['/var'])))).toContain('node.verb-failed');
    });

    it("removes a checkpoint's temporary file by its numeric name, and no other hidden file", async () => {
      await node.request([put('checkpoints/.4239407093', 'x'), put('checkpoints/.gitconfigs', 'x')], signal);
      await query(removeResidue('tree', [testPath('checkpoints'), `.${'[0-9]'.repeat(10)}`]));
      expect(await query(queryResidue('tree', [testPath('checkpoints')]))).toEqual([testPath('checkpoints/.gitconfigs')]);
    });

    it('keeps the entries that a directory had before the installation, whatever their names', async () => {
      const [used, empty, fresh] = [testPath('used'), testPath('empty'), testPath('fresh')];
      await node.request([put('used/pki/theirs', 'x'), put('used/-odd name', 'x'), verbs.mkdir(empty, 0o755)], signal);
      await query(takeInventory([used, empty, fresh]));
      await node.request(
        [put('used/pods/ours', 'x'), put('empty/ours', 'x'), put('fresh/ours', 'x'), takeInventory([used, fresh])],
        signal,
      );
      expect(await query(queryResidue('tree', [used]))).toEqual([`${used}/pods`]);
      await node.request(
        [used, empty, fresh].map((path) => removeResidue('tree', [path])),
        signal,
      );
      const found = await query(
        verbs.statPaths([`${used}/pki/theirs`, `${used}/-odd name`, `${used}/pods`, empty, `${empty}/ours`, fresh]),
      );
      expect(found.map(({ type }) => type)).toEqual(['file', 'file', 'missing', 'directory', 'missing', 'missing']);
    });

    it('restores the mode of a pre-existing directory', async () => {
      const shared = testPath('shared data');
      await node.request([verbs.mkdir(shared, 0o755), put('shared data/theirs', 'x')], signal);
      await node.request([takeInventory([shared]), verbs.mkdir(shared, 0o700)], signal);
      await query(takeInventory([shared]));
      expect(await query(queryResidue('files', []))).toContain(shared);
      await query(removeResidue('files', []));
      expect(await query(verbs.statPaths([shared]))).toMatchObject([{ type: 'directory', mode: 0o755 }]);
      expect(await query(queryResidue('files', []))).toEqual([]);
    });

    it('empties the target of a symbolic link, and keeps both', async () => {
      await node.request(
        [put('disk/kubelet/pods', 'x'), verbs.link(testPath('kubelet'), testPath('disk/kubelet'), 'own')],
        signal,
      );
      await query(removeResidue('tree', [testPath('kubelet')]));
      expect(
        await query(verbs.statPaths([testPath('kubelet'), testPath('disk/kubelet'), testPath('disk/kubelet/pods')])),
      ).toMatchObject([{ type: 'link' }, { type: 'directory' }, { type: 'missing' }]);
    });

    it('restores replaced files, and removes added files with the directories that were created for them', async () => {
      await query(
        verbs.run(5, ['sh', '-c', 'mkdir -p "$0" && printf old >"$0/theirs" && chmod 640 "$0/theirs"', testPath('etc')]),
      );
      const requests = [
        put('etc/theirs', 'ours', 'keep'),
        put('etc/new.d/ours', 'ours', 'keep'),
        verbs.link(testPath('etc/link'), '/dev/null', 'keep'),
      ];
      await node.request(requests, signal);
      const found = await query(queryResidue('files', []));
      expect(found).toEqual(expect.arrayContaining([testPath('etc/theirs'), testPath('etc/new.d/ours'), testPath('etc/link')]));
      await query(removeResidue('files', []));
      expect(await query(queryResidue('files', []))).toEqual([]);
      expect(await readText('etc/theirs')).toBe('old');
      expect(await query(verbs.statPaths([testPath('etc/theirs'), testPath('etc/new.d'), testPath('etc/link')]))).toMatchObject([
        { type: 'file', mode: 0o640 },
        { type: 'missing' },
        { type: 'missing' },
      ]);
    });

    it('keeps files that somebody else has changed since, and files in which Barque manages only a block', async () => {
      await query(
        verbs.run(5, ['sh', '-c', 'mkdir -p "$0" && printf old >"$0/theirs" && chmod 640 "$0/theirs"', testPath('shared')]),
      );
      const digest = async (path: string) => {
        const [state] = await query(verbs.statPaths([testPath(path)]));
        return state?.type === 'file' ? state.digest : undefined;
      };
      await node.request([put('shared/settings', 'ours', 'keep'), put('shared/settings', 'theirs')], signal);
      await query(
        verbs.put(testPath('shared/theirs'), 0o640, Buffer.from('old and our block'), 'keep', await digest('shared/theirs')),
      );
      // a file that contained only this block, which was removed
      await query(put('shared/block', 'our block', 'keep'));
      await query(verbs.put(testPath('shared/block'), 0o644, Buffer.alloc(0), 'keep', await digest('shared/block')));
      expect(await query(queryResidue('others', []))).toEqual([testPath('shared/settings')]);
      await query(removeResidue('files', []));
      expect([await readText('shared/settings'), await readText('shared/theirs')]).toEqual(['theirs', 'old and our block']);
      expect(await query(verbs.statPaths([testPath('shared/block')]))).toEqual([{ type: 'missing' }]);
    });

    it('uncomments the lines that Barque commented out, and keeps lines that were added since', async () => {
      const lineArgs = ['# off (x): ', testPath('lines/absent.conf'), testPath('lines/sysctl.conf')];
      await query(put('lines/sysctl.conf', '# off (x): a=0\nadded=1\n'));
      expect(await query(queryResidue('lines', lineArgs))).toEqual([testPath('lines/sysctl.conf')]);
      await query(removeResidue('lines', lineArgs));
      expect(await readText('lines/sysctl.conf')).toBe('a=0\nadded=1\n');
      expect(await query(queryResidue('lines', lineArgs))).toEqual([]);
    });

    it('reports no leftovers if nothing was installed', async () => {
      const found = await node.request(
        [
          queryResidue('pods', [testPath('no/containerd.sock')]),
          queryResidue('mounts', [testPath('nowhere')]),
          queryResidue('cards', ['barque-none']),
          queryResidue('settings', []),
          queryResidue('swap', ['# no such mark: ', ',x-no-such-option', 'x-no-such-entry']),
        ],
        signal,
      );
      expect(found).toEqual([[], [], [], [], []]);
    });
  });
}
