import { type ChatRobot, robotMessage } from '../../../../shared/model/chat-robots.ts';
import type { Language } from '../../../../shared/model/language.ts';
import { explain, type Problem } from '../../../../shared/problems/problem.ts';
import type { RunOutcome } from '../../../../shared/operations/run/event.ts';
import { titlesOf, type RunOperation } from '../../../../shared/operations/requests.ts';

/** The result of a run. Contains no secrets: problems are masked in the journal. */
export interface RunNotification {
  readonly cluster: string;
  readonly operation: RunOperation;
  readonly variant?: string | undefined;
  readonly outcome: RunOutcome;
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly problems: readonly Problem[];
}

/** Certificates that expire soon or have expired, earliest first. */
export interface ExpiryNotification {
  readonly cluster: string;
  readonly withinDays: number;
  readonly expiring: readonly { readonly host?: string | undefined; readonly path: string; readonly notAfter: string }[];
}

export type Notification = RunNotification | ExpiryNotification;

const expiryTitle = {
  en: (count: number, days: number) => `certificates that have expired or expire within ${days} days: ${count}`,
  zh: (count: number, days: number) => `${count} 个证书已过期或将在 ${days} 天内到期`,
};

const messages = {
  en: { cancelled: 'cancelled', minutes: (n: number) => `took ${n} min`, more: (n: number) => `and ${n} more` },
  zh: { cancelled: '已取消', minutes: (n: number) => `用时 ${n} 分钟`, more: (n: number) => `另有 ${n} 个问题` },
};

/** The maximum number of problems or certificates in a message. */
const maxListed = 3;

/** Formats a notification in a few lines. It begins with "Barque", which DingTalk can require as a keyword. */
export const notificationText = (notification: Notification, language: Language): string =>
  'expiring' in notification ? expiryText(notification, language) : runText(notification, language);

const expiryText = ({ cluster, withinDays, expiring }: ExpiryNotification, language: Language): string =>
  [
    `Barque · ${cluster}: ${expiryTitle[language](expiring.length, withinDays)}`,
    ...expiring
      .slice(0, maxListed)
      .map(({ host, path, notAfter }) => ['-', notAfter.slice(0, 10), host ?? [], path].flat().join(' ')),
  ].join('\n');

function runText(
  { cluster, operation, variant, outcome, startedAt, finishedAt, problems }: RunNotification,
  language: Language,
): string {
  const labels = messages[language];
  const titles = titlesOf(operation, language, variant);
  const title = outcome === 'cancelled' ? `${titles.name}: ${labels.cancelled}` : titles[outcome];
  const problemLines = problems.slice(0, maxListed).map((problem) => {
    const { what } = explain(problem, language);
    return problem.host === undefined ? `- ${what}` : `- ${problem.host}: ${what}`;
  });
  return [
    `Barque · ${cluster}: ${title} (${labels.minutes(Math.max(1, Math.round((finishedAt - startedAt) / 60_000)))})`,
    ...problemLines,
    ...(problems.length > maxListed ? [`- ${labels.more(problems.length - maxListed)}`] : []),
  ].join('\n');
}

type Service = ChatRobot | 'json';

/** The service that a webhook belongs to, by its host; any other gets plain JSON. */
export function detectService({ hostname }: URL): Service {
  const isInDomain = (domain: string) => hostname === domain || hostname.endsWith(`.${domain}`);
  if (isInDomain('qyapi.weixin.qq.com')) return 'wecom';
  if (isInDomain('oapi.dingtalk.com') || isInDomain('api.dingtalk.com')) return 'dingtalk';
  return isInDomain('open.feishu.cn') || isInDomain('open.larksuite.com') ? 'feishu' : 'json';
}

/** Builds the request body in the service's format. */
export function buildWebhookBody(service: Service, text: string, notification: Notification): object {
  if (service !== 'json') return robotMessage(service, text);
  if ('expiring' in notification) return { ...notification, text };
  const { problems, ...rest } = notification;
  return { ...rest, text, problems: problems.map(({ code, host }) => ({ code, ...(host !== undefined && { host }) })) };
}
