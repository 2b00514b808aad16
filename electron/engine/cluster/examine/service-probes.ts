import type { SiteNode } from '../../../../shared/cluster/site.ts';
import type { Inspection } from '../../../../shared/health/inspection.ts';
import type { Probe } from '../../../../shared/operations/run/availability.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { apiServiceAddress, clusterDns } from '../../../../shared/spec/service-addresses.ts';
import { isSenderError } from '../../node/dialer.ts';
import type { Node } from '../../node/node.ts';
import type { Dial } from '../../ssh/transport.ts';
import { createProber } from '../availability/probes.ts';

/** The timeout for each of two attempts. */
const timeoutMs = 1500;

/**
 * Queries the cluster's DNS Service from the host, which exercises kube-proxy, the CNI and CoreDNS. If that fails, connects to
 * the `kubernetes` Service, which needs only kube-proxy.
 */
export async function probeServices(
  { network: { serviceSubnet, dnsDomain } }: ClusterSpec,
  { facts }: Pick<SiteNode, 'facts'>,
  host: Pick<Node, 'openDial' | 'speed'>,
  signal: AbortSignal,
): Promise<Pick<Inspection, 'resolves' | 'reachesApiService' | 'servicesNotProbed'>> {
  if (!facts.defaultRoute) return { servicesNotProbed: 'no-route' };
  const dial = await tryOpenDial(host, signal);
  if (!dial) return { servicesNotProbed: 'cannot-connect' };
  const answers = (probe: Probe): Promise<boolean | undefined> => send(probe, dial, timeoutMs * host.speed.factor, signal);
  const name = `kubernetes.default.svc.${dnsDomain}`;
  const resolves = await answers({ id: 'dns', kind: 'dns', address: clusterDns(serviceSubnet), port: 53, name });
  if (resolves !== false) return resolves ? { resolves } : { servicesNotProbed: 'cannot-connect' };
  const apiService = { id: 'service', kind: 'tcp', address: apiServiceAddress(serviceSubnet), port: 443 } as const;
  return { resolves, reachesApiService: await answers(apiService) };
}

/** Returns undefined if the host can open no connection. */
export const tryOpenDial = (host: Pick<Node, 'openDial'>, signal: AbortSignal): Promise<Dial | undefined> =>
  host.openDial(signal).catch((error: unknown) => {
    signal.throwIfAborted();
    if (error instanceof ProblemError || error instanceof DOMException) return undefined;
    throw error;
  });

/** Returns undefined if the probe could not be sent. */
async function send(probe: Probe, dial: Dial, limitMs: number, signal: AbortSignal): Promise<boolean | undefined> {
  const prober = createProber(probe, dial, undefined);
  for (let attempt = 0; attempt < 2; attempt++)
    try {
      if (await prober?.send(AbortSignal.any([signal, AbortSignal.timeout(Math.ceil(limitMs))]))) return true;
    } catch (error) {
      signal.throwIfAborted();
      if (isSenderError(error)) return undefined;
    }
  return false;
}
