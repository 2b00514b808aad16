import { z } from 'zod';
import type { EtcdAlarm } from '../../model/observed.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import { etcdMetricsUrl } from '../../model/layout.ts';
import { parseEtcdStatus } from './etcd-status.ts';

/** The database of a member. */
export interface EtcdDatabase {
  readonly endpoint: string;
  readonly revision: string;
  /** In bytes. */
  readonly size: number;
  readonly alarms: readonly EtcdAlarm[];
}

/** Parses the databases from the output of `endpoint status`; undefined if no member answered. */
export function parseEtcdDatabases(output: string): EtcdDatabase[] | undefined {
  const members = parseEtcdStatus(output);
  // an endpoint becomes an argument of etcdctl
  return members?.length && members.every(({ endpoint }) => /^https?:\/\/[A-Za-z0-9.:[\]-]{1,261}$/.test(endpoint))
    ? members.map(({ endpoint, revision, dbSize: size, alarms }) => ({ endpoint, revision, size, alarms }))
    : undefined;
}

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
