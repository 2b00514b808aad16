import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseSpecOrThrow } from '../engine/workspace/spec-text.ts';
import type { Console } from './console.ts';
import { promptForSpec } from './new-spec.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-new-spec-'));
});
afterEach(() => rm(dir, { recursive: true }));

/** A fake console that gives these answers in order. */
function scriptedConsole(...answers: string[]) {
  const output: string[] = [];
  const fail = () => Promise.reject(new Error('not expected'));
  const console: Console = {
    language: 'en',
    interactive: true,
    print: () => undefined,
    note: (line) => void output.push(line),
    problems: (problems) => void output.push(...problems.map(({ code }) => code)),
    warnings: () => undefined,
    confirm: fail,
    secret: fail,
    line: (question) => {
      const answer = answers.shift();
      return answer === undefined ? Promise.reject(new Error(`nobody answers: ${question}`)) : Promise.resolve(answer);
    },
    lines: () => Promise.resolve(answers.splice(0, answers.indexOf('') + 1)),
  };
  return { console, output, unusedAnswers: answers };
}
const { signal } = new AbortController();

it.each([
  ['1.34.4', true],
  ['1.30.14', true],
])('a new spec for Kubernetes %s has scheduled backups, and automatic certificate renewal is %s', async (version, autoRenew) => {
  const file = join(dir, 'prod.yaml');
  const { console } = scriptedConsole('10.0.0.11 m1', '', '', version, '', '', '10.0.0.5', file);
  await promptForSpec(console, {}, signal);
  const { backup, certificates } = parseSpecOrThrow(await readFile(file, 'utf8'));
  expect([backup, certificates.autoRenew]).toEqual([{ interval: '6h', retention: 14 }, autoRenew]);
});

it('creates a spec from typed hosts and the default answers', async () => {
  const file = join(dir, 'prod.yaml');
  const hosts = ['10.0.0.11 m1', '10.0.0.12 m2', '10.0.0.13 m3', '10.0.0.21 w1', ''];
  const { console, unusedAnswers } = scriptedConsole(...hosts, '', 'ops', '', '10.0.0.5', file);
  expect(await promptForSpec(console, { kubernetes: '1.34.4' }, signal)).toBe(file);
  expect(unusedAnswers).toEqual([]);
  const spec = parseSpecOrThrow(await readFile(file, 'utf8'));
  expect(spec.nodes.map(({ name, roles }) => [name, ...roles])).toEqual([
    ['m1', 'master'],
    ['m2', 'master'],
    ['m3', 'master'],
    ['w1', 'worker'],
  ]);
  expect(spec).toMatchObject({
    name: 'prod',
    kubernetes: { version: '1.34.4' },
    endpoint: { kind: 'keepalived', address: '10.0.0.5' },
    access: { user: 'ops', auth: { kind: 'password' }, become: { kind: 'sudo' } },
  });
});

it('names hosts after their assigned roles if only addresses are typed', async () => {
  const file = join(dir, 'prod.yaml');
  const { console, output } = scriptedConsole(
    '10.0.0.11',
    '10.0.0.12',
    '10.0.0.13',
    '10.0.0.21',
    '',
    '',
    'ops',
    '',
    '10.0.0.5',
    file,
  );
  await promptForSpec(console, { kubernetes: '1.34.4' }, signal);
  const names = parseSpecOrThrow(await readFile(file, 'utf8')).nodes.map(({ name }) => name);
  expect(names).toEqual(['master01', 'master02', 'master03', 'worker01']);
  expect(output.join()).not.toContain('worker02');
});

it('prompts again after an invalid answer or an existing file name', async () => {
  const [existing, file] = [join(dir, 'taken.yaml'), join(dir, 'site.yaml')];
  await writeFile(existing, 'mine');
  const hosts = ['10.0.0.300 m1 master', '', '10.0.0.11 m1 master', ''];
  const answers = ['Not a name', 'site', '9', '1.34.4', 'root', 'telnet', 'agent', '10.0.0.11', '10.0.0.5'];
  const { console, output, unusedAnswers } = scriptedConsole(...hosts, ...answers, existing, file);
  expect(await promptForSpec(console, {}, signal)).toBe(file);
  expect(unusedAnswers).toEqual([]);
  expect(output.filter((line) => /^[a-z]+\.[a-z-]+$/.test(line))).toEqual([
    'import.value',
    'spec.value',
    'spec.value',
    'spec.endpoint-is-node',
  ]);
  expect(await readFile(existing, 'utf8')).toBe('mine');
});

it('imports the CNI from an inventory, and shows what was used, assumed and skipped', async () => {
  const [list, file] = [join(dir, 'hosts.ini'), join(dir, 'prod.yaml')];
  const variables = 'kube_version=v1.34.4\nkube_network_plugin=calico\nvip=192.0.2.5\nansible_password=hunter2\ncolour=red';
  await writeFile(list, `[masters]\n192.0.2.11\n[all:vars]\n${variables}\n`);
  const { console, output } = scriptedConsole('', '', '', '', '', file);
  await promptForSpec(console, { list }, signal);
  expect(parseSpecOrThrow(await readFile(file, 'utf8'))).toMatchObject({
    network: { plugin: { kind: 'calico' } },
    endpoint: { address: '192.0.2.5' },
  });
  expect(output.map((line) => line.trim().replace(/ +/g, ' '))).toEqual(
    expect.arrayContaining([
      'CNI calico',
      'no name in the list: Barque generated one: master01',
      'not read by the importer: variable colour',
    ]),
  );
  expect(output.join()).not.toContain('hunter2');
});

it('imports the hosts and settings of another installer', async () => {
  const [list, file] = [join(dir, 'hosts.yaml'), join(dir, 'prod.yaml')];
  await writeFile(
    list,
    'all: { vars: { ansible_user: ops, kube_version: v1.34.4 }, children: { kube_control_plane: { hosts: { m1: { ansible_host: 192.0.2.11 } } } } }\n',
  );
  const { console } = scriptedConsole('', '', '', '', '192.0.2.5', file);
  await promptForSpec(console, { list }, signal);
  const { nodes, access, kubernetes } = parseSpecOrThrow(await readFile(file, 'utf8'));
  expect(nodes).toMatchObject([{ name: 'm1', address: '192.0.2.11', roles: ['master'] }]);
  expect([access.user, kubernetes.version]).toEqual(['ops', '1.34.4']);
});

it('rejects a file without hosts before any prompt', async () => {
  const list = join(dir, 'photo.png');
  await writeFile(list, Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0]));
  const { console } = scriptedConsole();
  await expect(promptForSpec(console, { list }, signal)).rejects.toMatchObject({ problems: [{ code: 'import.refused' }] });
  await expect(promptForSpec(console, { list: join(dir, 'none') }, signal)).rejects.toMatchObject({
    problems: [{ code: 'import.unreadable' }],
  });
});

it('makes no etcd host a master if the list names none', async () => {
  const file = join(dir, 'prod.yaml');
  const { console } = scriptedConsole('10.0.0.21 db1 etcd', '10.0.0.11 a1', '', '', '', '', '10.0.0.5', file);
  await promptForSpec(console, { kubernetes: '1.34.4' }, signal);
  expect(parseSpecOrThrow(await readFile(file, 'utf8')).nodes.map(({ roles }) => roles)).toEqual([['etcd'], ['master']]);
});
