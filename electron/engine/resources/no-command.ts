import type { NoCommandResource } from '../../../shared/plan/resources/no-command.ts';
import { stopCommand } from '../node/command-verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';

/** Ensures that a supervised command (one that Barque started in its own unit on the host) is not running. */
export const noCommand: BatchedHandler<NoCommandResource> = {
  probes: ({ unit }) => ({ commands: [unit] }),
  differences: ({ unit }, { observed }) =>
    observed.commands.get(unit)?.state === 'running' ? differs('state', 'running', 'inactive') : [],
  changes: ({ unit }) => [stopCommand(unit)],
};
