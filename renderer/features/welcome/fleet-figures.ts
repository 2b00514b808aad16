import type { ClusterSummary } from '../../../shared/contract/clusters.ts';
import type { Language } from '../../../shared/model/language.ts';
import { daysUntil, formatDay, formatTimeAgo } from '../../locales/format.ts';
import { welcomeMessages } from '../../locales/welcome.ts';

/** A value in the list of clusters. Good values have no tone. */
export interface Figure {
  readonly text: string;
  readonly tone?: 'quiet' | 'warn' | 'bad';
  readonly note?: string;
}

const dayMs = 86_400_000;
/** As `adviceThresholdDays`, whose module is too large for the first load. */
export const thresholdDays = { renew: 30, backUp: 7 } as const;

/** The version, the Ready nodes, the backup's age and the certificates' days of a cluster, as far as its last check found them. */
export function fleetFigures(
  { stands: isDeployed, health }: Pick<ClusterSummary, 'stands' | 'health'>,
  now: number,
  language: Language,
): readonly [version: Figure, nodes: Figure, backup: Figure, certificates: Figure] {
  const messages = welcomeMessages[language];
  const unknown: Figure = { text: isDeployed ? messages.verdicts.unknown : '–', tone: 'quiet' };
  if (health === undefined) return [unknown, unknown, unknown, unknown];
  const { version, supportEnds, nodes, backedUp, expires } = health;
  // a day without a zone would be read as UTC, and shown as the day before in America
  const lastDay = supportEnds === undefined ? undefined : `${supportEnds}T23:59:59`;
  const hasEnded = lastDay !== undefined && Date.parse(lastDay) < now;
  const support = lastDay !== undefined && {
    note: (hasEnded ? messages.supportEnded : messages.supportEnds)(formatDay(lastDay, language)),
  };
  const days = expires === undefined ? undefined : daysUntil(expires, now);
  const warnIf = (isDue: boolean) => isDue && { tone: 'warn' as const };
  return [
    version === undefined ? unknown : { text: version, ...warnIf(hasEnded), ...support },
    nodes ? { text: `${nodes.ready} / ${nodes.all}`, ...warnIf(nodes.ready < nodes.all) } : unknown,
    backedUp === undefined
      ? { text: messages.noBackup, tone: 'warn' }
      : { text: formatTimeAgo(now - backedUp, language), ...warnIf(now - backedUp > thresholdDays.backUp * dayMs) },
    days === undefined
      ? unknown
      : { text: messages.daysLeft(days), ...(days < 0 ? { tone: 'bad' as const } : warnIf(days < thresholdDays.renew)) },
  ];
}
