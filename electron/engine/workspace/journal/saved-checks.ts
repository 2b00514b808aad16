import { join } from 'node:path';
import { z } from 'zod';
import { checks } from '../../../../shared/preflight/all.ts';
import type { Finding } from '../../../../shared/preflight/check.ts';
import { finding } from '../../../../shared/contract/plans.ts';
import { hostFacts } from '../../../../shared/model/facts.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { writeDurably } from '../../util/durable-file.ts';
import { readOwnedJson } from '../../util/owned-file.ts';
import type { Workspace } from '../workspace.ts';
import { type Mask, maskProblem } from './mask.ts';

const { os, cpus, memoryBytes } = hostFacts.shape;
/** Only the facts that the report shows are parsed; the others are stored for troubleshooting. */
const checksFile = z.object({
  schema: z.literal('barque-checks/v1'),
  checks: z.array(z.string()),
  findings: z.array(finding),
  hosts: z.array(z.object({ name: z.string(), facts: z.object({ os, cpus, memoryBytes }) })),
});
export type SavedChecks = z.infer<typeof checksFile>;

export const checksFileOf = ({ dir }: Workspace, run: string): string => join(dir, 'runs', run, 'checks.json');

/** Stores beside a run's journal which preflight checks ran, on which facts, and what they found. */
export function saveChecks(
  { workspace, site, warnings }: { readonly workspace: Workspace; readonly site: Site; readonly warnings: readonly Finding[] },
  run: string,
  mask: Mask,
): Promise<void> {
  const maskStrings = (_: string, value: unknown) => (typeof value === 'string' ? mask(value) : value);
  const maskFacts = (facts: object): unknown => JSON.parse(JSON.stringify(facts, maskStrings));
  const content = {
    schema: 'barque-checks/v1',
    checks: checks.filter(({ appliesTo }) => appliesTo?.(site) ?? true).map(({ id }) => id),
    findings: warnings.map((one) => ({ ...one, problem: maskProblem(one.problem, mask) })),
    hosts: site.nodes.map(({ name, facts }) => ({ name, facts: maskFacts(facts) })),
  };
  return writeDurably(checksFileOf(workspace, run), `${JSON.stringify(content)}\n`, 0o600);
}

/** The checks of a run; undefined if it ran none, or if the file is damaged, which must not prevent a handover. */
export const readChecks = (workspace: Workspace, run: string): Promise<SavedChecks | undefined> =>
  readOwnedJson(checksFileOf(workspace, run), checksFile).catch((error: unknown) => {
    if (error instanceof ProblemError) return undefined;
    throw error;
  });
