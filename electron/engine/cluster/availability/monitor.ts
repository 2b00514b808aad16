import { createSecureContext, type SecureContext } from 'node:tls';
import { load } from 'js-yaml';
import { z } from 'zod';
import {
  type Availability,
  type Monitoring,
  type Sample,
  AvailabilityTracker,
} from '../../../../shared/operations/run/availability.ts';
import type { Step } from '../../../../shared/plan/plan.ts';
import { isSenderError } from '../../node/dialer.ts';
import type { Node } from '../../node/node.ts';
import { read } from '../../node/verbs.ts';
import { type Prober, createProber } from './probes.ts';
import type { TimedSample } from '../../../../shared/operations/run/fault-result.ts';

/** Measures availability during a run. */
export interface Monitor {
  readonly onStepStart: (step: Pick<Step, 'title' | 'host'>) => void;
  /** The results so far. */
  readonly results: () => Availability[];
  readonly stop: () => void;
}

/**
 * Sends each probe once per period, without waiting for earlier responses. Requests are tunnelled through a node's SSH
 * connection, so they see the cluster as that node does and need nothing installed.
 */
export function startMonitor(
  { probes, periodMs, timeoutMs, from, disruptiveSteps }: Monitoring,
  nodes: ReadonlyMap<string, Pick<Node, 'openDial'>>,
  admin: SecureContext | undefined,
  observe?: (probe: string, sample: TimedSample) => void,
): Monitor {
  const stopped = new AbortController();
  const trackers = probes.map(
    ({ id, periodMs: probePeriodMs = periodMs }) => new AvailabilityTracker(id, probePeriodMs, Date.now()),
  );
  let hosts = [...from]; // the nodes that can send probes; the first one does
  let probers: (Prober | undefined)[] = [];
  let retry: NodeJS.Timeout | undefined;
  // nothing is sent until the first host is ready, so that the time for that does not count as an outage
  const connect = async (): Promise<void> => {
    clearTimeout(retry);
    for (const prober of probers) prober?.close?.();
    const [none, [host = '']] = [(probers = []), hosts];
    const dial = await nodes
      .get(host)
      ?.openDial(stopped.signal)
      .catch(() => undefined);
    if (probers !== none || stopped.signal.aborted) return;
    if (dial) probers = probes.map((probe) => createProber(probe, dial, admin));
    else retry = setTimeout(() => demoteSender(host), periodMs);
  };
  // moves a host to the end of `hosts`, so that another one sends the probes
  const demoteSender = (host: string): void => {
    if (!hosts.includes(host)) return;
    const wasSending = hosts[0] === host;
    hosts = [...hosts.filter((other) => other !== host), host];
    if (wasSending) void connect();
  };
  const sample = async (index: number): Promise<Sample> => {
    const [prober, [host = '']] = [probers[index], hosts];
    if (prober === undefined) return 'unsent';
    const isOk = await prober.send(AbortSignal.timeout(timeoutMs)).catch((error: unknown) => {
      if (isSenderError(error) && probers[index] === prober) demoteSender(host);
      return false;
    });
    if (isOk) return 'ok';
    return probers[index] === prober ? 'failed' : 'unsent';
  };
  void connect();
  const timers = probes.map(({ id, periodMs: probePeriodMs = periodMs }, index) => {
    const send = async (sent: number): Promise<void> => {
      const [result, done] = [await sample(index), Date.now()];
      if (stopped.signal.aborted) return;
      trackers[index]?.add(result, done);
      if (result !== 'unsent') observe?.(id, { sent, done, isOk: result === 'ok' });
    };
    return setInterval(() => void send(Date.now()), probePeriodMs);
  });
  return {
    onStepStart: ({ title, host }) => {
      if (disruptiveSteps.includes(title)) demoteSender(host);
    },
    results: () => trackers.map((tracker) => tracker.result(Date.now())),
    stop: () => {
      stopped.abort();
      clearTimeout(retry);
      timers.forEach(clearInterval);
      for (const prober of probers) prober?.close?.();
    },
  };
}

const pem = z.base64().transform((text) => Buffer.from(text, 'base64'));
const kubeconfig = z.object({
  clusters: z.tuple([z.object({ cluster: z.object({ 'certificate-authority-data': pem }) })]),
  users: z.tuple([z.object({ user: z.object({ 'client-certificate-data': pem, 'client-key-data': pem }) })]),
});

/**
 * Reads the credentials from a master's admin.conf and holds them in memory only. The workspace's admin credentials may have
 * been erased or have expired.
 */
export async function readAdminCredentials(master: Node, signal: AbortSignal): Promise<SecureContext | undefined> {
  const [file] = await master.request([read(master.layout.adminConf, 64 * 1024)], signal);
  try {
    const { clusters, users } = kubeconfig.parse(load(file?.toString('utf8') ?? ''));
    const [[{ cluster }], [{ user }]] = [clusters, users];
    return createSecureContext({
      ca: cluster['certificate-authority-data'],
      cert: user['client-certificate-data'],
      key: user['client-key-data'],
    });
  } catch {
    // the error could quote the key
    return undefined;
  }
}
