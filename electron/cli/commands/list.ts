import { clusterStateLabels } from '../../../shared/cluster/problems/labels.ts';
import type { ClusterSummary } from '../../../shared/contract/clusters.ts';
import { healthLabels } from '../../../shared/health/problems/labels.ts';
import type { Language } from '../../../shared/model/language.ts';
import { type AdoptedSummary, listKnownClusters } from '../../engine/use-cases/known-clusters.ts';
import { formatTable } from '../columns.ts';
import { exit } from '../exit.ts';
import { searchPlaces } from '../find-workspace.ts';
import { jsonLine } from '../json-lines.ts';
import { formatAge } from '../local-time.ts';
import type { Command } from './command.ts';

const messages = {
  en: {
    columns: ['NAME', 'LAST HEALTH', 'CHECKED', 'VERSION', 'SUPPORT ENDS', 'READY', 'BACKUP', 'CERTIFICATES', 'WORKSPACE'],
    none: 'No clusters found in the UI’s list or in this directory.',
    notDeployed: 'not deployed',
    unknown: 'unknown',
    practice: (name: string) => `${name} (practice)`,
    adopted: (name: string) => `${name} (adopted)`,
    ago: (age: string) => `${age} ago`,
    beforeRun: ', before the latest run',
    daysLeft: (days: number) => (days < 0 ? 'EXPIRED' : `${days}d left`),
  },
  zh: {
    columns: ['名称', '最近的健康状况', '检查时间', '版本', '支持截止', '就绪', '备份', '证书', '工作区'],
    none: '应用的列表中没有集群，当前目录中也没有工作区。',
    notDeployed: '尚未部署',
    unknown: '未知',
    practice: (name: string) => `${name}（演练）`,
    adopted: (name: string) => `${name}（纳管）`,
    ago: (age: string) => `${age} 前`,
    beforeRun: '，早于最近一次运行',
    daysLeft: (days: number) => (days < 0 ? '已过期' : `剩余 ${days} 天`),
  },
};

/** Formats the clusters as a table. A dash is a value that is not known. */
export function formatClusters(
  clusters: readonly ClusterSummary[],
  now: number,
  language: Language,
  adopted: readonly AdoptedSummary[] = [],
): string {
  const msg = messages[language];
  const daysLeft = (expires: string | undefined): string =>
    expires === undefined ? '-' : msg.daysLeft(Math.floor((Date.parse(expires) - now) / 86_400_000));
  const rows = clusters.map(({ name, practice, dir, stands: isDeployed, condition, health }) => {
    const { version = '-', supportEnds = '-', nodes, backedUp: lastBackupAt, expires: certificateExpiry } = health ?? {};
    const verdict = health ? healthLabels[language].verdicts[health.verdict] : isDeployed ? msg.unknown : msg.notDeployed;
    return [
      practice ? msg.practice(name) : name,
      (condition && clusterStateLabels[language][condition.kind]) ?? verdict,
      health ? `${msg.ago(formatAge(now - health.at))}${health.isBeforeRun ? msg.beforeRun : ''}` : '-',
      ...[version, supportEnds, nodes ? `${nodes.ready}/${nodes.all}` : '-'],
      lastBackupAt === undefined ? '-' : msg.ago(formatAge(now - lastBackupAt)),
      daysLeft(certificateExpiry),
      dir,
    ];
  });
  const adoptedRows = adopted.map(({ name, dir, latest }) => {
    const expires = latest?.certificates.find(({ use }) => use !== 'other')?.notAfter;
    const nodes = latest?.hosts.filter(({ kubelet }) => kubelet !== '') ?? [];
    return [
      msg.adopted(name),
      latest ? healthLabels[language].verdicts[latest.verdict] : msg.unknown,
      latest ? msg.ago(formatAge(now - Date.parse(latest.at))) : '-',
      ...[latest?.kubernetes.join(', ') || '-', '-'],
      ...[nodes.length === 0 ? '-' : `${nodes.filter(({ state }) => state === 'ready').length}/${nodes.length}`, '-'],
      daysLeft(expires),
      dir,
    ];
  });
  return formatTable([msg.columns, ...rows, ...adoptedRows]);
}

/** `barque list`: the known clusters with their last known health. Contacts no host. */
export const list: Command = async ({ arguments: args, console }) => {
  const { clusters, adopted, unusable } = await listKnownClusters(searchPlaces());
  if (args.json) {
    const lines = clusters.map(({ name, dir, practice, stands: deployed, condition, health }) => ({
      ...{ name, workspace: dir, practice, deployed },
      ...(condition && { condition: condition.kind }),
      ...(health && { health }),
    }));
    const adoptedLines = adopted.map(({ name, dir, practice, latest }) => ({
      ...{ name, workspace: dir, practice, deployed: true },
      adopted: latest ? { at: latest.at, verdict: latest.verdict } : {},
    }));
    console.print(jsonLine({ type: 'clusters', clusters: [...lines, ...adoptedLines] }));
  } else if (clusters.length + adopted.length === 0) console.note(messages[console.language].none);
  else console.print(formatClusters(clusters, Date.now(), console.language, adopted));
  console.problems(unusable.flatMap(({ problems }) => problems));
  return exit.success;
};
