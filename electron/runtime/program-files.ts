import { readdirSync, readFileSync } from 'node:fs';

/** Reads the files that a program is delivered with. A path starts at the module that asks (`import.meta.url`). */
interface ProgramFiles {
  readonly file: (path: string, module: string) => Buffer;
  /** The files directly in a folder, by name. */
  readonly folder: (path: string, module: string) => ReadonlyMap<string, Buffer>;
}

/** They are beside the modules, and `npm run build` copies them beside the bundled program. */
const beside: ProgramFiles = {
  file: (path, module) => readFileSync(new URL(path, module)),
  folder: (path, module) => {
    const folder = new URL(`${path}/`, module);
    const entries = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isFile());
    return new Map(entries.map(({ name }) => [name, readFileSync(new URL(encodeURIComponent(name), folder))]));
  },
};

let files = beside;
export const programFile: ProgramFiles['file'] = (path, module) => files.file(path, module);
export const programFolder: ProgramFiles['folder'] = (path, module) => files.folder(path, module);

/** For a program that is a single file and has these files within. They are named by their paths beside the bundled program. */
export function useFilesWithin(names: readonly string[], read: (name: string) => Buffer): void {
  files = {
    file: read,
    folder: (path) => {
      const within = names.filter((name) => name.startsWith(`${path}/`));
      return new Map(within.map((name) => [name.slice(path.length + 1), read(name)]));
    },
  };
}
