import { z } from 'zod';
import { type EtcdAlarm, etcdAlarm } from '../../model/observed.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import { parseEtcdctlJson, uint64Text } from './etcd-json.ts';

// Source: https://etcd.io/docs/v3.6/op-guide/maintenance/. Under an alarm `endpoint status` succeeds and lists it among its
// errors, as `memberID:13668033151171901709 alarm:NOSPACE`; `endpoint health` fails.

/** The alarms named in etcd's error messages. */
export const parseEtcdAlarms = (errors: readonly string[]): EtcdAlarm[] =>
  etcdAlarm.options.filter((alarm) => errors.some((error) => error.includes(alarm)));

const status = z.object({
  Endpoint: z.string().regex(/^https?:\/\/[A-Za-z0-9.:[\]-]{1,261}$/),
  Status: z.object({
    header: z.object({ revision: uint64Text.default('0') }),
    dbSize: z.coerce.number().int().min(0).default(0),
    errors: z.array(z.string()).default([]),
  }),
});
const statuses = z.array(status).min(1).max(50);

/** The database of a member. */
export interface EtcdDatabase {
  readonly endpoint: string;
  readonly revision: string;
  /** In bytes. */
  readonly size: number;
  readonly alarms: readonly EtcdAlarm[];
}

/** Parses the databases from the output of `endpoint status`; undefined if no member answered. */
export const parseEtcdDatabases = (output: string): EtcdDatabase[] | undefined =>
  statuses.safeParse(parseEtcdctlJson(output)).data?.map(({ Endpoint, Status: { header, dbSize, errors } }) => ({
    endpoint: Endpoint,
    revision: header.revision,
    size: dbSize,
    alarms: parseEtcdAlarms(errors),
  }));

/** Where a member serves its metrics, in either topology. */
export const etcdMetricsUrl = 'http://127.0.0.1:2381';

/**
 * Queries the local member for its quota, which etcd 3.5 exposes only as a metric. kubectl serves as the HTTP client, because
 * every node has it.
 */
export const etcdQuotaQuery = (layout: HostLayout): string[] => [
  ...['sh', '-c', '"$@" | grep ^etcd_server_quota_backend_bytes', 'sh'],
  ...[layout.kubectl, '--request-timeout=3s', '--token=none', '--server', etcdMetricsUrl, 'get', '--raw', '/metrics'],
];

/** Parses the output of `etcdQuotaQuery`, in bytes; undefined if it has no quota. */
export const parseEtcdQuota = (output: string): number | undefined =>
  z
    .int()
    .min(1)
    .safeParse(Number(/^etcd_server_quota_backend_bytes (\S{1,30})$/m.exec(output)?.[1])).data;

/** More than the largest request that etcd accepts, in bytes. */
const largestWrite = 2 * 2 ** 20;

/** Whether a database of this size accepts a write without raising NOSPACE. */
export const fitsQuota = (size: number, quota: number): boolean => size + largestWrite <= quota;
