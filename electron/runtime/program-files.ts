import { readdirSync, readFileSync } from 'node:fs';

/** Reads the files shipped with the program. A path is relative to the calling module (`import.meta.url`). */
interface ProgramFiles {
  readonly file: (path: string, module: string) => Buffer;
  /** The files directly in a folder, by name. */
  readonly folder: (path: string, module: string) => ReadonlyMap<string, Buffer>;
}

/** The default: the files are next to the modules, and `npm run build` copies them next to the bundled program. */
const filesOnDisk: ProgramFiles = {
  file: (path, module) => readFileSync(new URL(path, module)),
  folder: (path, module) => {
    const folder = new URL(`${path}/`, module);
    const entries = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isFile());
    return new Map(entries.map(({ name }) => [name, readFileSync(new URL(encodeURIComponent(name), folder))]));
  },
};

let files = filesOnDisk;
export const programFile: ProgramFiles['file'] = (path, module) => files.file(path, module);
export const programFolder: ProgramFiles['folder'] = (path, module) => files.folder(path, module);

/** Switches to the files embedded in the single executable. Their names are paths relative to the bundled program. */
export function useEmbeddedFiles(names: readonly string[], read: (name: string) => Buffer): void {
  files = {
    file: read,
    folder: (path) => {
      const folderNames = names.filter((name) => name.startsWith(`${path}/`));
      return new Map(folderNames.map((name) => [name.slice(path.length + 1), read(name)]));
    },
  };
}
