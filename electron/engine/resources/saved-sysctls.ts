import type { SavedSysctlsResource } from '../../../shared/plan/resources/saved-sysctls.ts';
import { savedSysctlsPath } from '../../../shared/plan/resources/saved-sysctls.ts';
import { saveOriginalSysctls, sysctlPath } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';

/** Saves a host's original sysctl values, so that they can be restored. Plans show this resource as `noted`. */
export const savedSysctls: BatchedHandler<SavedSysctlsResource> = {
  probes: () => ({ files: [savedSysctlsPath] }),
  differences: ({ settings }, { observed }) => {
    const lines = (observed.files.get(savedSysctlsPath)?.toString('latin1') ?? '').split('\n');
    const savedKeys = new Set(lines.map((line) => line.replace(/ .*/, '')));
    return settings.every((key) => savedKeys.has(sysctlPath(key))) ? [] : differs('noted', 'no', 'yes');
  },
  changes: ({ settings }) => [saveOriginalSysctls(settings)],
};
