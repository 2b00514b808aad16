// Finds the flags, feature gates and admission plugins of a Kubernetes release in the sources of its newest patch version.
// It needs `go`, only to download modules: the sources are read as text.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import type { Release } from '../shared/catalog/releases.ts';
import type { KubernetesBinary } from '../shared/catalog/removals.ts';

/** The modules beside k8s.io/kubernetes that define flags, feature gates or admission plugins. */
const staging = [
  'apiextensions-apiserver',
  'apiserver',
  'client-go',
  'cloud-provider',
  'component-base',
  'controller-manager',
  'kube-aggregator',
];

/** The Go files of a package, by its import path; none for a package of another module. */
type Sources = (importPath: string) => readonly string[];

function download(module: string): string {
  const output = execFileSync('go', ['mod', 'download', '-json', module], { cwd: tmpdir(), encoding: 'utf8' });
  return z.object({ Dir: z.string() }).parse(JSON.parse(output)).Dir;
}

function loadSources({ minor, newest }: Release): Sources {
  const folders = new Map(staging.map((name) => [name, download(`k8s.io/${name}@v0.${minor}.${newest}`)]));
  folders.set('kubernetes', download(`k8s.io/kubernetes@v1.${minor}.${newest}`));
  const cache = new Map<string, readonly string[]>();
  return (importPath) => {
    const [, module = '', ...below] = importPath.split('/');
    const root = folders.get(module);
    if (root === undefined) return [];
    const files = cache.get(importPath) ?? goFiles(join(root, ...below));
    cache.set(importPath, files);
    return files;
  };
}

/** Without tests, code for Windows, flags for insecure serving that no binary registers, and lines of comments. */
const goFiles = (folder: string): string[] =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith('.go') && !/(_test|_windows|\.pb|_insecure_serving)\.go$/.test(name))
    .map((name) => readFileSync(join(folder, name), 'utf8').replaceAll(/^\s*\/\/.*$/gm, ''));

/** The first group of every match. */
const captured = (files: readonly string[], pattern: RegExp): string[] =>
  files.flatMap((file) => [...file.matchAll(pattern)].map(([, group = '']) => group));

/** Whether a package's names are not this binary's flags: importing a package for a type does not register its flags. */
function isForeign(importPath: string, program: KubernetesBinary): boolean {
  if (importPath === 'k8s.io/cloud-provider/options') return program !== 'kube-controller-manager';
  if (importPath === 'k8s.io/kubernetes/pkg/kubelet/config') return program !== 'kubelet';
  // no flags, but a role that is called like --cloud-provider
  if (importPath.endsWith('/rbac/bootstrappolicy')) return true;
  return importPath.startsWith('k8s.io/kubernetes/cmd/') && importPath.split('/')[3] !== program;
}

/** The source files of a binary and its transitive imports. */
function collectFiles(program: KubernetesBinary, sources: Sources): string[] {
  const packages = new Set([`k8s.io/kubernetes/cmd/${program}`]);
  for (const one of packages)
    for (const imported of captured(sources(one), /^(?:import |\t)(?:[\w.]+ )?"(k8s\.io\/[^"]+)"/gm))
      if (!isForeign(imported, program)) packages.add(imported);
  return [...packages].flatMap(sources);
}

/** The names that a version defines, and the wider set that its sources mention. */
export interface Names {
  readonly defined: ReadonlySet<string>;
  readonly mentioned: ReadonlySet<string>;
}

/** @param sample a name that every version has: without it the sources have changed their form, and all would seem removed */
function namesWith(sample: string, defined: readonly string[], mentioned: readonly string[]): Names {
  if (!defined.includes(sample)) throw new Error(`${sample} was not found: the patterns no longer fit the sources`);
  return { defined: new Set(defined), mentioned: new Set([...defined, ...mentioned]) };
}

