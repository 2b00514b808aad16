import { runbookMarkdown } from '../../../shared/runbook/markdown.ts';
import { runbookShell } from '../../../shared/runbook/shell.ts';
import { openBundle } from '../../engine/bundle/bundle.ts';
import { unsignedAllowed } from '../../engine/bundle/signature/trust.ts';
import { type Deployment, prepareDeployment } from '../../engine/operations/deployment.ts';
import { openFleet } from '../../engine/hosts/fleet.ts';
import { plannedSteps } from '../../engine/operations/planned-steps.ts';
import { missing } from '../arguments.ts';
import { warnOfEndOfLife } from '../end-of-life.ts';
import { exit } from '../exit.ts';
import { planText } from '../plan-text.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';
import { type JsonLine, jsonLine } from '../json-lines.ts';

/**
 * `barque plan`: prints every phase and step with the content or diff of each file and the arguments of each command, or a
 * runbook of them. Changes nothing on any host.
 */
export const plan: Command = async ({ arguments: given, console, signal }) => {
  const dir = given.bundle;
  if (dir === undefined) throw missing('-b BUNDLE', '-b 离线包');
  const { workspace, spec, reach, conceal, who, deployed } = await openSession(given, console, true, signal);
  const bundle = await openBundle(dir, signal);
  const fleet = await openFleet(spec, reach, signal, 'whoever-answers');
  try {
    const accepted = [...(deployed?.accepted ?? []), ...(given['allow-unsigned'] ? unsignedAllowed(who, bundle.digest) : [])];
    const undertaking = { workspace, spec, bundle, fleet, accepted, secrets: reach.secrets, conceal };
    const deployment = await prepareDeployment(undertaking, signal);
    console.warnings(deployment.warnings);
    const practice = workspace.cluster.practice === true;
    if (!practice) warnOfEndOfLife(console, spec.kubernetes.version);
    if (given.json) {
      console.print(jsonLine(await planLine(deployment, signal)));
    } else if (given.shell) {
      console.print(runbookShell(deployment.plan, console.language, await plannedSteps(deployment, signal), practice));
    } else if (given.markdown) {
      const cluster = { name: deployment.plan.cluster, practice };
      console.print(runbookMarkdown(cluster, await plannedSteps(deployment, signal), console.language));
    } else console.print(await planText(deployment, console.language, signal));
    return exit.success;
  } finally {
    await fleet.close();
    await bundle.close();
  }
};

async function planLine(deployment: Deployment, signal: AbortSignal): Promise<JsonLine> {
  const { cluster, kubernetes, steps } = deployment.plan;
  const planned = new Map((await plannedSteps(deployment, signal)).map((step) => [step.id, step]));
  const whole = steps.flatMap(({ id, needs, skippable, priority, resources }) => {
    const step = planned.get(id);
    const judgements = deployment.judgements.get(id)?.map(({ state, detail }) => ({ state, detail }));
    return step ? [{ ...step, needs, skippable, priority, resources, judgements }] : [];
  });
  return { type: 'plan', cluster, kubernetes, steps: whole };
}
