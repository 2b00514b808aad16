import { setTimeout as sleep } from 'node:timers/promises';
import type { ResumeCommand, CommandResource } from '../../../shared/plan/resources/command.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { look, start, stop, wait, type CommandState } from '../node/command-verbs.ts';
import { Deadline } from '../node/deadline.ts';
import { put, remove, run } from '../node/verbs.ts';
import type { Difference, ResourceContext } from './context.ts';
import { ownershipOf, render } from './documents.ts';
import type { DiffInput, ReconcileState, SlowKind } from './kind.ts';
import { look as observe } from './observe-batch.ts';
import { OutputLines } from './output-lines.ts';
import { queryKey, type ResourceQuery } from './seen.ts';

/** How long one request waits for the command's end, in seconds. Its output is shown with this delay. */
const LOOK_SECONDS = 2;
/** The time limit for the commands that explain a failure, in seconds. */
const TELL_SECONDS = 15;
/** How long it may take until the cluster shows the result of a command, in seconds. */
const SHOWN_WITHIN = 60;

const question = ({ done }: CommandResource): ResourceQuery => ({ seconds: 15, argv: done });

function showsDone({ done, donePrints }: CommandResource, { seen }: DiffInput): boolean {
  const ran = seen.runs.get(queryKey(done));
  return ran?.status === 0 && (donePrints === undefined || ran.output.split('\n').some((line) => line.trim() === donePrints));
}

export const command: SlowKind<CommandResource> = {
  wants: (resource) => ({
    commands: [resource.unit],
    runs: [question(resource)],
    paths: (resource.inputs ?? []).map((input) => input.path),
  }),
  differences: (resource, known): Difference[] => {
    const { seen } = known;
    if (!showsDone(resource, known)) {
      const state = seen.commands.get(resource.unit)?.state;
      return [{ aspect: 'done', found: state === 'running' ? 'running' : 'no', wanted: 'yes' }];
    }
    const left = (resource.inputs ?? []).filter((input) => (seen.paths.get(input.path)?.type ?? 'missing') !== 'missing');
    return left.map((input) => ({ aspect: input.path, found: 'left over', wanted: 'missing' }));
  },
  watches: ({ watch = [] }) => watch,
  reconcile: reconcileCommand,
};

/**
 * Runs a command to its end, or waits for it if it is running already. Its inputs are on the host only during that time.
 * Without `now`, it is observed first.
 * @throws {ProblemError} `command.guarded`, `command.not-shown` if it was not started; `command.failed`, `command.timeout`,
 * `command.lost` with the end of its output and of the commands that explain a failure
 */
export async function reconcileCommand(
  resource: CommandResource,
  context: ResourceContext,
  now?: ReconcileState,
): Promise<DiffInput> {
  const known = now?.known ?? (await observe([command.wants(resource, context.node.layout)], new Map(), context));
  const before = known.seen.commands.get(resource.unit);
  if (before === undefined) throw new Error(`the command ${resource.unit} was not observed`);
  if (before.state === 'running' || !(showsDone(resource, known) || (await isDoneSoon(resource, before, context)))) {
    let again: ResumeCommand | undefined;
    if (before.state !== 'running') {
      if (hasSucceeded(before, context) && resource.undo === 'irreversible') throw notShown(resource, context);
      again = await startCommand(resource, before, context);
    }
    await untilItsSuccess(resource, again, context);
  }
  await context.node.ask(
    (resource.inputs ?? []).map((input) => remove(input.path, 'own')),
    context.signal,
  );
  return untilShown(resource, context);
}

/**
 * The command has succeeded before, but its result does not show. The cluster may just not answer, and a second run would do
 * harm.
 */
const isDoneSoon = async (resource: CommandResource, before: CommandState, context: ResourceContext): Promise<boolean> =>
  resource.undo === 'irreversible' && hasSucceeded(before, context) && showsDone(resource, await untilShown(resource, context));

const hasSucceeded = (before: CommandState, { cluster }: ResourceContext): boolean =>
  before.state === 'finished' && before.status === 0 && before.cluster === cluster;

/** Its first words, up to the first option: `kubeadm join`. */
const nameOf = ({ argv }: CommandResource): string => argv.slice(0, 3).join(' ').replace(/ -.*/s, '');

/** If the cluster does not answer for a while, the command must not run again. */
const notShown = (resource: CommandResource, { node }: ResourceContext): ProblemError =>
  new ProblemError(
    problem('command.not-shown', { command: nameOf(resource), seconds: SHOWN_WITHIN * node.pace.factor }, { host: node.host }),
  );

/** Starts the command. Returns the entry of `again` that was used, if any. */
async function startCommand(
  resource: CommandResource,
  before: CommandState,
  context: ResourceContext,
): Promise<ResumeCommand | undefined> {
  const { node, cluster, signal } = context;
  const leftTraces = before.state !== 'none' && before.cluster === cluster;
  const again = leftTraces ? await fitting(resource, context) : undefined;
  const { argv } = again ?? resource;
  const inputs = await Promise.all(
    (resource.inputs ?? []).map(async (input) =>
      put(input.path, input.mode, await render(input.content, context), ownershipOf(input.path)),
    ),
  );
  // two round trips, because the command must not start without its inputs
  await node.ask(inputs, signal);
  const { guard } = resource;
  const asked = guard && leftTraces ? { absent: guard.absent } : guard;
  const [started] = await node.ask([start(resource.unit, cluster, argv, asked)], signal);
  if (typeof started === 'string') return again;
  await node.ask(
    (resource.inputs ?? []).map((input) => remove(input.path, 'own')),
    signal,
  );
  const found = { command: nameOf(resource), found: started.guarded };
  throw new ProblemError(problem('command.guarded', found, { host: node.host }));
}

