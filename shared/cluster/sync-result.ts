import { z } from 'zod';
import type { Language } from '../model/language.ts';

/** The result of syncing a workspace from its cluster. */
export const syncResult = z.strictObject({
  changed: z.boolean(),
  /** The cluster record's current generation; 0 for a cluster that only earlier Barque releases have changed. */
  generation: z.int(),
  added: z.array(z.string()),
  removed: z.array(z.string()),
  /** The paths of the settings that have changed. */
  settings: z.array(z.string()),
  /** Whether another copy of the workspace has an unfinished change. */
  unfinished: z.boolean(),
});
export type SyncResult = z.infer<typeof syncResult>;

const messages = {
  en: {
    current: 'The workspace is up to date.',
    done: (generation: number) => `The workspace is now up to date, at generation ${generation}. No host was changed.`,
    added: (names: readonly string[]) => `Nodes added: ${names.join(', ')}`,
    removed: (names: readonly string[]) => `Nodes removed: ${names.join(', ')}`,
    settings: (paths: readonly string[]) => `Settings changed: ${paths.join(', ')}`,
    unfinished: 'An operation is unfinished. The status says which one, and how to continue it from this workspace.',
  },
  zh: {
    current: '工作区已是最新。',
    done: (generation: number) => `工作区已同步到第 ${generation} 代。没有更改任何主机。`,
    added: (names: readonly string[]) => `新增的节点：${names.join('、')}`,
    removed: (names: readonly string[]) => `已移除的节点：${names.join('、')}`,
    settings: (paths: readonly string[]) => `已更改的设置：${paths.join('、')}`,
    unfinished: '有操作尚未完成。集群状态会说明是哪个操作，以及如何在此工作区继续。',
  },
};

/** Formats the result of a sync for the operator, as lines. */
export function formatSyncResult(result: SyncResult, language: Language): string[] {
  const text = messages[language];
  if (!result.changed) return [text.current];
  const lists = (['added', 'removed', 'settings'] as const)
    .filter((key) => result[key].length > 0)
    .map((key) => text[key](result[key]));
  return [text.done(result.generation), ...lists, ...(result.unfinished ? [text.unfinished] : [])];
}
