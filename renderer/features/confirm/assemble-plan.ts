import type { Finding } from '../../../shared/preflight/check.ts';
import type { PlannedStep, Preview } from '../../../shared/contract/plans.ts';
import type { Impact } from '../../../shared/operations/impact.ts';
import type { LocalizedText } from '../../../shared/model/language.ts';

/** A plan: its steps, and its runbook as Markdown and as a shell script. */
export interface Plan {
  readonly type: 'plan';
  readonly steps: readonly PlannedStep[];
  /** Warnings, and blockers that were accepted. */
  readonly warnings: readonly Finding[];
  readonly impact?: Impact | undefined;
  readonly notes?: readonly LocalizedText[] | undefined;
  readonly markdown: string;
  readonly shell: string;
}

/** Reassembles the plan that a preview streams in chunks. An incomplete plan is never yielded. */
export async function* assemblePlan(
  preview: AsyncIterable<Preview>,
): AsyncGenerator<Plan | Extract<Preview, { type: 'doing' | 'question' | 'blocked' }>> {
  // progress ('doing'), prompts and blockers are passed through
  const steps: PlannedStep[] = [];
  const runbook = { markdown: '', shell: '' };
  for await (const item of preview) {
    if (item.type === 'steps') steps.push(...item.steps);
    else if (item.type === 'runbook') runbook[item.format] += item.text;
    else yield item.type === 'plan' ? { ...item, steps, ...runbook } : item;
  }
}
