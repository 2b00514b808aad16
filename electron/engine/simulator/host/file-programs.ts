import { createHash } from 'node:crypto';
import { settleEtcd } from '../etcd/running.ts';
import type { Call, Program } from '../program/program.ts';

const operandsOf = ({ argv }: Pick<Call, 'argv'>): string[] => argv.slice(1).filter((word) => !word.startsWith('-'));

/** `mv FROM TO`: into an existing directory, or to a new name. */
const mv: Program = (call) => {
  const { machine, cluster } = call;
  const [from = '', to = ''] = operandsOf(call);
  settleEtcd(cluster);
  const into = machine.files.at(to, true)?.type === 'directory';
  machine.files.rename(from, into ? `${to}${from.slice(from.lastIndexOf('/'))}` : to);
  machine.touch();
  cluster.tell();
  return 0;
};

/** `ln FROM TO`: another name for a file. */
const ln: Program = ({ machine: { files }, argv: [, from = '', to = ''] }) => {
  const content = files.read(from);
  if (content === undefined || files.at(to) !== undefined) return 1;
  files.write(to, 0o600, content);
  return 0;
};

/** `cp FROM TO`. */
const cp: Program = (call) => {
  const [from = '', to = ''] = operandsOf(call);
  const content = call.machine.files.read(from);
  if (content === undefined) return 1;
  call.machine.files.write(to, 0o600, content);
  return 0;
};

/** `grep [-q] [-h] PATTERN FILE...`. */
const grep: Program = (call) => {
  const [pattern = '', ...paths] = operandsOf(call);
  const texts = paths.map((path) => call.machine.files.text(path));
  const lines = texts.flatMap((text = '') => text.split('\n')).filter((line) => new RegExp(pattern).test(line));
  if (!call.argv.includes('-q')) for (const line of lines) call.print(`${line}\n`);
  return texts.includes(undefined) ? 2 : Number(lines.length === 0);
};

const sha256sum: Program = (call) => {
  const contents = operandsOf(call).map((path) => [path, call.machine.files.read(path)] as const);
  for (const [path, content] of contents)
    if (content) call.print(`${createHash('sha256').update(content).digest('hex')}  ${path}\n`);
  return Number(contents.some(([, content]) => content === undefined));
};

/** Programs for files, as far as scripts use them. */
export const filePrograms: readonly (readonly [string, Program])[] = [
  ['test', (call) => (call.machine.files.at(operandsOf(call)[0] ?? '', true) === undefined ? 1 : 0)],
  ['rm', (call) => (operandsOf(call).forEach((path) => call.machine.files.removeTree(path)), 0)],
  ['rmdir', (call) => (operandsOf(call).forEach((path) => call.machine.files.removeTree(path)), 0)],
  ['touch', (call) => (operandsOf(call).forEach((path) => call.machine.files.write(path, 0o644, '')), 0)],
  ['mkdir', (call) => (operandsOf(call).forEach((path) => call.machine.files.makeDirectories(path, 0o700)), 0)],
  ['sync', () => 0],
  ['cp', cp],
  ['grep', grep],
  ['sha256sum', sha256sum],
  ['ln', ln],
  ['mv', mv],
];
