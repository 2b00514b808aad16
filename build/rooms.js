// The folders, lowest first: each may import only from those before it (docs/architecture.md). A new folder is a line here.
export const rooms = [
  'shared/model',
  'shared/catalog',
  'shared/plan',
  'shared/causes',
  'shared/problems',
  'shared/bundle',
  'shared/components',
  'shared/spec',
  'shared/needs',
  'shared/cluster',
  'shared/templates',
  'shared/preflight',
  'shared/health',
  'shared/adopt',
  'shared/operations',
  'shared/contract',
  'shared/reports',
  'electron/runtime',
  'electron/engine/util',
  'electron/engine/ssh',
  'electron/engine/secrets',
  'electron/engine/node',
  'electron/engine/resources',
  'electron/engine/bundle',
  'electron/engine/workspace',
  'electron/engine/hosts',
  'electron/engine/cluster',
  'electron/engine/reports',
  'electron/engine/simulator',
  'electron/engine/operations',
  'electron/engine/adopt',
  'electron/engine/use-cases',
  'electron/engine/api',
  'electron/web',
  'electron/cli',
  'electron/desktop',
  'electron/preload',
  'renderer/theme',
  'renderer/router',
  'renderer/api',
  'renderer/locales',
  'renderer/store',
  'renderer/components',
  'renderer/features',
  'renderer/shell',
  'renderer/app',
];

/** What a feature declares for a lower layer stays in the feature's folder, and may import only what that layer may. */
const declarations = [
  { path: /^shared\/.*\/problems(\/|(\.test)?\.ts$)/, room: 'shared/problems' },
  { path: /^electron\/engine\/operations\/[^/]+\/simulated\.ts$/, room: 'electron/engine/simulator' },
  { path: /^renderer\/features\/[^/]+\/page\.ts$/, room: 'renderer/router' },
];

/** The room that a file (a path from the top of the repository) is in. @param {string} file */
export const roomOf = (file) =>
  declarations.find(({ path }) => path.test(file))?.room ?? rooms.find((room) => file.startsWith(`${room}/`));

/** What is wrong with an import of one file by another; undefined where nothing is. @param {string} file @param {string} imported */
export function misplaced(file, imported) {
  const [from, to] = [roomOf(file), roomOf(imported)];
  if (from === undefined) return `${file} is in no room: give it a folder that is one, or name its folder in build/rooms.js.`;
  if (to === undefined || rooms.indexOf(to) <= rooms.indexOf(from)) return undefined;
  return `${from} lies below ${to} and must not import from it (build/rooms.js).`;
}
