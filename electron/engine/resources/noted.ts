import type { NotedResource } from '../../../shared/plan/resources/noted.ts';
import { notedSettings } from '../../../shared/plan/resources/noted.ts';
import { note, sysctlPath } from '../node/verbs.ts';
import { differs, type QuickKind } from './kind.ts';

export const noted: QuickKind<NotedResource> = {
  wants: () => ({ files: [notedSettings] }),
  differences: ({ settings }, { seen }) => {
    const lines = (seen.files.get(notedSettings)?.toString('latin1') ?? '').split('\n');
    const known = new Set(lines.map((line) => line.replace(/ .*/, '')));
    return settings.every((key) => known.has(sysctlPath(key))) ? [] : differs('noted', 'no', 'yes');
  },
  changes: ({ settings }) => [note(settings)],
};
