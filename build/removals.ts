// npm run removals: writes shared/catalog/removals.json by comparing the sources of each release with those of the release before.
// A false entry blocks an upgrade, so a name counts as removed only if nothing that could define it is left. The others are printed.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { releases } from '../shared/catalog/releases.ts';
import { type Removal, removal } from '../shared/catalog/removals.ts';
import { byProgram, type Names, type ReleaseNames, scanRelease } from './kubernetes-sources.ts';

const path = join(import.meta.dirname, '../shared/catalog/removals.json');

/** Flags that the release notes name as removed and the comparison misses, by minor version and program. */
const announced: Readonly<Record<string, readonly string[]>> = {
  '37 kubelet': ['event-storage-age-limit', 'event-storage-event-limit'],
};

function compare(before: ReleaseNames, after: ReleaseNames): Removal {
  const findRemoved = (what: string, select: (known: ReleaseNames) => Names): string[] => {
    const { defined, mentioned } = select(after);
    const missing = [...select(before).defined].filter((name) => !defined.has(name)).sort();
    const stillMentioned = missing.filter((name) => mentioned.has(name));
    if (stillMentioned.length > 0)
      process.stdout.write(`1.${after.minor} ${what}: still mentioned, left out: ${stillMentioned.join(' ')}\n`);
    return missing.filter((name) => !mentioned.has(name));
  };
  const lockedTo = (value: boolean): string[] =>
    [...before.gates.defined]
      .filter((name) => after.gates.locked.get(name) === value && before.gates.locked.get(name) !== value)
      .sort();
  return removal.parse({
    minor: after.minor,
    gates: findRemoved('feature gates', ({ gates }) => gates),
    lockedGates: { true: lockedTo(true), false: lockedTo(false) },
    kubeadmGates: findRemoved('kubeadm', ({ kubeadmGates }) => kubeadmGates),
    admissionPlugins: findRemoved('admission plugins', ({ admissionPlugins }) => admissionPlugins),
    flags: byProgram((program) =>
      [
        ...new Set([...findRemoved(program, ({ flags }) => flags[program]), ...(announced[`${after.minor} ${program}`] ?? [])]),
      ].sort(),
    ),
  });
}

const known = releases.toSorted((a, b) => a.minor - b.minor).map(scanRelease);
const compared = known.flatMap((after) => {
  const before = known.find(({ minor }) => minor === after.minor - 1);
  return before ? [compare(before, after)] : [];
});
writeFileSync(path, await format(JSON.stringify(compared), { ...(await resolveConfig(path)), filepath: path }));