/** `fs.IntVar(&o.Port, "port", …)`, `fs.String("name", …)`, and the kubelet's flags that come from cAdvisor. */
const flagDefinition =
  /(?:\.\w*VarP?F?\([^"\n]*,\s*|\b(?:fs|flags)\.(?:Bool|String|Int|Duration)\w*\(|\bregister\w*\(global, local, )"([a-z][a-z0-9_-]*)",?/g;

function parseFlags(files: readonly string[]): Names {
  const dashed = (names: readonly string[]): string[] => names.map((name) => name.replaceAll('_', '-'));
  // the name of a flag may move into a constant, or be passed to a function that defines the flag
  const mentioned = captured(files, /"([a-z][a-z0-9_-]*)"/g);
  return namesWith('vmodule', dashed(captured(files, flagDefinition)), dashed(mentioned));
}

const gateConstant = /^\s*(?:const )?(\w+)(?:\s+(?:featuregate\.)?Feature)?\s*=\s*(?:featuregate\.Feature\()?"([A-Z]\w*)"/gm;
/** An entry of a map of feature gates: one specification, or a list of them by version. */
const gateEntry = /^\t+(?:\w+\.)?(\w+):\s*(\{Default:.*|\{(?:\s*\{Version:.*)+)/gm;

/** The value that a gate is locked to in this minor version, if any. A list may already name later versions. */
function lockedValue(entry: string, minor: number): boolean | undefined {
  const current = [...entry.matchAll(/\{[^{}]*\}/g)]
    .map(([specification]) => specification)
    .findLast((specification) => Number(/"1\.(\d+)/.exec(specification)?.[1] ?? 0) <= minor);
  return current !== undefined && /LockToDefault:\s*true/.test(current) ? /\bDefault:\s*true/.test(current) : undefined;
}

interface Gates extends Names {
  readonly locked: ReadonlyMap<string, boolean>;
}

function parseGates(all: readonly string[], minor: number): Gates {
  const files = [...new Set(all)].filter((file) => /map\[(?:featuregate\.)?Feature\]|\sfeaturegate\.Feature = "/.test(file));
  // a gate need not be called like its constant
  const constants = new Map(
    files.flatMap((file) => [...file.matchAll(gateConstant)].map(([, id = '', name = '']) => [id, name])),
  );
  const locks = new Map<string, Set<boolean | undefined>>();
  for (const [, id = '', entry = ''] of files.flatMap((file) => [...file.matchAll(gateEntry)])) {
    const name = constants.get(id);
    if (name !== undefined) locks.set(name, (locks.get(name) ?? new Set<boolean | undefined>()).add(lockedValue(entry, minor)));
  }
  const locked = new Map<string, boolean>();
  // some gates are listed in two modules, which must agree
  for (const [name, [value, ...others]] of locks) if (value !== undefined && others.length === 0) locked.set(name, value);
  return { ...namesWith('RotateKubeletServerCertificate', [...locks.keys()], [...constants.values()]), locked };
}

function parseKubeadmGates(sources: Sources): Names {
  const files = sources('k8s.io/kubernetes/cmd/kubeadm/app/features');
  if (!files.some((file) => file.includes('var InitFeatureGates = FeatureList{'))) throw new Error('no feature gates of kubeadm');
  return {
    defined: new Set(captured(files, /^\t(\w+):\s*\{\s*FeatureSpec:/gm)),
    mentioned: new Set(captured(files, /"(\w+)"/g)),
  };
}

const parsePlugins = (files: readonly string[]): Names =>
  namesWith('NodeRestriction', captured(files, /\bPluginName(?: string)?\s*=\s*"([A-Z]\w*)"/g), captured(files, /"([A-Z]\w*)"/g));

export const byProgram = <T>(select: (program: KubernetesBinary) => T): Record<KubernetesBinary, T> => ({
  'kube-apiserver': select('kube-apiserver'),
  'kube-controller-manager': select('kube-controller-manager'),
  'kube-scheduler': select('kube-scheduler'),
  kubelet: select('kubelet'),
});

export interface ReleaseNames {
  readonly minor: number;
  readonly gates: Gates;
  readonly kubeadmGates: Names;
  readonly admissionPlugins: Names;
  readonly flags: Record<KubernetesBinary, Names>;
}

export function scanRelease(release: Release): ReleaseNames {
  const sources = loadSources(release);
  const files = byProgram((program) => collectFiles(program, sources));
  return {
    minor: release.minor,
    gates: parseGates(Object.values(files).flat(), release.minor),
    kubeadmGates: parseKubeadmGates(sources),
    admissionPlugins: parsePlugins(files['kube-apiserver']),
    flags: byProgram((program) => parseFlags(files[program])),
  };
}
