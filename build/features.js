// Generic code names no single operation or endpoint (docs/adding.md). It reaches them through the registries.

/** For each kind of feature: the names of its folders, where they are, and the expressions that hold a feature's name. */
const kinds = [
  {
    kind: 'operation',
    folders:
      'app apply backup ca-change defrag drill move move-etcd node-maintenance patch reboot remove-node renew repair reset restore shutdown start upgrade verify',
    parents: /^(shared\/(operations|reports)|electron\/engine\/operations|renderer\/features)$/,
    holdsName: /operation$/i,
    // a workspace is defined by its latest apply, and a stored request without a name is one
    generic: ['deploy'],
  },
  {
    kind: 'endpoint',
    folders: 'external haproxy keepalived lvs node-local',
    parents: /^(shared\/(components\/endpoint|preflight|operations\/planner)|electron\/engine\/cluster)$/,
    holdsName: /endpoint(\??\.kind)?$/i,
    generic: [''],
  },
];

/** The files that list features. */
const registries = [
  'shared/operations/operations.ts',
  'shared/problems/catalog.ts',
  'shared/reports/run-reports.ts',
  'electron/engine/operations/preparers.ts',
  'electron/engine/adopt/prepare.ts',
  'electron/engine/simulator/programs.ts',
  'electron/cli/command-line/operation-definitions.ts',
  'renderer/features/operations/registry.ts',
  'renderer/router/console-pages.ts',
  // it has a call for each sequence of runs
  'shared/contract/operations.ts',
  'shared/components/endpoints.ts',
  'shared/preflight/all.ts',
  'shared/operations/planner/endpoint-hosts.ts',
  'electron/engine/cluster/health/health-check.ts',
];

/** Files that are about Keepalived itself: its image, the fault that freezes it, and the procedure of 2018. */
const aboutKeepalived =
  /^(electron\/engine\/(bundle\/build\/keepalived-image|operations\/drill\/(victim|vip-rotation))|shared\/reports\/classic\/site)\.ts$/;

/** The kinds of feature to which a file is generic: no folder in its path, and not the file itself, is named after one. @param {string} file */
function genericTo(file) {
  const names = file.replace(/\.tsx?$/, '').split('/');
  return registries.includes(file) || aboutKeepalived.test(file)
    ? []
    : kinds.filter(({ folders }) => !folders.split(' ').some((folder) => names.includes(folder)));
}

const advice = (kind) => `Generic code names no single ${kind}: let its definition declare what is needed (build/features.js).`;

/** What is wrong with an import; undefined if nothing is. @param {string} file @param {string} imported */
export function importsFeature(file, imported) {
  const names = imported.replace(/\.tsx?$/, '').split('/');
  const found = genericTo(file).find(({ folders, parents }) =>
    names.some((name, at) => folders.split(' ').includes(name) && parents.test(names.slice(0, at).join('/'))),
  );
  return found && advice(found.kind);
}

/** What is wrong with comparing an expression with a string; undefined if nothing is. @param {string} file @param {string} expression @param {string} name */
export function namesFeature(file, expression, name) {
  const found = genericTo(file).find(({ holdsName, generic }) => holdsName.test(expression) && !generic.includes(name));
  return found && advice(found.kind);
}
