import type { Availability, Capability } from '../../model/capabilities.ts';
import type { Language } from '../../model/language.ts';
import { findProblemCauses } from '../../problems/find-causes.ts';
import { explain, type Problem } from '../../problems/problem.ts';

/** Labels for the three health questions and their answers. */
export const healthLabels = {
  en: {
    works: 'Is the cluster working?',
    redundancy: 'Can it tolerate the loss of any master?',
    reboot: 'Would every host recover after a reboot?',
    answers: { yes: 'yes', no: 'no', unknown: 'unknown' },
    states: { working: 'yes', degraded: 'yes, but degraded', down: 'no', unknown: 'unknown' },
    degraded: 'degraded',
    severities: { critical: 'critical', warning: 'warning', unknown: 'unknown', advice: 'advice' },
    verdicts: { healthy: 'healthy', 'at-risk': 'at risk', failing: 'unhealthy', unknown: 'unknown' },
  },
  zh: {
    works: '集群是否工作正常？',
    redundancy: '能否承受任一 master 故障？',
    reboot: '各主机重启后能否恢复？',
    answers: { yes: '是', no: '否', unknown: '未知' },
    states: { working: '是', degraded: '是，但已降级', down: '否', unknown: '未知' },
    degraded: '已降级',
    severities: { critical: '严重', warning: '警告', unknown: '未知', advice: '建议' },
    verdicts: { healthy: '健康', 'at-risk': '存在风险', failing: '异常', unknown: '未知' },
  },
} as const;

const capabilityLabels: Readonly<Record<Capability, Readonly<Record<Language, string>>>> = {
  node: { en: 'any node', zh: '可用的节点' },
  quorum: { en: 'etcd quorum', zh: 'etcd 多数派' },
  'api-server': { en: 'the API server', zh: 'API server' },
  endpoint: { en: 'the API endpoint', zh: 'API 地址' },
  scheduler: { en: 'the scheduler', zh: '调度器' },
  'controller-manager': { en: 'the controller manager', zh: 'controller manager' },
  dns: { en: 'DNS', zh: 'DNS' },
  writes: { en: 'writes to etcd', zh: 'etcd 写入' },
  'new-pods': { en: 'new pods', zh: '创建新 Pod 的能力' },
  'pod-network': { en: 'the pod network', zh: 'Pod 网络' },
  services: { en: 'Services', zh: 'Service 访问' },
  logs: { en: 'logs and exec', zh: '日志和 exec' },
  'extension-api': { en: 'an extension API', zh: '扩展 API' },
  controller: { en: 'one of the controllers', zh: '某个控制器' },
  tokens: { en: 'valid ServiceAccount tokens', zh: '有效的 ServiceAccount 令牌' },
  'etcd-member': { en: 'the etcd member', zh: 'etcd 成员' },
  'dns-replica': { en: 'a CoreDNS replica', zh: '一个 CoreDNS 副本' },
  'stable-endpoint': { en: 'a single holder of the VIP', zh: '唯一的虚拟 IP 持有者' },
  registry: { en: 'the registry', zh: '镜像仓库' },
  certificates: { en: 'a valid CA', zh: '有效的 CA' },
  disk: { en: 'a usable disk', zh: '可用的磁盘' },
  clock: { en: 'the right time', zh: '正确的时间' },
};

const maxNamed = { hosts: 4, capabilities: 4 };

/** What a cluster is without, such as `without m1; logs and exec on w2`. Empty if nothing is lacking. */
export function formatLacking({ without }: Availability, language: Language): string {
  const isEnglish = language === 'en';
  const shorten = (items: readonly string[], limit: number): string[] =>
    items.length > limit ? [...items.slice(0, limit), `… (${items.length})`] : [...items];
  const items = without.map(({ what, hosts }) => {
    const [label, names] = [capabilityLabels[what][language], shorten(hosts, maxNamed.hosts).join(isEnglish ? ', ' : '、')];
    if (hosts.length === 0) return label;
    if (what === 'node') return names;
    return isEnglish ? `${label} on ${names}` : `${label}（${names}）`;
  });
  if (items.length === 0) return '';
  const shown = shorten(items, maxNamed.capabilities);
  return isEnglish ? `without ${shown.join('; ')}` : `缺少：${shown.join('；')}`;
}

/** The answer to "Is the cluster working?", such as `yes, but degraded (without m1)`. */
export function formatAvailability(availability: Availability, language: Language): string {
  const [answer, lacking] = [healthLabels[language].states[availability.state], formatLacking(availability, language)];
  if (lacking === '') return answer;
  return language === 'en' ? `${answer} (${lacking})` : `${answer}，${lacking}`;
}

/** The verdict in a word. A cluster that serves in spite of a fault is degraded, not unhealthy. */
export const formatVerdict = (
  { verdict, availability }: { readonly verdict: keyof typeof healthLabels.en.verdicts; readonly availability: Availability },
  language: Language,
): string => (availability.state === 'degraded' ? healthLabels[language].degraded : healthLabels[language].verdicts[verdict]);

/** A health finding as plain text, for JSON output and documents. `cure` is the released name of its remedies. */
export function findingText(problem: Problem, language: Language): { cause: string; consequence: string; cure: string[] } {
  const { what, found, expected, remedies } = explain(problem, language);
  const [knownCause] = findProblemCauses(problem);
  const causes = [what, found, ...(knownCause ? [knownCause.cause.messages[language](...knownCause.captures).what] : [])];
  // etcd's problems state their consequence in `found`
  const consequence = problem.code.startsWith('etcd.') ? found : expected;
  return {
    cause: causes.map((one) => one.replace(/[.。]$/, '')).join(language === 'zh' ? '；' : '; '),
    consequence,
    cure: [...remedies],
  };
}
