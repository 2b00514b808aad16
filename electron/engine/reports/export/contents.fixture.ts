import { buffer } from 'node:stream/consumers';
import type { Workspace } from '../../workspace/workspace.ts';
import { type ExportInputs, streamExportFiles } from './contents.ts';
import type { ArchiveFile } from './zip.ts';

/** The files of an export, in memory. */
export const collectExportFiles = (workspace: Workspace, inputs: ExportInputs): Promise<ArchiveFile[]> =>
  Array.fromAsync(streamExportFiles(workspace, inputs), async ({ path, content }) => ({
    path,
    content: content instanceof Uint8Array ? content : await buffer(content),
  }));
