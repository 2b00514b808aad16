import { findWorkloadCause } from '../../shared/causes/workloads.ts';
import type { Failures } from '../../shared/cluster/diagnostics/failures.ts';
import { selectMessages } from '../../shared/model/front-end-message.ts';
import type { Language } from '../../shared/model/language.ts';
import { formatTable } from './columns.ts';
import { shortenEtcdLog } from './etcd-log.ts';
import { formatAge } from './local-time.ts';

const messages = {
  en: {
    workloads: (count: number) => `workloads whose pods cannot be created: ${count}`,
    workloadColumns: ['WORKLOAD', 'KIND', 'MISSING PODS'],
    pods: (count: number, all: number) => `pods that are not ready: ${count} of ${all}`,
    podColumns: ['POD', 'STATUS', 'RESTARTS', 'NODE'],
    claims: (count: number) => `PersistentVolumeClaims that are not bound: ${count}`,
    claimColumns: ['CLAIM', 'STATUS', 'STORAGECLASS', 'SIZE'],
    warnings: (count: number) => `warning events: ${count}`,
    warningColumns: ['LAST SEEN', 'REASON', 'OBJECT', 'MESSAGE'],
    more: (count: number) => `${count} more are not shown`,
    cause: 'cause: ',
  },
  zh: {
    workloads: (count: number) => `无法创建 Pod 的工作负载：${count} 个`,
    workloadColumns: ['工作负载', '类型', '缺少的 POD'],
    pods: (count: number, all: number) => `未就绪的 Pod：${count} 个，共 ${all} 个`,
    podColumns: ['POD', '状态', '重启次数', '节点'],
    claims: (count: number) => `未绑定的 PersistentVolumeClaim：${count} 个`,
    claimColumns: ['申领', '状态', 'STORAGECLASS', '容量'],
    warnings: (count: number) => `告警事件：${count} 条`,
    warningColumns: ['最近发生', '原因', '对象', '消息'],
    more: (count: number) => `另有 ${count} 项未显示`,
    cause: '原因：',
  },
};

const maxWarnings = 20;

interface Row {
  readonly cells: readonly string[];
  /** The lines below the row. */
  readonly notes: readonly string[];
}

/** Formats what is failing: each workload, pod and claim with its known cause, or else with what Kubernetes reports. */
export function formatFailures({ at, counts, workloads, pods, claims, warnings }: Failures, language: Language): string {
  const msg = messages[language];
  const explain = (evidence: readonly string[]): readonly string[] => {
    const found = findWorkloadCause(evidence);
    if (found === undefined) return evidence.slice(0, 3);
    const { what, remedies } = found.cause.messages[language](...found.captures);
    return [`${msg.cause}${what}`, `> ${found.line}`, ...selectMessages('cli', remedies).map((one) => `- ${one}`)];
  };
  const section = (title: string, count: number, columns: readonly string[], rows: readonly Row[]): string[] => {
    if (rows.length === 0) return [title];
    const [heading = '', ...lines] = formatTable([columns, ...rows.map(({ cells }) => cells)]).split('\n');
    const body = rows.flatMap(({ notes }, index) => [lines[index] ?? '', ...notes.map((note) => `    ${note}`)]);
    return [
      title,
      ...[heading, ...body, ...(count > rows.length ? [msg.more(count - rows.length)] : [])].map((line) => `  ${line}`),
    ];
  };
  const workloadRows = workloads.map(({ namespace, name, kind, missing, evidence }) => ({
    cells: [`${namespace}/${name}`, kind, `${missing}`],
    notes: explain(evidence),
  }));
  const podRows = pods.map(({ namespace, name, status, restarts, node = '-', evidence }) => ({
    cells: [`${namespace}/${name}`, status, `${restarts}`, node],
    // an application's log may look like etcd's, and have its point in another field
    notes: namespace === 'kube-system' && name.startsWith('etcd-') ? explain(evidence).map(shortenEtcdLog) : explain(evidence),
  }));
  const claimRows = claims.map(({ namespace, name, status, storageClass = '-', size, evidence }) => ({
    cells: [`${namespace}/${name}`, status, storageClass, size],
    notes: explain(evidence),
  }));
  const warningRows = warnings.slice(0, maxWarnings).map(({ at: lastSeenAt, reason, kind, namespace, name, message }) => ({
    cells: [
      lastSeenAt === undefined ? '-' : formatAge(at - lastSeenAt),
      reason,
      `${kind} ${namespace && `${namespace}/`}${name}`,
      message,
    ],
    notes: [],
  }));
  return [
    ...(counts.workloads > 0
      ? section(msg.workloads(counts.workloads), counts.workloads, msg.workloadColumns, workloadRows)
      : []),
    ...section(msg.pods(counts.pods, counts.allPods), counts.pods, msg.podColumns, podRows),
    ...section(msg.claims(counts.claims), counts.claims, msg.claimColumns, claimRows),
    ...section(msg.warnings(counts.warnings), counts.warnings, msg.warningColumns, warningRows),
    '',
  ].join('\n');
}
