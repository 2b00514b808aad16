import type { NoCommandResource } from '../../../shared/plan/resources/no-command.ts';
import { stop } from '../node/command-verbs.ts';
import { differs, type QuickKind } from './kind.ts';

export const noCommand: QuickKind<NoCommandResource> = {
  wants: ({ unit }) => ({ commands: [unit] }),
  differences: ({ unit }, { seen: observed }) =>
    observed.commands.get(unit)?.state === 'running' ? differs('state', 'running', 'inactive') : [],
  changes: ({ unit }) => [stop(unit)],
};
