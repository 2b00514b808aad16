import { useAction } from '../api/use-action.ts';
import { useClusterStore } from '../store/use-cluster.tsx';
import { saveBytes } from './save-file.ts';
import type { Engine } from '../api/engine.tsx';

/** Saves a file from the workspace's `exports` through the browser, which may run on another computer than the workspace. */
async function saveExport(engine: Engine, dir: string, file: string, signal: AbortSignal): Promise<void> {
  const chunks: string[] = [];
  for await (const { content } of engine['handOver.read']({ dir, file }, signal)) chunks.push(content);
  saveBytes(file.split('/').at(-1) ?? file, chunks);
}

/** Like `saveExport`, for a file given by its full path. */
export const saveExportByPath = (engine: Engine, dir: string, path: string, signal: AbortSignal): Promise<void> =>
  saveExport(engine, dir, path.split(/[/\\]/).at(-1) ?? '', signal);

export function useSaveExport() {
  const store = useClusterStore();
  return useAction((engine, signal, file: string) => saveExport(engine, store.getState().summary.dir, file, signal));
}
