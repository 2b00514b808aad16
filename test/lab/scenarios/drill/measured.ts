import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { longestOutage } from '../../../../shared/operations/run/availability.ts';
import type { FaultResult } from '../../../../shared/operations/run/fault-result.ts';
import { measureOutage, periodMs as subtractedMs } from '../../../bench/probe.ts';
import { prioritizeControlPlane } from '../../processor-time.ts';
import type { BarqueOptions, BarqueResult } from '../barque.ts';
import { expectSuccess } from '../deploy.ts';
import type { Endpoint } from '../endpoints/kinds.ts';
import { clientLocation } from '../endpoints/power-cut.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { startWriters, writePeriodMs } from '../writer.ts';

/** How much the drill's downtimes may differ from those of the independent client. */
const toleranceMs = 300;

/** The longest outage of the API when a master is isolated, with an endpoint that Barque configures, in ms. */
const failoverMs = 3000;

export const faultResults = ({ events }: BarqueResult): FaultResult[] =>
  events.flatMap((event) => (event.type === 'fault-measured' ? [event.result] : []));

/** Gives the servers that a drill probes processor time first, until the returned function is called. */
export const prioritizeProbed = (lab: Stage['lab']): Promise<() => Promise<void>> =>
  prioritizeControlPlane(lab, ['sshd', 'coredns', 'httpd']);

/** Runs `barque drill`, with a high CPU priority for it and for the servers that it probes. */
export async function runDrill(
  { lab }: Stage,
  { operator }: Cluster,
  args: readonly string[] = [],
  options?: BarqueOptions,
): Promise<BarqueResult> {
  const stop = await prioritizeProbed(lab);
  return operator.operate(['drill', ...args], { ...options, isHighPriority: true }).ended.finally(stop);
}

const seconds = (ms: number): string => (ms / 1000).toFixed(2);

/** Checks that a full drill passes, and that an independent client, which writes on new connections, sees the same outages. */
export async function checkDrillAgainstClient(
  stage: Stage,
  cluster: Cluster,
  endpoint: Endpoint,
  args: readonly string[] = [],
): Promise<void> {
  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  const namespace = `written-${randomUUID()}`;
  await kubectl(['create', 'namespace', namespace]);
  const { from, kubeconfig } = await clientLocation(stage, cluster, endpoint);
  const writer = startWriters(stage.lab, kubeconfig, namespace, from, ['new']).new;
  const ended = await runDrill(stage, cluster, args).finally(writer.stop);
  const differences = faultResults(ended).flatMap((result) => {
    const outageMs = (id: string) =>
      Math.max(0, ...result.probes.filter(({ probe }) => probe.includes(id)).map((one) => longestOutage(one)));
    const clientOutageMs =
      measureOutage(writer.writes, 'write', result.injectedAt, result.endedAt - 1100).awayMs + subtractedMs - writePeriodMs;
    // a client on the isolated node cannot measure the cluster
    const isClientIsolated = from.length > 0 && result.host === 'w1';
    stage.say(
      `        ${endpoint}, ${result.fault} on ${result.host}: writes ${seconds(outageMs('api-write-new'))} s (independent client ${isClientIsolated ? 'none' : seconds(clientOutageMs)}), ` +
        `reused ${seconds(outageMs('-reused'))}, DNS ${seconds(outageMs('dns'))}, Service ${seconds(outageMs('service'))}, pod to pod ${seconds(outageMs('pod-to-pod'))}`,
    );
    return isClientIsolated ? [] : [Math.abs(outageMs('api-write-new') - clientOutageMs)];
  });
  await stage.check(`${endpoint}: the drill passes, and no acknowledged write is lost`, async () => {
    await expectSuccess(Promise.resolve(ended));
    assert.ok(faultResults(ended).every(({ probes }) => probes.length === 7));
    const stored = new Set((await kubectl(['-n', namespace, 'get', 'configmaps', '-o', 'name'])).split('\n'));
    assert.deepEqual(
      writer.writes.filter(({ ok, name }) => ok && !stored.has(`configmap/${name}`)),
      [],
    );
  });
  const failovers = faultResults(ended)
    .filter(({ fault }) => fault === 'master-network' || fault === 'backend-network')
    .flatMap(({ probes }) => probes.filter(({ probe }) => probe.startsWith('api-')).map((one) => longestOutage(one)));
  const hasFailover = endpoint !== 'external';
  const isMeasured = differences.length > 0 && (failovers.length > 0 || !hasFailover);
  await stage.check(`${endpoint}: downtimes were measured`, () => {
    assert.ok(isMeasured, 'the drill ended before it had measured a failover');
    return Promise.resolve();
  });
  if (!isMeasured) return;
  stage.budget(`${endpoint}: difference between the drill and an independent client`, Math.max(0, ...differences), toleranceMs);
  if (hasFailover) stage.budget(`${endpoint}: API downtime when a master is isolated`, Math.max(0, ...failovers), failoverMs);
}
