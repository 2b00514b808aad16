// npm run additions: extends shared/catalog/additions.json to the catalogue's newest release, with the flags, feature gates and
// admission plugins that each release's sources define and those of the release before do not.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { type Addition, addition, additions } from '../shared/catalog/additions.ts';
import { releases } from '../shared/catalog/releases.ts';
import { byProgram, type Names, type ReleaseNames, scanRelease } from './kubernetes-sources.ts';

const path = join(import.meta.dirname, '../shared/catalog/additions.json');

function compare(before: ReleaseNames, after: ReleaseNames): Addition {
  const findAdded = (select: (known: ReleaseNames) => Names): string[] =>
    [...select(after).defined].filter((name) => !select(before).defined.has(name)).sort();
  return addition.parse({
    minor: after.minor,
    gates: findAdded(({ gates }) => gates),
    admissionPlugins: findAdded(({ admissionPlugins }) => admissionPlugins),
    flags: byProgram((program) => findAdded(({ flags }) => flags[program])),
  });
}

const lastListed = Math.max(...additions.map(({ minor }) => minor));
const known = releases
  .filter(({ minor }) => minor >= lastListed)
  .sort((a, b) => a.minor - b.minor)
  .map(scanRelease);
const compared = known.flatMap((after) => {
  const before = known.find(({ minor }) => minor === after.minor - 1);
  return before ? [compare(before, after)] : [];
});
const all = [...additions, ...compared];
writeFileSync(path, await format(JSON.stringify(all), { ...(await resolveConfig(path)), filepath: path }));
