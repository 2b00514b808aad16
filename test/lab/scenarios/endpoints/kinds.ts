import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { argvInLab, networks } from '../../lab.ts';
import type { DeployOptions } from '../deploy.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { writeFile } from 'node:fs/promises';
import { run } from '../../command.ts';

/** The kinds of API endpoint: Keepalived alone or with a load balancer, a load balancer on each worker, an external one, or LVS. */
export type Endpoint = 'keepalived' | 'haproxy' | 'nginx' | 'node-local' | 'external' | 'lvs';

/** The port of the customer's load balancer, which is on the operator's machine. */
const balancedPort = 8443;

export function endpointSettings(endpoint: Endpoint, nic: 1 | 2 = 1): NonNullable<DeployOptions['endpoint']> {
  const network = networks[nic - 1] ?? networks[0];
  switch (endpoint) {
    case 'keepalived':
    case 'haproxy':
    case 'nginx':
      return { kind: 'keepalived', address: `${network}.5`, balancer: endpoint === 'keepalived' ? 'none' : endpoint };
    case 'node-local':
      return { kind: 'node-local' };
    case 'lvs':
      return { kind: 'lvs', address: `${network}.5` };
    case 'external':
      return { kind: 'external', address: `${network}.1`, port: balancedPort };
  }
}

/** Runs `work`. For an external endpoint, a simple load balancer runs meanwhile. */
export async function withBalancer(stage: Stage, endpoint: Endpoint, cluster: Cluster, work: () => Promise<void>): Promise<void> {
  const balancer = endpoint === 'external' ? await startBalancer(stage, cluster) : undefined;
  await work().finally(() => balancer?.stdin.end());
}

async function startBalancer({ lab, signal }: Stage, { nodes, nic }: Cluster) {
  const addresses = nodes.filter(({ role }) => role === 'master').map((node) => node.addresses[nic - 1] ?? '');
  const script = join(import.meta.dirname, 'load-balancer.ts');
  const [file, ...args] = argvInLab(lab, [process.execPath, '--import', 'tsx', script, String(balancedPort), ...addresses]);
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  await Promise.race([
    once(child.stdout, 'data', { signal }),
    once(child, 'exit').then(() => Promise.reject(new Error('the load balancer did not start'))),
  ]);
  return child;
}

/** Runs `work` with Debian's HAProxy as the external load balancer, configured as the handbook recommends. */
export async function withHaproxy({ lab, directory }: Stage, { nodes }: Cluster, work: () => Promise<void>): Promise<void> {
  const servers = nodes
    .filter(({ role }) => role === 'master')
    .map(({ name, addresses }) => `  server ${name} ${addresses[0] ?? ''}:6443\n`);
  const home = await directory();
  await writeFile(
    join(home, 'haproxy.cfg'),
    `listen api
  bind ${networks[0]}.1:${balancedPort}
  mode tcp
  timeout connect 500ms
  timeout check 2s
  timeout client 1h
  timeout server 1h
  option redispatch 1
  option httpchk GET /readyz
  default-server check check-ssl verify none inter 1s fall 2 rise 2 on-marked-down shutdown-sessions
${servers.join('')}`,
  );
  await run('sh', ['-c', 'command -v haproxy || apt-get install --yes --quiet haproxy']);
  const [file, ...args] = argvInLab(lab, ['nice', '-n', '-15', 'haproxy', '-db', '-f', join(home, 'haproxy.cfg')]);
  const child = spawn(file, args, { stdio: 'ignore' });
  await work().finally(() => child.kill());
}
