// npm run additions -- FOLDER…: adds to shared/catalog/additions.json the flags, feature gates and admission plugins that Kubernetes' binaries
// list in their help. Each folder has the kube-apiserver, kube-controller-manager, kube-scheduler and kubelet of one version, oldest first.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { type Addition, addition, additions } from '../shared/catalog/additions.ts';
import { earlyRemovals, type KubernetesBinary } from '../shared/catalog/removals.ts';

const path = join(import.meta.dirname, '../shared/catalog/additions.json');
const binaries = addition.shape.flags.keyof().options;

const captured = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, group = '']) => group);

function withVersion(all: readonly Addition[], folder: string): Addition[] {
  const runBinary = (program: KubernetesBinary, flag: string): string =>
    execFileSync(join(folder, program), [flag], { encoding: 'utf8' });
  // older versions list names that later ones still accept but hide
  const minor = Math.max(Number(/v1\.(\d+)/.exec(runBinary('kubelet', '--version'))?.[1]), earlyRemovals.minor);
  const help = new Map(binaries.map((program) => [program, runBinary(program, '--help')]));
  const allHelp = [...help.values()].join('\n');
  const existing = all.find((one) => one.minor === minor);
  const added = (found: readonly string[], select: (one: Addition) => readonly string[]): string[] => {
    const known = new Set([earlyRemovals, ...all].flatMap(select));
    return [...new Set([...(existing ? select(existing) : []), ...found.filter((name) => !known.has(name))])].sort();
  };
  const parseFlags = (program: KubernetesBinary): string[] =>
    captured(help.get(program) ?? '', /^ {2,6}(?:-\w, )?--([a-z][\w-]*)/gm).map((name) => name.replaceAll('_', '-'));
  const plugins = captured(allHelp, /list of admission plugins: ([^.]*)\./g).flatMap((names) => names.split(', '));
  const entry = addition.parse({
    minor,
    gates: added(captured(allHelp, /\b([A-Z]\w*)=true\|false/g), ({ gates }) => gates),
    admissionPlugins: added(plugins, ({ admissionPlugins }) => admissionPlugins),
    flags: Object.fromEntries(binaries.map((program) => [program, added(parseFlags(program), ({ flags }) => flags[program])])),
  });
  return [...all.filter((one) => one !== existing), entry].sort((a, b) => a.minor - b.minor);
}

const all = process.argv.slice(2).reduce(withVersion, [...additions]);
writeFileSync(path, await format(JSON.stringify(all), { ...(await resolveConfig(path)), filepath: path }));
