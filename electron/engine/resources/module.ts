import type { ModuleResource } from '../../../shared/plan/resources/module.ts';
import { modprobe } from '../node/verbs.ts';
import { differs, type QuickKind } from './kind.ts';

export const module: QuickKind<ModuleResource> = {
  probes: ({ name }) => ({ modules: [name] }),
  differences: ({ name }, { observed }) =>
    observed.modules.get(name) === 'missing' ? differs('state', 'missing', 'loaded') : [],
  changes: ({ name }) => [modprobe(name)],
};
