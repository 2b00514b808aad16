import assert from 'node:assert/strict';
import { networkInterfaces } from 'node:os';
import { run } from '../../command.ts';
import { inLab, networks, onNode } from '../../lab.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import type { Internet } from './internet.ts';

/**
 * Checks that the operator and every node can only reach their own network, although the simulated internet answers on this
 * machine: the same connection that works here fails there.
 */
export async function checkAirGap(
  { lab, step }: Stage,
  { nodes }: Pick<Cluster, 'nodes'>,
  { registry, web }: Internet,
): Promise<void> {
  const servers = [registry.host, web.host];
  const ports = servers.map((host) => host.split(':')[1] ?? '');
  await step('this machine reaches the registry and the web server', async () => {
    assert.deepEqual(await findReachable((command) => run('bash', ['--norc', '-c', command]), servers), servers);
  });
  // loopback, the operator's address in the nodes' network, and this machine's other addresses
  const addresses = ['127.0.0.1', `${networks[0]}.1`, ...ownAddresses()];
  const allTargets = addresses.flatMap((address) => ports.map((port) => `${address}:${port}`));
  await step("the operator's network reaches neither server, and has no default route", async () => {
    assert.deepEqual(await findReachable((command) => inLab(lab, ['bash', '--norc', '-c', command]), allTargets), []);
    assert.equal((await inLab(lab, ['ip', 'route', 'show', 'default'])).trim(), '');
  });
  await step(`no node reaches either server at any of ${addresses.length} addresses`, async () => {
    for (const { name } of nodes) {
      assert.deepEqual(await findReachable((command) => onNode(lab, name, command), allTargets), [], name);
      // its default route leads to the operator's machine, which does not forward
      const route = await onNode(lab, name, 'ip route show default');
      assert.match(route, new RegExp(`^(default via ${networks[0]}\\.1 .*)?\\s*$`));
    }
  });
}

/** The addresses that accept a TCP connection from where the command runs. */
async function findReachable(runCommand: (command: string) => Promise<string>, targets: readonly string[]): Promise<string[]> {
  const tries = targets.map((target) => {
    const [address, port] = target.split(':');
    return `{ timeout 2 bash -c '</dev/tcp/${address}/${port}' 2>/dev/null && echo ${target}; } &`;
  });
  return (await runCommand(`${tries.join('\n')}\nwait`))
    .split('\n')
    .filter((line) => line !== '')
    .sort();
}

const ownAddresses = (): string[] =>
  Object.values(networkInterfaces()).flatMap((addresses = []) =>
    addresses.filter(({ family, internal }) => family === 'IPv4' && !internal).map(({ address }) => address),
  );
