import type { Language, LocalizedText } from '../../../model/language.ts';
import { yaml } from '../../../model/text/yaml.ts';
import { copyLabel, keepIf, serviceAccountAuth } from '../prometheus.ts';
import { nodeMetricsPort } from './node-metrics.ts';

// What Prometheus scrapes for the alerts, and their rules.
// Source: https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/

interface Rule {
  readonly expr: string;
  readonly for: string;
  readonly severity: 'critical' | 'warning';
  /** One sentence for a chat, and what to do. */
  readonly summary: LocalizedText;
  /** The kind of the add-on without which it is left out. */
  readonly needs?: string;
}

const node = '{{ $labels.node }}';
const day = 86_400;
const mounted = '{fstype=~"ext.|xfs|btrfs|zfs"}';
const share = (part: string, whole: string): string => `node_filesystem_${part}${mounted} / node_filesystem_${whole}${mounted}`;
const left = '(barque_certificate_end_seconds - time())';

export const rules: Readonly<Record<string, Rule>> = {
  NodeDown: {
    expr: 'up{job="nodes"} == 0',
    for: '1m',
    severity: 'critical',
    summary: { en: `${node} does not answer. Run barque status.`, zh: `${node} 无响应。请执行 barque status。` },
  },
  KubeletDown: {
    expr: 'barque_kubelet_up == 0',
    for: '3m',
    severity: 'critical',
    summary: {
      en: `The kubelet on ${node} is down. Run barque repair.`,
      zh: `${node} 上的 kubelet 已停止。请执行 barque repair。`,
    },
  },
  RedundancyLost: {
    // a master may have no member; if it has one, its API server's check of etcd fails with it
    expr: `group by (node) (${[
      '(up{job="nodes", master="true"} unless on (node) kubernetes_healthcheck{type="readyz", name="etcd"} == 1)',
      '(up{job="nodes", etcd="true"} unless on (node) etcd_server_has_leader == 1)',
      'etcd_server_has_leader == 0',
    ].join(' or ')})`,
    for: '1m',
    severity: 'critical',
    summary: {
      en: `The API server or etcd member on ${node} does not work. The cluster may not survive another loss. Run barque status.`,
      zh: `${node} 上的 API Server 或 etcd 成员不可用，再有主机故障时集群可能中断。请执行 barque status。`,
    },
  },
  EtcdNearQuota: {
    expr: 'etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8',
    for: '5m',
    severity: 'critical',
    summary: {
      en: `etcd on ${node} uses {{ $value | humanizePercentage }} of its quota, at which it refuses writes. Run barque etcd defrag.`,
      zh: `${node} 上的 etcd 已使用配额的 {{ $value | humanizePercentage }}，达到配额后将拒绝写入。请执行 barque etcd defrag。`,
    },
  },
  // at 15 % the kubelet deletes images and evicts pods
  DiskNearlyFull: {
    expr: `min by (node, mountpoint) (${share('avail_bytes', 'size_bytes')} < 0.2 or ${share('files_free', 'files')} < 0.1)`,
    for: '10m',
    severity: 'warning',
    summary: {
      en: `{{ $labels.mountpoint }} on ${node} has only {{ $value | humanizePercentage }} of its space or inodes left.`,
      zh: `${node} 上的 {{ $labels.mountpoint }} 仅剩 {{ $value | humanizePercentage }} 的空间或 inode。`,
    },
  },
  MemoryLow: {
    expr: 'node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.05',
    for: '10m',
    severity: 'warning',
    summary: { en: `${node} has less than 5 % of its memory left.`, zh: `${node} 的可用内存不足 5%。` },
  },
  // as in `barque status`: the last twelfth of the validity, and 30 days at most
  CertificateExpires: {
    expr: `min by (node) (${left} < ${30 * day} and ${left} < (barque_certificate_end_seconds - barque_certificate_start_seconds) / 12)`,
    for: '5m',
    severity: 'critical',
    summary: {
      en: `A certificate on ${node} has {{ $value | humanizeDuration }} left. Run barque certs list.`,
      zh: `${node} 上有证书的剩余有效期为 {{ $value | humanizeDuration }}。请执行 barque certs list。`,
    },
  },
  EtcdBackupsStopped: {
    expr: 'time() - max(barque_snapshot_timestamp_seconds) > 2 * max(barque_snapshot_interval_seconds)',
    for: '10m',
    severity: 'warning',
    summary: {
      en: 'The newest scheduled snapshot of etcd is {{ $value | humanizeDuration }} old. See journalctl -u barque-backup on etcd’s hosts.',
      zh: '最新的 etcd 定时快照距今已有 {{ $value | humanizeDuration }}。请在运行 etcd 的主机上查看 journalctl -u barque-backup。',
    },
  },
  // its pod may also be missing or Pending, and then has no address to scrape
  VeleroDown: {
    expr: 'absent(up{job="velero"} == 1)',
    for: '15m',
    severity: 'warning',
    needs: 'velero',
    summary: {
      en: 'Velero does not run, so no volume is backed up. Run barque diagnose.',
      zh: 'Velero 未在运行，存储卷不会被备份。请执行 barque diagnose。',
    },
  },
  // without any successful backup, the time counts from Velero's start
  VolumeBackupsStopped: {
    expr: `time() - (max(velero_backup_last_successful_timestamp{schedule!=""}) or max(process_start_time_seconds{job="velero"})) > ${2 * day}`,
    for: '10m',
    severity: 'warning',
    summary: {
      en: 'No scheduled Velero backup has succeeded for {{ $value | humanizeDuration }}.',
      zh: 'Velero 定时备份已有 {{ $value | humanizeDuration }} 未成功。',
    },
  },
  AlertsNotDelivered: {
    expr: 'sum by (integration) (increase(alertmanager_notifications_failed_total[15m])) > 0',
    for: '1m',
    severity: 'warning',
    summary: {
      en: 'Alerts could not be sent by {{ $labels.integration }}. See the log of the container alertmanager.',
      zh: '告警未能通过 {{ $labels.integration }} 发出。请查看容器 alertmanager 的日志。',
    },
  },
};

