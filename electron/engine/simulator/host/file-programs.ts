import { createHash } from 'node:crypto';
import { reconcileEtcd } from '../etcd/members.ts';
import type { Call, Program } from '../program/program.ts';

const parseOperands = ({ argv }: Pick<Call, 'argv'>): string[] => argv.slice(1).filter((word) => !word.startsWith('-'));

/** `mv FROM TO`: into an existing directory, or to a new name. */
const mv: Program = (call) => {
  const { machine, cluster } = call;
  const [from = '', to = ''] = parseOperands(call);
  reconcileEtcd(cluster);
  const into = machine.files.at(to, true)?.type === 'directory';
  machine.files.rename(from, into ? `${to}${from.slice(from.lastIndexOf('/'))}` : to);
  machine.touch();
  cluster.notify();
  return 0;
};

/** `ln FROM TO`: simulates a hard link with a copy. */
const ln: Program = ({ machine: { files }, argv: [, from = '', to = ''] }) => {
  const content = files.read(from);
  if (content === undefined || files.at(to) !== undefined) return 1;
  files.write(to, 0o600, content);
  return 0;
};

/** `cp FROM TO`. */
const cp: Program = (call) => {
  const [from = '', to = ''] = parseOperands(call);
  const content = call.machine.files.read(from);
  if (content === undefined) return 1;
  call.machine.files.write(to, 0o600, content);
  return 0;
};

/** `grep [-q] [-h|-H] PATTERN FILE...`. */
const grep: Program = (call) => {
  const [pattern = '', ...paths] = parseOperands(call);
  const texts = paths.map((path) => call.machine.files.text(path));
  const lines = texts.flatMap((text = '', at) =>
    text
      .split('\n')
      .filter((line) => new RegExp(pattern).test(line))
      .map((line) => (call.argv.includes('-H') ? `${paths[at] ?? ''}:${line}` : line)),
  );
  if (!call.argv.includes('-q')) for (const line of lines) call.print(`${line}\n`);
  return texts.includes(undefined) ? 2 : Number(lines.length === 0);
};

/** `stat -L -c '%s %n' FILE...`. */
const stat: Program = ({ argv, machine, print }) => {
  const entries = argv.slice(4).map((path) => [path, machine.files.at(path, true)] as const);
  for (const [path, entry] of entries)
    if (entry) print(`${entry.type === 'file' ? entry.content.length : entry.type === 'directory' ? 4096 : 0} ${path}\n`);
  return Number(entries.some(([, entry]) => entry === undefined));
};

/** `head -c BYTES FILE`. */
const head: Program = ({ argv: [, , bytes, path = ''], machine, print }) => {
  const content = machine.files.read(path);
  if (content) print(content.subarray(0, Number(bytes)));
  return Number(content === undefined);
};

/** `test -e|-f|-s PATH`. */
const test: Program = (call) => {
  const [path = ''] = parseOperands(call);
  const { files } = call.machine;
  return Number(call.argv.includes('-s') ? !files.read(path)?.length : files.at(path, true) === undefined);
};

const sha256sum: Program = (call) => {
  const contents = parseOperands(call).map((path) => [path, call.machine.files.read(path)] as const);
  for (const [path, content] of contents)
    if (content) call.print(`${createHash('sha256').update(content).digest('hex')}  ${path}\n`);
  return Number(contents.some(([, content]) => content === undefined));
};

/** The simulated file utilities. They support only the options that Barque's scripts use. */
export const filePrograms: readonly (readonly [string, Program])[] = [
  ['test', test],
  ['stat', stat],
  ['head', head],
  ['rm', (call) => (parseOperands(call).forEach((path) => call.machine.files.removeTree(path)), 0)],
  ['rmdir', (call) => (parseOperands(call).forEach((path) => call.machine.files.removeTree(path)), 0)],
  ['touch', (call) => (parseOperands(call).forEach((path) => call.machine.files.write(path, 0o644, '')), 0)],
  ['mkdir', (call) => (parseOperands(call).forEach((path) => call.machine.files.makeDirectories(path, 0o700)), 0)],
  ['sync', () => 0],
  ['cp', cp],
  ['grep', grep],
  ['sha256sum', sha256sum],
  ['ln', ln],
  ['mv', mv],
];
