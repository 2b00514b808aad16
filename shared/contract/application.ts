import { z } from 'zod';
import { call } from './define.ts';
import { nothing, path } from './scalars.ts';

export const settings = z.strictObject({
  /** Defaults to the operating system's setting. */
  language: z.enum(['en', 'zh']).optional(),
  theme: z.enum(['light', 'dark']).optional(),
});
export type Settings = z.infer<typeof settings>;

export const folderEntry = z.strictObject({
  name: z.string(),
  /** A bundle is a directory or a file. */
  kind: z.enum(['folder', 'file', 'bundle', 'workspace']),
  /** In bytes; 0 for a directory. */
  size: z.number(),
  modified: z.number(),
});

export type FolderEntry = z.infer<typeof folderEntry>;

/** Calls about the application: its version, its settings, and browsing directories. */
export const application = {
  'application.info': call(
    nothing,
    z.strictObject({
      version: z.string(),
      host: z.enum(['desktop', 'web']),
      /** Where workspaces of new clusters are created. */
      home: path,
      settings,
    }),
  ),
  'application.saveSettings': call(settings, nothing),
  /**
   * The content of a directory, for choosing a bundle, a workspace or an export path. It works the same on the desktop and in a
   * browser.
   */
  'application.folder': call(
    z.strictObject({ path: path.optional() }),
    z.strictObject({ path, parent: path.optional(), entries: z.array(folderEntry) }),
  ),
};