/** The first entry of `again` whose condition is true after an interrupted attempt. */
async function fitting({ again = [] }: CommandResource, { node, signal }: ResourceContext): Promise<ResumeCommand | undefined> {
  const answers = await node.ask(
    again.flatMap(({ when }) => (when ? [run(15, when)] : [])),
    signal,
  );
  const holds = answers.values();
  return again.find(({ when }) => when === undefined || holds.next().value?.status === 0);
}

/** Waits for the command's end, and runs it again after a failure that passes by itself, or once with arguments that fit better. */
async function untilItsSuccess(
  resource: CommandResource,
  first: ResumeCommand | undefined,
  context: ResourceContext,
): Promise<void> {
  const { passing, unit } = resource;
  let left = passing?.times ?? 0;
  let corrected = false;
  for (let again = first; ;) {
    try {
      await untilItsEnd(resource, context);
      return;
    } catch (error) {
      if (passing !== undefined && left > 0 && hasSaid(error, passing.text)) {
        left--;
        await sleep(passing.pauseSeconds * 1000, undefined, { signal: context.signal });
      } else if (!corrected && hasFailed(error) && (await fitsNoLonger(again, resource, context))) corrected = true;
      else throw error;
      const [before] = await context.node.ask([look(unit)], context.signal);
      again = await startCommand(resource, before, context);
    }
  }
}

/**
 * Whether a condition of `again` has become true since the entry without one was chosen. The kubelet of a failed join goes on by itself,
 * so its node may become Ready between our question and kubeadm's.
 */
const fitsNoLonger = async (
  again: ResumeCommand | undefined,
  resource: CommandResource,
  context: ResourceContext,
): Promise<boolean> => again !== undefined && again.when === undefined && (await fitting(resource, context)) !== again;

const hasFailed = (error: unknown): boolean => error instanceof ProblemError && error.problems[0].code === 'command.failed';

/** Whether the command itself has said it, and not one of those that explain its failure. */
const hasSaid = (error: unknown, text: string): boolean =>
  error instanceof ProblemError &&
  error.problems.some(({ code, evidence = [] }) => {
    const diagnosticsOf = evidence.findIndex((line) => line.startsWith('$ '));
    return (
      code === 'command.failed' &&
      evidence.slice(0, diagnosticsOf < 0 ? undefined : diagnosticsOf).some((line) => line.includes(text))
    );
  });

async function untilItsEnd(resource: CommandResource, context: ResourceContext): Promise<void> {
  const { unit, tells, timeoutSeconds } = resource;
  const { node, signal, emit } = context;
  const lines = new OutputLines((line) => emit({ type: 'step-output', line }));
  const deadline = new Deadline(timeoutSeconds, node);
  const command = nameOf(resource);
  const failure = async (of: Problem) =>
    new ProblemError({ ...of, host: node.host, evidence: [...lines.evidence, ...(await diagnosticsOf(tells ?? [], context))] });
  for (let offset = 0; ;) {
    const [now] = await node.ask([wait(unit, offset, LOOK_SECONDS * node.pace.factor)], signal);
    if (now.state === 'none') throw await failure(problem('command.lost', { command }));
    offset += now.output.length;
    lines.push(now.output);
    deadline.reached(String(offset));
    const late = deadline.passed;
    if (now.state !== 'running') {
      if (now.output.length > 0 && !late) continue; // there may be more of it
      lines.end();
      if (now.state === 'lost') throw await failure(problem('command.lost', { command }));
      if (now.status !== 0) throw await failure(problem('command.failed', { command, status: now.status }));
      return;
    }
    if (late) {
      await node.ask([stop(unit)], signal);
      throw await failure(problem('command.timeout', { command, seconds: deadline.seconds }));
    }
  }
}

/** Runs the commands that explain a failure. The output of each follows its command line, also in the step's log. */
async function diagnosticsOf(
  diagnostics: readonly (readonly string[])[],
  { node, signal, emit }: ResourceContext,
): Promise<string[]> {
  const answers = await node.ask(
    diagnostics.map((argv) => run(TELL_SECONDS, argv)),
    signal,
  );
  return diagnostics.flatMap((argv, i) => {
    const answer = answers[i];
    if (answer?.status !== 0 || answer.output.trim() === '') return [];
    const asked = `$ ${argv.join(' ')}`;
    emit({ type: 'step-output', line: asked });
    const lines = new OutputLines((line) => emit({ type: 'step-output', line }));
    lines.push(Buffer.from(answer.output));
    lines.end();
    return [asked, ...lines.evidence];
  });
}

/** Observes the command until its result shows, or the time is up. */
async function untilShown(resource: CommandResource, context: ResourceContext): Promise<DiffInput> {
  const deadline = new Deadline(SHOWN_WITHIN, context.node);
  for (;;) {
    const known = await observe([command.wants(resource, context.node.layout)], new Map(), context);
    if (showsDone(resource, known) || deadline.passed) return known;
    await sleep(context.node.pace.pauseMs(1000), undefined, { signal: context.signal });
  }
}
