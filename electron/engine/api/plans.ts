import { resolve } from 'node:path';
import type { EngineApi, Input } from '../../../shared/contract/engine-api.ts';
import type { plans, Preview } from '../../../shared/contract/plans.ts';
import { runbookMarkdown } from '../../../shared/runbook/markdown.ts';
import { runbookShell } from '../../../shared/runbook/shell.ts';
import { openBundle } from '../bundle/bundle.ts';
import { prepareDeployment } from '../operations/deployment.ts';
import { withFleet } from '../hosts/fleet.ts';
import { plannedSteps } from '../operations/planned-steps.ts';
import { admitSpec, specIn } from '../workspace/spec-text.ts';
import { takeLease } from '../workspace/lease.ts';
import { bundleOf } from './bundle-of.ts';
import type { EngineState } from './engine-state.ts';
import { telling } from './feed.ts';
import { reachBy } from './operator.ts';

/** How much of a plan is sent in one message. */
const piece = { steps: 20, characters: 200_000 };

function* piecesOf(text: string): Generator<string> {
  for (let at = 0; at < text.length; at += piece.characters) yield text.slice(at, at + piece.characters);
}

export const planCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof plans> => {
  const preview = async (input: Input<'plans.preview'>, put: (item: Preview) => void, signal: AbortSignal): Promise<void> => {
    const { accepted } = input;
    const workspace = await engine.clusters.of(input.dir);
    const spec = await admitSpec(specIn(input.spec), workspace);
    const doing = (what: Extract<Preview, { type: 'doing' }>['what']) => put({ type: 'doing', what });
    const bundle = await openBundle(await bundleOf(workspace), signal);
    try {
      // creates missing certificates, as a run does
      const lease = await takeLease(workspace.dir, 'preview');
      try {
        doing('reach');
        const { reach, conceal } = await reachBy(engine, workspace, put, signal);
        await withFleet(spec, reach, signal, async (fleet) => {
          const deployment = await prepareDeployment(
            {
              workspace,
              spec,
              bundle,
              fleet,
              accepted,
              secrets: reach.secrets,
              conceal,
              blocked: (all) => put({ type: 'blocked', blockers: [...all] }),
            },
            signal,
            doing,
          );
          const steps = await plannedSteps(deployment, signal);
          const { plan, warnings } = deployment;
          const { language = 'en' } = input;
          const practice = workspace.cluster.practice === true;
          const markdown = runbookMarkdown({ name: plan.cluster, practice }, steps, language);
          const shell = runbookShell(plan, language, steps, practice);
          for (let at = 0; at < steps.length; at += piece.steps) put({ type: 'steps', steps: steps.slice(at, at + piece.steps) });
          for (const text of piecesOf(markdown)) put({ type: 'runbook', format: 'markdown', text });
          for (const text of piecesOf(shell)) put({ type: 'runbook', format: 'shell', text });
          const whole = input.piecesOnly ? { steps: [], markdown: '', shell: '' } : { steps, markdown, shell };
          put({ type: 'plan', warnings: [...warnings], ...whole });
        });
      } finally {
        await lease.release();
      }
    } finally {
      await bundle.close();
    }
  };

  return {
    'plans.preview': (input, signal) =>
      telling<Preview>((put, abort) => {
        const dir = resolve(input.dir);
        const before = engine.previews.get(dir) ?? Promise.resolve();
        const mine = before.then(() => {
          abort.throwIfAborted();
          return preview(input, put, abort);
        });
        engine.previews.set(
          dir,
          mine.catch(() => undefined),
        );
        return mine;
      }, signal),
  };
};
