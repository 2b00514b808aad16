import { findRelease, releases } from '../../../shared/catalog/releases.ts';
import { mergeProblems } from '../../../shared/preflight/merge/merge.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { exampleSpec, presets } from '../../../shared/spec/example.ts';
import { readSpec } from '../../engine/use-cases/workspaces.ts';
import { missingArgumentError, UsageError, invalidValueError } from '../arguments.ts';
import { warn, warnIfEndOfLife } from '../warnings.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import type { Command } from './command.ts';
import { hasEtcdRole, wantsMember } from '../../../shared/spec/roles.ts';

/** `barque spec new`: prompts for the settings and writes a spec file. */
export const specNew: Command = async ({ arguments: { operand: hostListFile }, console, signal }) => {
  if (!console.interactive)
    throw new UsageError({
      en: 'spec new is interactive and needs a terminal; `barque spec example` prints an example spec',
      zh: 'spec new 需要在终端中回答问题；`barque spec example` 可输出配置示例',
    });
  const { promptForSpec } = await import('../new-spec.ts');
  await promptForSpec(console, { list: hostListFile }, signal);
  return exit.success;
};

/** `barque spec example`: prints an example spec with comments. */
export const specExample: Command = ({ arguments: { preset: presetName = presets[0] }, console }) => {
  const preset = presets.find((p) => p === presetName);
  if (preset === undefined) return Promise.reject(invalidValueError(`--preset ${presetName}`, presets.join(' | ')));
  console.print(exampleSpec(preset));
  return Promise.resolve(exit.success);
};

const pluralize = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;

/** `barque spec check FILE`: reports every problem of a spec with its path and its line. */
export const specCheck: Command = async ({ arguments: args, console }) => {
  const file = args.operand ?? args.file;
  if (file === undefined) throw missingArgumentError('FILE');
  const { spec } = await readSpec(file);
  const { version } = spec.kubernetes;
  const supportedRange = [releases[0], releases.at(-1)].flatMap((release) => (release ? [`1.${release.minor}`] : []));
  if (findRelease(version) === undefined) {
    const unknown = problem('spec.version-unknown', { version, known: supportedRange });
    // Barque cannot build a 1.29 bundle, but deploys a hand-built one
    if (!version.startsWith('1.29.')) throw new ProblemError(unknown);
    warn(console, unknown);
  }
  warnIfEndOfLife(console, version);
  // problems in the `merge` overrides are only warnings here: only apply knows whether a cluster already runs with them
  for (const mergeProblem of mergeProblems(spec)) warn(console, mergeProblem);
  const masters = spec.nodes.filter((n) => n.roles.includes('master')).length;
  const workers = spec.nodes.filter(({ roles }) => roles.includes('worker') && !roles.includes('master')).length;
  const members = spec.nodes.filter((node) => wantsMember(spec, node)).length;
  // only apply knows whether a member is added, or a running cluster has lost one
  if (hasEtcdRole(spec) && members % 2 === 0) warn(console, problem('check.even-members', { members }));
  const etcd = hasEtcdRole(spec) ? { en: `, ${pluralize(members, 'etcd member')}`, zh: `，etcd 成员 ${members} 个` } : undefined;
  const { name, kubernetes } = spec;
  const summary = {
    en: `${file}: valid. Cluster ${name}: Kubernetes ${kubernetes.version}, ${pluralize(masters, 'master')}, ${pluralize(workers, 'worker')}${etcd?.en ?? ''}.`,
    zh: `${file}：配置无误。集群 ${name}：Kubernetes ${kubernetes.version}，master ${masters} 台，worker ${workers} 台${etcd?.zh ?? ''}。`,
  };
  if (args.json) console.print(jsonLine({ type: 'spec', path: file, name, kubernetes: kubernetes.version, masters, workers }));
  else console.print(`${summary[console.language]}\n`);
  return exit.success;
};
