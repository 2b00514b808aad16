import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { removeResidue, queryResidue } from '../../electron/engine/node/cleanup-verbs.ts';
import { openNode, type Node } from '../../electron/engine/node/node.ts';
import type { ContractHost } from './node-contract.ts';

const { signal } = new AbortController();
const mayMount = spawnSync('unshare', ['-m', 'true']).status === 0;

/**
 * The customer's data may be mounted below a directory that will be deleted. These tests need real mounts, which simulated
 * hosts do not have.
 */
export function describeMounts(name: string, openHost: () => Promise<ContractHost>): void {
  describe.skipIf(!mayMount)(`mounts below a directory that is cleaned up: ${name}`, () => {
    let host: ContractHost;
    let node: Node;
    let data: string;
    let pods: string;
    const mount = (from: string, to: string) => {
      mkdirSync(to, { recursive: true });
      expect(spawnSync('mount', ['--bind', from, to]).status).toBe(0);
    };
    beforeEach(async () => {
      host = await openHost();
      node = openNode(host.transport, { state: `${host.directory}/state`, run: `${host.directory}/run` });
      [data, pods] = [`${host.directory}/data`, `${host.directory}/kubelet/pods`];
      mkdirSync(data);
      writeFileSync(`${data}/orders`, 'precious');
      // in the same file system, so only the mount table shows it
      mount(data, `${pods}/a volume`);
      mount(data, `${pods}/deep/below`);
      writeFileSync(`${pods}/deep/state`, '');
    });
    afterEach(async () => {
      await node.request([removeResidue('mounts', [host.directory])], signal);
      node.close();
      await host.close();
    });

    it('are never deleted, and neither are their mount points', async () => {
      await node.request([removeResidue('tree', [`${host.directory}/kubelet`])], signal);
      expect(readFileSync(`${data}/orders`, 'utf8')).toBe('precious');
      expect([readdirSync(pods).sort(), readdirSync(`${pods}/deep`)]).toEqual([['a volume', 'deep'], ['below']]);
    });

    it('are unmounted before a pod is stopped if they are its network namespace', async () => {
      const runtime = `${host.directory}/containerd`;
      const [pod, network] = [`${runtime}/io.containerd.runtime.v2.task/k8s.io/pod`, `${host.directory}/netns/cni-1`];
      for (const directory of [pod, `${host.directory}/netns`]) mkdirSync(directory, { recursive: true });
      writeFileSync(`${pod}/config.json`, JSON.stringify({ namespaces: [{ type: 'network', path: network }] }));
      writeFileSync(network, '');
      expect(spawnSync('mount', ['--bind', network, network]).status).toBe(0);
      // there is no containerd that could stop the pod itself
      await expect(node.request([removeResidue('pods', [`${runtime}/containerd.sock`])], signal)).rejects.toThrow();
      expect(readdirSync(`${host.directory}/netns`)).toEqual([]);
    });

    it('are unmounted, in reverse order, and then the directory can be deleted', async () => {
      const [found] = await node.request([queryResidue('mounts', [`${host.directory}/kubelet`])], signal);
      expect(found).toHaveLength(2);
      const tree = [`${host.directory}/kubelet`];
      const [, mountsLeft, , filesLeft] = await node.request(
        [removeResidue('mounts', tree), queryResidue('mounts', tree), removeResidue('tree', tree), queryResidue('tree', tree)],
        signal,
      );
      expect([mountsLeft, filesLeft]).toEqual([[], []]);
      expect(readFileSync(`${data}/orders`, 'utf8')).toBe('precious');
      expect(readdirSync(host.directory)).not.toContain('kubelet');
    });
  });
}
