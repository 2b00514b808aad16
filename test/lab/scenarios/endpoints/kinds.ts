import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { argvInLab, networks } from '../../lab.ts';
import type { DeployOptions } from '../deploy.ts';
import type { Cluster } from '../proofs.ts';
import type { Stage } from '../stage.ts';

/** Keepalived alone or with a load balancer, one on each worker, or the customer's. */
export type Endpoint = 'keepalived' | 'haproxy' | 'nginx' | 'node-local' | 'external';

/** The port of the customer's load balancer, which is on the operator's machine. */
const balancedPort = 8443;

export function settingsOf(endpoint: Endpoint, card: 1 | 2 = 1): NonNullable<DeployOptions['endpoint']> {
  const network = networks[card - 1] ?? networks[0];
  switch (endpoint) {
    case 'keepalived':
    case 'haproxy':
    case 'nginx':
      return { kind: 'keepalived', address: `${network}.5`, balancer: endpoint === 'keepalived' ? 'none' : endpoint };
    case 'node-local':
      return { kind: 'node-local' };
    case 'external':
      return { kind: 'external', address: `${network}.1`, port: balancedPort };
  }
}

/** Does some work while the customer's load balancer runs, if that is the endpoint. */
export async function withBalancer(stage: Stage, endpoint: Endpoint, cluster: Cluster, work: () => Promise<void>): Promise<void> {
  const balancer = endpoint === 'external' ? await balance(stage, cluster) : undefined;
  await work().finally(() => balancer?.stdin.end());
}

async function balance({ lab, signal }: Stage, { nodes, card }: Cluster) {
  const addresses = nodes.filter(({ role }) => role === 'master').map((node) => node.addresses[card - 1] ?? '');
  const script = join(import.meta.dirname, 'load-balancer.ts');
  const [file, ...args] = argvInLab(lab, [process.execPath, '--import', 'tsx', script, String(balancedPort), ...addresses]);
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  await Promise.race([
    once(child.stdout, 'data', { signal }),
    once(child, 'exit').then(() => Promise.reject(new Error('the load balancer did not start'))),
  ]);
  return child;
}
