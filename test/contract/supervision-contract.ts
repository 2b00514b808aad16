import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { NodeRequest } from '../../electron/engine/node/request.ts';
import {
  queryCommand,
  startCommand,
  stopCommand,
  waitForCommand,
  type CommandState,
} from '../../electron/engine/node/command-verbs.ts';
import { probe } from '../../electron/engine/node/facts.ts';
import { releaseHostLease, queryHostLease, takeLease } from '../../electron/engine/node/lease.ts';
import { openNode, type Node } from '../../electron/engine/node/node.ts';
import * as verbs from '../../electron/engine/node/verbs.ts';
import type { ContractHost } from './node-contract.ts';

const { signal } = new AbortController();

/** Tests that every host with systemd has to pass. They create and remove their own units on it. */
export function describeSupervision(name: string, openHost: () => Promise<ContractHost>): void {
  describe(`supervised commands and services: ${name}`, () => {
    let host: ContractHost;
    let node: Node;
    const directories = () => ({ state: `${host.directory}/state`, run: `${host.directory}/run` });
    beforeAll(async () => {
      host = await openHost();
      node = openNode(host.transport, directories());
    });
    afterAll(async () => {
      await node.request([stopCommand('contract-stopped'), stopCommand('contract-lease')], signal);
      node.close();
      await host.close();
    });
    const query = async <T>(request: NodeRequest<T>): Promise<T> => (await node.request([request], signal))[0];
    const waitForExit = async (unit: string) => {
      let output = '';
      for (;;) {
        const state: CommandState = await query(waitForCommand(unit, Buffer.byteLength(output), 5));
        if ('output' in state) output += state.output.toString();
        if (state.state !== 'running' && (state.state === 'none' || state.output.length === 0)) return { ...state, output };
      }
    };

    it('runs a command to completion and stores its exit status and output, whatever its arguments contain', async () => {
      const specialArgs = ['$HOME', '%n %i', '${x}', '"', "'", '\\', 'a\nb', '', '-n', '漢'];
      const argv = ['sh', '-c', 'printf "[%s]" "$@"; echo; echo bad >&2; exit 3', 'name', ...specialArgs];
      expect(await query(startCommand('contract-odd', 'cluster-1', argv))).toBe('started');
      expect(await waitForExit('contract-odd')).toMatchObject({
        state: 'finished',
        status: 3,
        cluster: 'cluster-1',
        output: `${specialArgs.map((arg) => `[${arg}]`).join('')}\nbad\n`,
      });
    });

    it('waits for completion without polling, and returns output in chunks', async () => {
      await query(startCommand('contract-long', 'c', ['sh', '-c', 'head -c 200000 /dev/zero | tr "\\0" x; sleep 1']));
      const { output, state } = await waitForExit('contract-long');
      expect([state, output.length]).toEqual(['finished', 200_000]);
    });

    it('starts a command only once, and reports a stopped one as lost', async () => {
      expect(await query(startCommand('contract-stopped', 'c', ['sleep', '1000']))).toBe('started');
      expect(await query(startCommand('contract-stopped', 'c', ['sleep', '1000']))).toBe('running');
      expect(await query(queryCommand('contract-stopped'))).toMatchObject({ state: 'running' });
      await query(stopCommand('contract-stopped'));
      expect(await query(queryCommand('contract-stopped'))).toMatchObject({ state: 'lost', cluster: 'c' });
      expect(await query(startCommand('contract-stopped', 'c', ['true']))).toBe('started');
      expect(await waitForExit('contract-stopped')).toMatchObject({ state: 'finished', status: 0 });
    });

    it('keeps a command running after its connection has ended', async () => {
      const other = openNode(host.other, directories());
      await other.request([startCommand('contract-outlives', 'c', ['sh', '-c', 'sleep 1; echo done'])], signal);
      other.close();
      expect(await waitForExit('contract-outlives')).toMatchObject({ state: 'finished', status: 0, output: 'done\n' });
    });

    it('keeps the lease while commands of a lost connection are running, but lets the same workspace take it over', async () => {
      const other = openNode(host.other, directories());
      await takeLease(other, 'ws-1', 'run-1', 'ann', signal);
      await other.request([startCommand('contract-lease', 'c', ['sleep', '1000'])], signal);
      other.close();
      await host.other.close();
      await expect.poll(() => query(queryHostLease()), { timeout: 20_000 }).toMatchObject({ life: 'busy' });
      await expect(takeLease(node, 'ws-2', 'run-2', 'bob', signal)).rejects.toThrow('node.held');
      await takeLease(node, 'ws-1', 'run-3', 'ann', signal);
      await node.request([stopCommand('contract-lease'), releaseHostLease('ws-1', 'run-3')], signal);
      await takeLease(node, 'ws-2', 'run-2', 'bob', signal);
      await query(releaseHostLease('ws-2', 'run-2'));
    });

    it('starts a service, records a stamp of its configuration, and reloads a changed unit', async () => {
      const unit = 'barque-contract.service';
      const text = (seconds: number) => `[Service]\nExecStart=/bin/sleep ${seconds}\n[Install]\nWantedBy=multi-user.target\n`;
      const path = `/etc/systemd/system/${unit}`;
      const put = (seconds: number) => verbs.put(path, 0o644, Buffer.from(text(seconds)), 'own');
      expect(await query(verbs.queryUnits([unit]))).toMatchObject([{ load: 'not-found', active: 'inactive', stamp: undefined }]);
      /** The states of the unit, after systemd has finished its jobs. */
      const waitForJobs = async (name: string) => {
        await expect.poll(async () => (await query(verbs.queryUnits([name])))[0]?.job, { timeout: 20_000 }).toBe(false);
        return query(verbs.queryUnits([name]));
      };
      await node.request([put(1000), verbs.service(unit, 'start', 'stamp-1')], signal);
      await waitForJobs(unit);
      const [before] = await query(verbs.queryUnits([unit, 'no-such.service']));
      expect(before).toMatchObject({ load: 'loaded', active: 'active', sub: 'running', enabled: 'enabled', stamp: 'stamp-1' });
      expect(Math.abs((before?.since ?? 0) - Date.now() / 1000)).toBeLessThan(60);
      await node.request([put(2000), verbs.service(unit, 'start', 'stamp-2')], signal);
      await waitForJobs(unit);
      const ps = await query(verbs.run(5, ['systemctl', 'show', '-p', 'ExecStart', unit]));
      expect(ps.output).toContain('sleep 2000');
      const failing = verbs.put(
        path,
        0o644,
        Buffer.from('[Service]\nExecStart=/bin/sh -c "echo because; exit 1"\nType=oneshot\n'),
        'own',
      );
      await node.request([failing, verbs.service(unit, 'start', 'stamp-3')], signal);
      expect(await waitForJobs(unit)).toMatchObject([{ active: 'failed', stamp: 'stamp-3' }]);
      const journal = await query(verbs.run(5, ['journalctl', '--unit', unit, '--lines', '20', '--no-pager', '--output', 'cat']));
      expect(journal.output.split('\n')).toContain('because');
      await query(verbs.removeService(unit));
      expect(await query(verbs.queryUnits([unit]))).toMatchObject([{ load: 'not-found', active: 'inactive', stamp: undefined }]);
      expect(await query(verbs.statPaths([path]))).toEqual([{ type: 'missing' }]);
    });

    it('stops a service and removes it completely, whether or not its unit file still exists', async () => {
      const unit = 'barque-contract.service';
      const path = `/etc/systemd/system/${unit}`;
      const text = Buffer.from('[Service]\nExecStart=/bin/sleep 1000\n[Install]\nWantedBy=multi-user.target\n');
      for (const before of [[], [verbs.remove(path, 'own')]]) {
        await node.request([verbs.put(path, 0o644, text, 'own'), verbs.service(unit, 'start', 'stamp'), ...before], signal);
        await expect
          .poll(() => query(verbs.queryUnits([unit])), { timeout: 20_000 })
          .toMatchObject([{ active: 'active', job: false }]);
        await query(verbs.removeService(unit));
        expect(await query(verbs.queryUnits([unit]))).toMatchObject([
          { load: 'not-found', active: 'inactive', stamp: undefined },
        ]);
      }
    });

    it('reports the facts of the host', async () => {
      const factsQuery = {
        programs: ['systemctl', 'no-such-program'],
        paths: ['/etc', '/no/such'],
        addresses: ['127.0.0.1', '203.0.113.1'],
      };
      const facts = await probe(node, factsQuery, signal);
      expect(facts).toMatchObject({
        systemd: true,
        programs: ['systemctl'],
        present: ['/etc'],
        arch: 'amd64',
        os: { id: 'debian' },
      });
      expect(facts.answering.map((a) => a.answers)).toEqual([true, false]);
      expect(Math.abs(facts.skewMs)).toBeLessThan(2000);
      expect(facts.cards.length).toBeGreaterThan(0);
      expect(facts.cpus).toBeGreaterThan(0);
    });
  });
}
