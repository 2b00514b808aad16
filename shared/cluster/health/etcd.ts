import { z } from 'zod';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import { unmet, truncateReasons } from '../../problems/unmet.ts';
import { tryParseJson } from '../../model/text/json.ts';
import { parseEtcdAlarms } from './etcd-status.ts';
import type { HostLayout } from '../../model/host-layout.ts';

/** The command that runs etcdctl on a host. */
export const etcdctlProgram = (layout: HostLayout, { program }: EtcdClientPki): readonly string[] => program ?? [layout.etcdctl];

/** The arguments for etcdctl to reach the member on this host, without a time limit. */
export const etcdctlAccess = (pki: EtcdClientPki, endpoint = pki.endpoint ?? 'https://127.0.0.1:2379'): readonly string[] => [
  `--endpoints=${endpoint}`,
  `--cacert=${pki.ca}`,
  `--cert=${pki.certificate}`,
  `--key=${pki.key}`,
];

/** `etcdctlAccess` with a short timeout, for queries. */
export const etcdctl = (pki: EtcdClientPki, endpoint?: string): readonly string[] => [
  ...etcdctlAccess(pki, endpoint),
  '--command-timeout=3s',
];

/** Queries every member for its health. etcdctl exits non-zero if one is unhealthy, but still prints all of them. */
export const etcdHealthQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'endpoint', 'health', '--cluster', '-w', 'json'];

// endpoints must be URLs, and the number of members is bounded
const health = z
  .array(
    z.object({
      endpoint: z.string().regex(/^https?:\/\/[A-Za-z0-9.:[\]-]{1,261}$/),
      health: z.boolean(),
      error: z.string().optional(),
    }),
  )
  .max(50);

/** The members and their health; undefined if etcd did not answer. */
export const parseEtcdHealth = (output: string): z.infer<typeof health> | undefined =>
  health.safeParse(tryParseJson(output.split('\n').find((l) => l.startsWith('[')) ?? '')).data;

/**
 * Returns the reasons why etcd does not have this many members, all healthy; empty if it does. `unmet` encodes a reason by its
 * stored id. etcdctl reports an alarm only for a member that has answered a quorum read.
 */
export function checkEtcdHealthOutput(output: string, members: number, ignoreNospace = false, tolerates = 0): string[] {
  const found = parseEtcdHealth(output);
  if (!found) return [unmet('etcd-silent')]; // etcd did not answer
  const reasons = found
    .filter((m) => !m.health)
    .flatMap(({ endpoint, error = '' }) => {
      const alarms = parseEtcdAlarms([error]);
      if (alarms.length === 0) return [endpoint];
      return alarms.filter((alarm) => !ignoreNospace || alarm !== 'NOSPACE').map((alarm) => unmet('etcd-alarm', alarm));
    });
  const unhealthy = reasons.length > tolerates ? [...new Set(reasons)] : [];
  // `etcd-members`: the member count differs from the expected one
  return truncateReasons(
    found.length === members ? unhealthy : [...unhealthy, unmet('etcd-members', `${found.length}/${members}`)],
  );
}
