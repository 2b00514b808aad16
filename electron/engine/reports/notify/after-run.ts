import { webhookSecret } from '../../../../shared/spec/draft/secret-names.ts';
import type { Language } from '../../../../shared/model/language.ts';
import { type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { readJournalEnds } from '../../workspace/journal/journal-ends.ts';
import { readRunRequest } from '../../workspace/journal/run-request.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { sendNotification } from './send.ts';
import { variantOf } from '../../../../shared/operations/requests.ts';

/**
 * Reports the result of a run to the cluster's webhook, if it has one. Never throws and takes only seconds, so that it cannot
 * affect the run. The webhook's URL is in the vault, so this must be called before the vault locks itself.
 * @returns the problems that prevented sending
 */
export async function notifyRunResult(
  workspace: Workspace,
  run: string,
  language: Language | undefined,
): Promise<readonly Problem[]> {
  const release = workspace.vault.hold();
  const webhook = await workspace.vault
    .get(webhookSecret)
    .catch(() => undefined)
    .finally(release);
  if (webhook === undefined) return [];
  try {
    const journalSummary = await readJournalEnds(workspace.journalOf(run));
    if (journalSummary?.end === undefined) return [];
    const { at, outcome, problems } = journalSummary.end;
    const request = await readRunRequest(workspace, run);
    const [operation, variant] = [request?.operation ?? 'deploy', request && variantOf(request)];
    const { name: cluster } = workspace.cluster;
    const notification = { cluster, operation, variant, outcome, startedAt: journalSummary.startedAt, finishedAt: at, problems };
    await sendNotification(webhook, notification, language, new AbortController().signal);
    return [];
  } catch (error) {
    return error instanceof ProblemError ? error.problems : [];
  }
}
