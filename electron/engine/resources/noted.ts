import type { NotedResource } from '../../../shared/plan/resources/noted.ts';
import { savedSysctlsPath } from '../../../shared/plan/resources/noted.ts';
import { saveOriginalSysctls, sysctlPath } from '../node/verbs.ts';
import { differs, type QuickKind } from './kind.ts';

/** The resource kind `noted` (a stored name): saves a host's original sysctl values, so that they can be restored. */
export const noted: QuickKind<NotedResource> = {
  probes: () => ({ files: [savedSysctlsPath] }),
  differences: ({ settings }, { observed }) => {
    const lines = (observed.files.get(savedSysctlsPath)?.toString('latin1') ?? '').split('\n');
    const savedKeys = new Set(lines.map((line) => line.replace(/ .*/, '')));
    return settings.every((key) => savedKeys.has(sysctlPath(key))) ? [] : differs('noted', 'no', 'yes');
  },
  changes: ({ settings }) => [saveOriginalSysctls(settings)],
};
