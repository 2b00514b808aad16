import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';

const using = (from: string) => `import * as it from '${from}'; export const used = it;`;
const value = (expression: string) => `export const it = ${expression};`;

const faults: readonly (readonly [file: string, text: string, partOfMessage: string])[] = [
  ['shared/model/x.ts', using('node:fs'), 'pure'],
  ['shared/model/x.ts', using('fs'), 'pure'],
  ['shared/operations/planner/x.ts', using('../../../electron/engine/hosts/fleet.ts'), 'one way'],
  ['shared/operations/planner/x.ts', using('../../../renderer/app/shell.ts'), 'one way'],
  ['shared/operations/run/x.ts', using('electron'), 'electron'],
  ['shared/preflight/x.ts', using('../../test/fixtures/site.ts'), 'tests'],
  ['electron/engine/api/x.ts', using('../../cli/main.ts'), 'hosts'],
  ['electron/engine/node/x.ts', using('../../desktop/window.ts'), 'hosts'],
  ['electron/engine/node/x.ts', using('../../web/server.ts'), 'hosts'],
  ['electron/engine/api/x.ts', using('electron'), 'electron'],
  ['electron/engine/api/x.ts', using('../../../renderer/app/shell.ts'), 'face'],
  ['electron/engine/api/x.ts', using('../../../test/lab/lab.ts'), 'tests'],
  ['electron/cli/x.ts', using('../engine/hosts/fleet.ts'), 'use-cases'],
  ['electron/cli/commands/x.ts', using('../../engine/api/engine.ts'), 'use-cases'],
  ['electron/cli/x.ts', using('../engine/use-cases/../hosts/fleet.ts'), 'use-cases'],
  ['electron/cli/x.ts', "import type { Fleet } from '../engine/hosts/fleet.ts'; export type Used = Fleet;", 'use-cases'],
  ['electron/cli/x.ts', value("import('../engine/hosts/fleet.ts')"), 'use-cases'],
  ['electron/cli/x.ts', using('electron'), 'electron'],
  ['electron/cli/x.ts', using('../../renderer/app/shell.ts'), 'face'],
  ['renderer/app/x.ts', using('electron'), 'electron'],
  ['renderer/app/x.tsx', using('electron/renderer'), 'electron'],
  ['renderer/app/x.tsx', using('../../electron/engine/hosts/fleet.ts'), 'EngineApi'],
  ['renderer/app/x.ts', using('node:path'), 'EngineApi'],
  ['shared/cluster/x.ts', using('../operations/planner/plan.ts'), 'shared/cluster lies below shared/operations'],
  ['electron/engine/resources/x.ts', using('../hosts/distribution/supply.ts'), 'lies below'],
  ['renderer/components/x.tsx', using('../features/nodes/nodes.tsx'), 'lies below'],
  ['shared/x.ts', using('./plan/plan.ts'), 'is in no room'],
  ['electron/engine/x.ts', using('./hosts/fleet.ts'), 'is in no room'],
  ['shared/model/x.ts', using('node:fs/promises'), 'pure'],
  ['shared/model/x.ts', using('fs/promises'), 'pure'],
  ['renderer/app/x.ts', using('node:fs/promises'), 'EngineApi'],
  ['renderer/app/x.ts', using('../../test/fixtures/site.ts'), 'tests'],
  ['electron/engine/node/x.ts', using('../../preload/preload.ts'), 'hosts'],
  ['electron/web/x.ts', using('../../test/lab/lab.ts'), 'tests'],
  ['shared/cluster/x.ts', "import type { Plan } from '../operations/planner/plan.ts'; export type Used = Plan;", 'lies below'],
  ['shared/cluster/x.ts', value("import('../operations/planner/plan.ts')"), 'lies below'],
  ['shared/cluster/x.ts', "export * from '../operations/planner/plan.ts';", 'lies below'],
  ['shared/cluster/x.ts', "export { plan } from '../operations/planner/plan.ts';", 'lies below'],
  ['shared/model/x.ts', "export * from 'node:fs';", 'pure'],
  ['shared/model/x.ts', "export { readFile } from 'node:fs';", 'pure'],
  ['shared/operations/run/x.ts', value('Date.now()'), 'no clock'],
  ['shared/operations/run/x.ts', value('new Date()'), 'no clock'],
  ['shared/operations/run/x.ts', value('Math.random()'), 'no randomness'],
  ['renderer/app/x.ts', value("fetch('/')"), 'EngineApi'],
  ['renderer/app/x.ts', "export { explain } from '../../shared/problems/problem.ts';", 'explainInWindow'],
  ['electron/cli/x.test.ts', "vi.mock('node:fs');", 'isolated'],
  ['test/e2e/x.test.ts', 'expect(await rows.count()).toBe(1);', 'does not wait'],
  ['test/e2e/x.ts', 'expect(await row.isVisible()).toBe(true);', 'does not wait'],
  ['test/e2e/x.ts', "expect(await row.innerText()).toBe('');", 'does not wait'],
  ['electron/engine/operations/x.ts', using('./drill/drill.ts'), 'no single operation'],
  ['shared/operations/planner/x.ts', using('../renew/resources.ts'), 'no single operation'],
  ['renderer/shell/x.ts', value("request.operation === 'upgrade'"), 'no single operation'],
  ['renderer/shell/x.ts', value("['reset', 'leave'].includes(operation)"), 'no single operation'],
  ['electron/cli/x.ts', "switch (run.operation) { case 'drill': }", 'no single operation'],
  ['shared/cluster/x.ts', using('../components/endpoint/lvs/definition.ts'), 'no single endpoint'],
  ['shared/operations/drill/x.ts', value("spec.endpoint.kind !== 'external'"), 'no single endpoint'],
  ['shared/operations/backup/x.ts', "import { layout } from '../../model/layout.ts'; export const it = layout;", "node's layout"],
  ['test/lab/x.ts', 'export const it: any = 1;', 'any'],
];

