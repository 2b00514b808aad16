import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { queryCommand, startCommand } from '../../electron/engine/node/command-verbs.ts';
import { releaseHostLease, queryHostLease, takeLease } from '../../electron/engine/node/lease.ts';
import { openNode, type Node } from '../../electron/engine/node/node.ts';
import * as verbs from '../../electron/engine/node/verbs.ts';
import type { Guard } from '../../shared/plan/resources/command.ts';
import { catchProblemMessage, type ContractHost } from './node-contract.ts';

const { signal } = new AbortController();

/** Tests the lease, which excludes concurrent runs on a host, and guards, which are preconditions of commands. */
export function describeLeaseAndGuard(name: string, openHost: () => Promise<ContractHost>): void {
  describe(`host leases and command guards: ${name}`, () => {
    let host: ContractHost;
    let node: Node;
    const directories = () => ({ state: `${host.directory}/state`, run: `${host.directory}/run` });
    beforeAll(async () => {
      host = await openHost();
      node = openNode(host.transport, directories());
    });
    afterAll(async () => {
      node.close();
      await host.close();
    });

    it('only one run at a time can hold a host’s lease, until it releases it', async () => {
      const second = openNode(host.other, directories());
      await takeLease(node, 'ws-1', 'run-1', 'ann@laptop  "1"\nsince noon', signal);
      await takeLease(node, 'ws-1', 'run-1', 'ann', signal);
      expect(await catchProblemMessage(takeLease(second, 'ws-2', 'run-2', 'bob', signal))).toContain('node.held');
      expect(await second.request([queryHostLease(), releaseHostLease('ws-2', 'run-2')], signal)).toMatchObject([
        { owner: 'ws-1', run: 'run-1', who: 'ann', life: 'alive' },
        undefined,
      ]);
      await node.request([releaseHostLease('ws-1', 'run-1')], signal);
      await takeLease(second, 'ws-2', 'run-2', 'bob', signal);
      expect(await second.request([queryHostLease(), releaseHostLease('ws-2', 'run-2'), queryHostLease()], signal)).toMatchObject(
        [{ who: 'bob' }, undefined, undefined],
      );
      second.close();
    });

    it('only the holder can release a lease, not another run of the same workspace', async () => {
      const second = openNode(host.other, directories());
      await takeLease(node, 'ws-1', 'run-1', 'ann', signal);
      const [, lease] = await second.request([releaseHostLease('ws-1', 'run-2'), queryHostLease()], signal);
      expect(lease).toMatchObject({ owner: 'ws-1', run: 'run-1', life: 'alive' });
      await node.request([releaseHostLease('ws-1', 'run-1')], signal);
      second.close();
    });

    it('a command is not started if its guard fails: a path exists, or a query prints something or fails', async () => {
      const testPath = (path: string) => `${host.directory}/${path}`;
      await node.request([verbs.put(testPath('completed'), 0o600, Buffer.from(''), 'own')], signal);
      const startGuarded = (guard: Guard) => startCommand('contract-guarded', 'c', ['true'], guard);
      const answers = await node.request(
        [
          startGuarded({ absent: testPath('completed') }),
          startGuarded({ absent: testPath('never'), printsNothing: ['printf', '%s %s', 'a  key', '$(id)'] }),
          startGuarded({ absent: testPath('never'), printsNothing: ['no-such-program'] }),
          queryCommand('contract-guarded'),
        ],
        signal,
      );
      expect(answers).toEqual([
        { guarded: testPath('completed') },
        { guarded: 'a  key $(id)' },
        { guarded: 'exit status 127' },
        { state: 'none' },
      ]);
    });
  });
}
