import type { SiteNode } from '../../../../shared/cluster/site.ts';
import type { Inspection } from '../../../../shared/health/inspection.ts';
import type { Probe } from '../../../../shared/operations/run/availability.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { apiServiceAddress, clusterDns } from '../../../../shared/spec/service-addresses.ts';
import type { Node } from '../../node/node.ts';
import { createProber } from '../availability/probes.ts';

type ProbingHost = Pick<Node, 'dial' | 'speed'>;

/** The timeout for each of two attempts. */
const timeoutMs = 1500;

/**
 * Queries the cluster's DNS Service from the host, which exercises kube-proxy, the CNI and CoreDNS. If that fails, connects to
 * the `kubernetes` Service, which needs only kube-proxy. Observes nothing if the host has no route to a Service address.
 */
export async function probeServices(
  { network: { serviceSubnet, dnsDomain } }: ClusterSpec,
  { facts }: Pick<SiteNode, 'facts'>,
  host: ProbingHost,
  signal: AbortSignal,
): Promise<Pick<Inspection, 'resolves' | 'reachesApiService'>> {
  if (!facts.defaultRoute) return {};
  const name = `kubernetes.default.svc.${dnsDomain}`;
  const resolves = await answers({ id: 'dns', kind: 'dns', address: clusterDns(serviceSubnet), port: 53, name }, host, signal);
  if (resolves !== false) return { resolves };
  const apiService = { id: 'service', kind: 'tcp', address: apiServiceAddress(serviceSubnet), port: 443 } as const;
  return { resolves, reachesApiService: await answers(apiService, host, signal) };
}

/** Returns undefined if the probe could not be sent, for example because sshd refuses port forwarding. */
async function answers(probe: Probe, { dial, speed }: ProbingHost, signal: AbortSignal): Promise<boolean | undefined> {
  const prober = dial && createProber(probe, dial, undefined);
  if (!prober) return undefined;
  for (let attempt = 0; attempt < 2; attempt++)
    try {
      if (await prober.send(AbortSignal.any([signal, AbortSignal.timeout(timeoutMs * speed.factor)]))) return true;
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof ProblemError && ['ssh.forwarding-refused', 'ssh.connection-lost'].includes(error.problems[0].code))
        return undefined;
    }
  return false;
}
