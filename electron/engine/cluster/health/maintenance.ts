import { z } from 'zod';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import {
  etcdMoveLeader,
  parseEtcdStates,
  etcdStatusQuery,
  etcdOwnStatusQuery,
} from '../../../../shared/cluster/health/etcd-leader.ts';
import type { Node } from '../../node/node.ts';
import { put, read, run } from '../../node/verbs.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { quickKubectl } from './kubernetes.ts';
import type { HealthProbe } from './probe.ts';
import type { Diagnose } from './diagnose.ts';
import { etcdctlProgram } from '../../../../shared/cluster/health/etcd.ts';

// Health checks for the maintenance of a master.

/** Checks that all of these servers report ready. */
export function serversReady(
  node: Node,
  { name, servers }: Extract<HealthCheck, { name: 'api-servers-ready' | 'components-healthy' }>,
): { probe: HealthProbe; diagnose: Diagnose } {
  const endpointArgs = name === 'api-servers-ready' ? ['/readyz'] : ['/healthz', '--insecure-skip-tls-verify=true'];
  let errors = '';
  return {
    probe: async (signal) => {
      const answers = await node.request(
        servers.map((server) => run(10, quickKubectl(node.layout, '--server', server, 'get', '--raw', ...endpointArgs))),
        signal,
      );
      errors = answers.map((answer) => answer.errors).join('\n');
      return [...new Set(servers.filter((_, i) => answers[i]?.status !== 0))].map((server) => unmet('not-ready', server));
    },
    diagnose: () => Promise.resolve([...new Set(extractEvidence(errors))]),
  };
}

const epochSeconds = z.stringFormat('seconds since the epoch', /^\d{1,12}\n$/).transform(Number);

const maxScriptBytes = 64 * 1024;

const writeWithoutBackup = (path: string, text: string) => put(path, 0o644, Buffer.from(text), 'own');

/** Releases the VIP from a master: writes a marker that fails Keepalived's check script, and passes once the VIP has moved. */
export function vipReleased(node: Node, healthCheck: Extract<HealthCheck, { name: 'vip-released' }>): HealthProbe {
  const { deadlineFile: expiryFile, checkScript, marker, address } = healthCheck;
  const addressQuery = run(5, ['ip', '-o', '-4', 'address', 'show', 'to', `${address}/32`]);
  return async (signal) => {
    const [clock, script] = await node.request([run(5, ['date', '+%s']), read(checkScript, maxScriptBytes)], signal);
    const now = epochSeconds.safeParse(clock.output).data;
    if (now === undefined) return [unmet('no-clock')]; // the host's clock cannot be read
    // the marker neither expires nor ends with a reboot, so an interrupted run would leave it behind
    if (!script?.includes(expiryFile)) await node.request([writeWithoutBackup(marker, '')], signal);
    const deadline = writeWithoutBackup(expiryFile, `${now + healthCheck.seconds}\n`);
    const [, answer] = await node.request([deadline, addressQuery], signal);
    const holdsVip = answer.output.includes(` ${address}/`);
    return holdsVip ? [unmet('still-held', address)] : [];
  };
}

/** Checks that this host's etcd member is not the leader; if it is, moves the leadership to another member. */
export function isEtcdFollower(node: Node, { pki }: Extract<HealthCheck, { name: 'etcd-follower' }>): HealthProbe {
  const etcdctl = etcdctlProgram(node.layout, pki);
  return async (signal) => {
    const [ownStatus, clusterStatus] = await node.request(
      [run(10, [...etcdctl, ...etcdOwnStatusQuery(pki)]), run(10, [...etcdctl, ...etcdStatusQuery(pki)])],
      signal,
    );
    const own = parseEtcdStates(ownStatus.output)?.[0];
    if (!own) return [unmet('etcd-silent')]; // etcd does not answer
    const { leads: isLeader } = own;
    if (!isLeader) return [];
    const other = parseEtcdStates(clusterStatus.output)?.find((member) => member.id !== own.id && !member.learner);
    if (!other) return [unmet('no-other-member')];
    const [transfer] = await node.request([run(10, [...etcdctl, ...etcdMoveLeader(pki, other.id)])], signal);
    return transfer.status === 0 ? [] : [extractEvidence(transfer.errors, 1)[0] ?? unmet('leader-stays')];
  };
}

/** kubectl's errors when the server refuses the user. They mean that the server's certificate was accepted. */
const authErrorPattern = /You must be logged in to the server|Unauthorized|Forbidden/;

/** Checks that a server presents the expected certificate: `query` is a kubectl command that trusts only that certificate. */
export const servesCertificate =
  (node: Node, { certificate, query }: Extract<HealthCheck, { name: 'certificate-served' }>): HealthProbe =>
  async (signal) => {
    const [{ status, errors }] = await node.request([run(10, query)], signal);
    if (status === 0 || authErrorPattern.test(errors)) return [];
    return [unmet('not-served', `${certificate}: ${extractEvidence(errors, 1)[0] ?? `status ${status}`}`)];
  };
