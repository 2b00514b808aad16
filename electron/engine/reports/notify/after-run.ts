import { webhookSecret } from '../../../../shared/spec/draft/secret-names.ts';
import type { Language } from '../../../../shared/model/language.ts';
import { type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { readJournalEnds } from '../../workspace/journal/journal-ends.ts';
import { readRunRequest } from '../../workspace/journal/run-request.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { sendNotification } from './send.ts';
import { variantOf } from '../../../../shared/operations/requests.ts';

/**
 * Reports the result of a run to the cluster's webhook, if it has one. Never throws and takes only seconds, so that nothing
 * depends on it. Must be called before the vault may lock itself again.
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
    const ends = await readJournalEnds(workspace.journalOf(run));
    if (ends?.end === undefined) return [];
    const { at, outcome, problems } = ends.end;
    const request = await readRunRequest(workspace, run);
    const [operation, variant] = [request?.operation ?? 'deploy', request && variantOf(request)];
    const { name: cluster } = workspace.cluster;
    const notification = { cluster, operation, variant, outcome, startedAt: ends.startedAt, finishedAt: at, problems };
    await sendNotification(webhook, notification, language, new AbortController().signal);
    return [];
  } catch (error) {
    return error instanceof ProblemError ? error.problems : [];
  }
}