const allowed: readonly (readonly [file: string, text: string])[] = [
  ['shared/operations/planner/x.ts', using('../../plan/plan.ts')],
  ['shared/operations/planner/x.ts', using('zod')],
  ['shared/operations/planner/x.test.ts', using('../../../test/fixtures/site.ts')],
  ['shared/operations/repair/x.ts', using('../renew/resources.ts')],
  ['renderer/features/upgrade/x.ts', value("request.operation === 'upgrade'")],
  ['shared/cluster/x.ts', value("spec.etcd.topology === 'external'")],
  ['electron/engine/api/x.ts', using('node:fs')],
  ['electron/engine/api/x.ts', using('../../../shared/plan/plan.ts')],
  ['electron/cli/x.ts', using('../engine/use-cases/status.ts')],
  ['electron/cli/x.test.ts', using('../engine/hosts/fleet.ts')],
  ['electron/cli/x.fixture.ts', using('../engine/hosts/fleet.ts')],
  ['electron/desktop/x.ts', using('electron')],
  ['electron/preload/x.ts', using('electron')],
  ['renderer/app/x.tsx', using('../../shared/operations/run/reduce.ts')],
  ['renderer/app/x.tsx', using('react')],
  ['shared/operations/run/x.ts', value('(ms: number) => new Date(ms)')],
  ['electron/engine/api/x.ts', value('[Date.now(), new Date()]')],
  ['renderer/api/web-port.ts', value("fetch('/')")],
  ['renderer/app/x.ts', "export { problem } from '../../shared/problems/problem.ts';"],
  ['electron/cli/x.isolated.test.ts', "vi.mock('node:fs');"],
  ['test/e2e/x.test.ts', 'await expect.poll(() => rows.count()).toBe(1);'],
];

const top = fileURLToPath(new URL('../../../', import.meta.url));
const cases = [...faults, ...allowed];
/** Numbers the files named `x`, so that each case has its own. */
const pathOf = (file: string, text: string) =>
  file.replace('/x.', `/x${cases.findIndex((other) => other[0] === file && other[1] === text)}.`);
const report = z.object({
  number_of_files: z.number(),
  diagnostics: z.array(z.object({ filename: z.string(), message: z.string(), help: z.string().default('') })),
});

let project: string;
let linted: z.infer<typeof report>;

// one run of the linter, in a project that has our configuration and a file for each case
beforeAll(() => {
  project = realpathSync(mkdtempSync(join(tmpdir(), 'barque-lint-')));
  for (const file of ['package.json', '.oxlintrc.json', 'build/lint-rules.js', 'build/rooms.js', 'build/features.js'])
    cpSync(join(top, file), join(project, file));
  for (const [file, text] of cases) {
    const path = join(project, pathOf(file, text));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  const oxlint = [join(top, 'node_modules/oxlint/bin/oxlint'), '--format=json', '--threads=1', '--ignore-pattern=build'];
  linted = report.parse(JSON.parse(spawnSync(process.execPath, oxlint, { cwd: project, encoding: 'utf8' }).stdout));
  expect(linted.number_of_files).toBe(cases.length);
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

const errorsOf = (file: string, text: string): string[] =>
  linted.diagnostics
    .filter(({ filename }) => filename.replaceAll('\\', '/') === pathOf(file, text))
    .map(({ message, help }) => `${message} ${help}`);

test.each(faults)('the linter refuses in %s: %s', (file, text, message) => {
  expect(errorsOf(file, text)).toEqual(expect.arrayContaining([expect.stringContaining(message)]));
});

test.each(allowed)('the linter allows in %s: %s', (file, text) => {
  expect(errorsOf(file, text)).toEqual([]);
});
