import { daysLeft, type InventoryEntry } from '../../../shared/cluster/certificates/inventory.ts';
import { webhookSecret } from '../../../shared/spec/draft/secret-names.ts';
import type { Language } from '../../../shared/model/language.ts';
import { sendNotification } from '../reports/notify/send.ts';
import type { ClusterAccess } from './session.ts';
import type { Workspace } from './workspaces.ts';

/** Tells the webhook of certificates that expire soon, if there are any. @throws {ProblemError} `secrets.missing`, `notify.*` */
export async function notifyOfExpiry(
  { spec, reach }: ClusterAccess,
  certificates: readonly InventoryEntry[],
  { withinDays, language }: { readonly withinDays: number; readonly language: Language },
  signal: AbortSignal,
): Promise<void> {
  // a missing address is noticed today, and not on the day of the first message
  const webhook = await reach.secrets(webhookSecret);
  const now = Date.now();
  const expiring = certificates.flatMap(({ host, path, certificate }) =>
    certificate !== undefined && daysLeft(certificate, now) < withinDays ? [{ host, path, notAfter: certificate.notAfter }] : [],
  );
  if (expiring.length > 0) await sendNotification(webhook, { cluster: spec.name, withinDays, expiring }, language, signal);
}

/** Sends the webhook the message of a successful deployment. @throws {ProblemError} `notify.*` */
export async function testWebhook(
  { vault, cluster }: Workspace,
  language: Language | undefined,
  signal: AbortSignal,
): Promise<void> {
  const at = Date.now();
  const news = { cluster: cluster.name, startedAt: at, finishedAt: at, problems: [] };
  await sendNotification(
    (await vault.get(webhookSecret)) ?? '',
    { ...news, operation: 'deploy', outcome: 'success' },
    language,
    signal,
  );
}
