import type { ModuleResource } from '../../../shared/plan/resources/module.ts';
import { modprobe } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';

/** Loads a kernel module. `probes` names the host state to read. A `BatchedHandler` shares a round trip with other resources. */
export const module: BatchedHandler<ModuleResource> = {
  probes: ({ name }) => ({ modules: [name] }),
  differences: ({ name }, { observed }) =>
    observed.modules.get(name) === 'missing' ? differs('state', 'missing', 'loaded') : [],
  changes: ({ name }) => [modprobe(name)],
};
