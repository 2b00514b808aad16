import { isScheduled } from '../cluster/backups/backup.ts';
import type { Language } from '../model/language.ts';
import { operationOf, runOperation, runTitles } from './requests.ts';

const messages = {
  en: { scheduled: 'scheduled', manual: 'manual', unknown: 'not recorded', automatic: (run: string) => `automatic: ${run}` },
  zh: { scheduled: '定时备份', manual: '手动备份', unknown: '未记录', automatic: (run: string) => `自动备份：${run}` },
};

/** Why a backup was taken: by the timer, on request, or as a part of another operation. */
export function describeBackupReason(
  { name, operation }: { readonly name: string; readonly operation?: string | undefined },
  language: Language,
): string {
  const msg = messages[language];
  if (isScheduled(name)) return msg.scheduled;
  const known = runOperation.safeParse(operation).data;
  if (known === undefined) return msg.unknown;
  return operationOf({ operation: known }).backupName
    ? msg.manual
    : msg.automatic(runTitles({ operation: known }, language).name);
}