/** @param kinds of the spec's applications */
export const rulesFile = (language: Language, kinds: readonly string[]): string =>
  yaml({
    groups: [
      {
        name: 'barque',
        rules: Object.entries(rules).flatMap(([alert, { severity, summary, needs, ...condition }]) =>
          needs === undefined || kinds.includes(needs)
            ? [{ alert, ...condition, labels: { severity }, annotations: { summary: summary[language] } }]
            : [],
        ),
      },
    ],
  });

/** Only what the rules read is stored, so that a large cluster needs little memory. */
const usedMetrics = [...new Set(Object.values(rules).flatMap(({ expr }) => expr.match(/\b[a-z]+(_[A-Za-z]+)+\b/g) ?? []))];

const job = (name: string, settings: object): object => ({
  job_name: name,
  ...settings,
  metric_relabel_configs: [{ source_labels: ['__name__'], regex: usedMetrics.join('|'), action: 'keep' }],
});

const podsIn = (namespace: string, label: string): object => ({
  kubernetes_sd_configs: [{ role: 'pod', namespaces: { names: [namespace] }, selectors: [{ role: 'pod', label }] }],
});

/** Renders prometheus.yaml. Nodes and mirror pods stay listed while their host is down, unlike a Service's endpoints. */
export const scrapeConfig = (cluster: string, alertmanager: string): string =>
  yaml({
    global: { scrape_interval: '20s', evaluation_interval: '20s', external_labels: { cluster } },
    storage: { tsdb: { retention: { time: '1d' } } },
    rule_files: ['rules.yaml'],
    alerting: { alertmanagers: [{ static_configs: [{ targets: [alertmanager] }] }] },
    scrape_configs: [
      job('nodes', {
        kubernetes_sd_configs: [{ role: 'node' }],
        relabel_configs: [
          {
            source_labels: ['__address__'],
            regex: '(.+):\\d+',
            replacement: `$1:${nodeMetricsPort}`,
            target_label: '__address__',
          },
          copyLabel('node_name', 'node'),
          copyLabel('node_labelpresent_node_role_kubernetes_io_control_plane', 'master'),
          copyLabel('node_labelpresent_node_role_kubernetes_io_etcd', 'etcd'),
        ],
      }),
      job('api-servers', {
        ...podsIn('kube-system', 'component=kube-apiserver'),
        ...serviceAccountAuth({}),
        metrics_path: '/metrics/slis',
        relabel_configs: [
          copyLabel('pod_annotation_kubeadm_kubernetes_io_kube_apiserver_advertise_address_endpoint', '__address__'),
          copyLabel('pod_node_name', 'node'),
        ],
      }),
      job('velero', { ...podsIn('velero', 'app=velero'), relabel_configs: [keepIf('pod_container_port_name', 'metrics')] }),
      job('alertmanager', { static_configs: [{ targets: [alertmanager] }] }),
    ],
  });
