import type { Language } from '../../../../shared/model/language.ts';
import { explain, type Problem } from '../../../../shared/problems/problem.ts';
import type { RunOutcome } from '../../../../shared/operations/run/event.ts';
import { titlesOf, type RunOperation } from '../../../../shared/operations/requests.ts';

/** The end of a run, as far as somebody elsewhere has to know it. Contains no secrets: problems are masked in the journal. */
export interface RunNotification {
  readonly cluster: string;
  readonly operation: RunOperation;
  readonly variant?: string | undefined;
  readonly outcome: RunOutcome;
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly problems: readonly Problem[];
}

/** Certificates that expire soon or have expired, the first one first. */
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

const words = {
  en: { cancelled: 'cancelled', minutes: (n: number) => `took ${n} min`, more: (n: number) => `and ${n} more` },
  zh: { cancelled: '已取消', minutes: (n: number) => `用时 ${n} 分钟`, more: (n: number) => `另有 ${n} 个问题` },
};

/** The most problems that a message names. */
const most = 3;

/** The news in a few lines. Each begins with the program's name, which DingTalk can require of a message. */
export const notificationText = (news: Notification, language: Language): string =>
  'expiring' in news ? expiryText(news, language) : runText(news, language);

const expiryText = ({ cluster, withinDays, expiring }: ExpiryNotification, language: Language): string =>
  [
    `Barque · ${cluster}: ${expiryTitle[language](expiring.length, withinDays)}`,
    ...expiring.slice(0, most).map(({ host, path, notAfter }) => ['-', notAfter.slice(0, 10), host ?? [], path].flat().join(' ')),
  ].join('\n');

function runText(
  { cluster, operation, variant, outcome, startedAt, finishedAt, problems }: RunNotification,
  language: Language,
): string {
  const w = words[language];
  const titles = titlesOf(operation, language, variant);
  const title = outcome === 'cancelled' ? `${titles.name}: ${w.cancelled}` : titles[outcome];
  const named = problems.slice(0, most).map((one) => {
    const { what } = explain(one, language);
    return one.host === undefined ? `- ${what}` : `- ${one.host}: ${what}`;
  });
  return [
    `Barque · ${cluster}: ${title} (${w.minutes(Math.max(1, Math.round((finishedAt - startedAt) / 60_000)))})`,
    ...named,
    ...(problems.length > most ? [`- ${w.more(problems.length - most)}`] : []),
  ].join('\n');
}

type Service = 'wecom' | 'dingtalk' | 'feishu' | 'json';

/** The service that a webhook belongs to, by its host; any other gets plain JSON. */
export function serviceAt({ hostname }: URL): Service {
  const isOf = (domain: string) => hostname === domain || hostname.endsWith(`.${domain}`);
  if (isOf('qyapi.weixin.qq.com')) return 'wecom';
  if (isOf('oapi.dingtalk.com') || isOf('api.dingtalk.com')) return 'dingtalk';
  return isOf('open.feishu.cn') || isOf('open.larksuite.com') ? 'feishu' : 'json';
}

/** The message as each service takes it. */
export function bodyFor(service: Service, text: string, news: Notification): object {
  switch (service) {
    case 'wecom':
    case 'dingtalk':
      return { msgtype: 'text', text: { content: text } };
    case 'feishu':
      return { msg_type: 'text', content: { text } };
    case 'json': {
      if ('expiring' in news) return { ...news, text };
      const { problems, ...rest } = news;
      return { ...rest, text, problems: problems.map(({ code, host }) => ({ code, ...(host !== undefined && { host }) })) };
    }
  }
}
