import { layout } from '../../shared/model/layout.ts';
import type { Resource } from '../../shared/plan/resources/resource.ts';

/** Kernel settings that exist on every Linux system. */
export const sysctlKeys = [
  ...['ip_forward', 'ip_default_ttl', 'ip_local_port_range', 'tcp_syncookies', 'tcp_keepalive_time', 'tcp_fin_timeout'],
  ...['tcp_retries2', 'tcp_syn_retries', 'tcp_sack', 'tcp_timestamps'],
  ...['accept_redirects', 'accept_source_route', 'arp_announce', 'arp_filter', 'arp_ignore', 'forwarding', 'log_martians'].map(
    (key) => `conf.all.${key}`,
  ),
  ...['proxy_arp', 'rp_filter', 'secure_redirects', 'send_redirects', 'shared_media'].map((key) => `conf.all.${key}`),
  ...['accept_redirects', 'rp_filter', 'send_redirects', 'forwarding'].map((key) => `conf.default.${key}`),
].map((key) => `net.ipv4.${key}`);

export const directory = `${layout.state}/bench`;

export const batchFiles = Array.from({ length: 29 }, (_, i) => ({ path: `${directory}/${i}`, content: `${i}\n`.repeat(400) }));

export const services = ['ssh', 'dbus', 'systemd-journald', 'systemd-logind'].map((name) => `${name}.service`);

/**
 * Sixty resources: a directory with 29 files of a kilobyte, 26 kernel settings with their `currentValues`, and four
 * services.
 */
export function buildBatch(currentValues: readonly (string | undefined)[]): Resource[] {
  return [
    { kind: 'directory', path: directory, mode: 0o755 },
    ...batchFiles.map((file) => ({ kind: 'file' as const, mode: 0o644, ...file })),
    ...sysctlKeys.map((key, i) => ({ kind: 'sysctl' as const, key, value: currentValues[i] ?? '' })),
    ...services.map((unit) => ({ kind: 'service' as const, unit, started: true, watch: [] })),
  ];
}
