import { z } from 'zod';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import { unmet, bounded } from '../../problems/unmet.ts';
import { jsonIn } from '../../model/text/json.ts';
import { alarmsIn } from './etcd-space.ts';

/** The arguments for etcdctl to reach the member on this host, without a time limit. */
export const etcdctlAccess = (pki: EtcdClientPki, endpoint = 'https://127.0.0.1:2379'): readonly string[] => [
  `--endpoints=${endpoint}`,
  `--cacert=${pki.ca}`,
  `--cert=${pki.certificate}`,
  `--key=${pki.key}`,
];

/** The same for a question, with a short time limit. */
export const etcdctl = (pki: EtcdClientPki, endpoint?: string): readonly string[] => [
  ...etcdctlAccess(pki, endpoint),
  '--command-timeout=3s',
];

/** Asks every member for its health. etcdctl exits non-zero if one is unhealthy, but still prints all of them. */
export const etcdHealthQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'endpoint', 'health', '--cluster', '-w', 'json'];

// limits: an answer must have URLs of members, and not more members than etcd can have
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
export const etcdMembers = (answer: string): z.infer<typeof health> | undefined =>
  health.safeParse(jsonIn(answer.split('\n').find((l) => l.startsWith('[')) ?? '')).data;

/**
 * What is wrong with an etcd that should have this many members; empty if all of them are there and healthy. etcdctl names an alarm
 * only for a member that has answered a read with a quorum.
 */
export function etcdUnmet(answer: string, members: number, despiteNospace = false): string[] {
  const found = etcdMembers(answer);
  if (!found) return [unmet('etcd-silent')];
  const reasons = found
    .filter((m) => !m.health)
    .flatMap(({ endpoint, error = '' }) => {
      const alarms = alarmsIn([error]);
      if (alarms.length === 0) return [endpoint];
      return alarms.filter((alarm) => !despiteNospace || alarm !== 'NOSPACE').map((alarm) => unmet('etcd-alarm', alarm));
    });
  const sick = [...new Set(reasons)];
  return bounded(found.length === members ? sick : [...sick, unmet('etcd-members', `${found.length}/${members}`)]);
}
