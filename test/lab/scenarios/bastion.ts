import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { commandLine } from '../../../shared/model/text/shell-words.ts';
import { account, type NamingOptions, throughNaming } from '../../fixtures/naming-bastion.ts';
import { argvInLab, labSpec, password } from '../lab.ts';
import { program, trusting } from './barque.ts';
import { prepare } from './deploy.ts';
import { type Cluster, proveFromOutside } from './proofs.ts';
import type { Scenario, Stage } from './stage.ts';

const code = '424242';

/** A way to the nodes, and what the person types. */
interface Way extends Pick<NamingOptions, 'terminal'> {
  readonly become?: 'sudo' | 'su';
  readonly typed?: string;
}

const smooth = { succeeded: true, asked: 1, audit: { logins: 4, failures: 0, locked: false } };

/** JumpServer and its like: no forwarding, no files, one host key, and the login name says which host is meant. */
export const bastion: Scenario = {
  name: 'bastion',
  shows: 'a cluster is deployed through a bastion that takes the host from the login name, where there is no other way',
  minutes: 20,
  run: async (stage) => {
    const cluster = await prepare(stage, { bare: true });
    await stage.step('apply through the bastion', () => through(stage, cluster, 'apply', {}, smooth));
    await proveFromOutside(stage, cluster);
  },
};

/** The ways to become root behind such a bastion, with the real sudo and su. Nothing is deployed. */
export const bastionLogins: Scenario = {
  name: 'bastion-logins',
  shows:
    'behind a bastion that asks for codes, sudo and su work with a terminal and without; one code is typed, and no account is locked',
  minutes: 15,
  run: async (stage) => {
    const cluster = await prepare(stage, { bare: true });
    const plan = (what: string, way: Way, expected = smooth) =>
      stage.check(what, () => through(stage, cluster, 'plan', way, expected));
    await plan('sudo', {});
    for (const terminal of ['given', 'ignored', 'refused'] as const)
      await plan(`su, terminal ${terminal}`, { become: 'su', terminal });
    await plan(
      'a wrong code',
      { typed: '000000' },
      { succeeded: false, asked: 1, audit: { logins: 0, failures: 1, locked: false } },
    );
  },
};

/** Starts the bastion on the operator's end of the lab's network, and runs a command of barque through it. */
async function through(stage: Stage, { nodes, operator }: Cluster, command: 'plan' | 'apply', way: Way, expected: typeof smooth) {
  const { terminal = 'ignored', become = 'sudo', typed = code } = way;
  const server = start(stage, [
    process.execPath,
    '--import',
    'tsx',
    join(import.meta.dirname, 'naming-bastion.ts'),
    terminal,
    code,
  ]);
  try {
    await once(server.stdout, 'readable');
    const spec = labSpec(nodes);
    const bastion = throughNaming(Number(String(server.stdout.read())));
    await operator.writeSpec({ ...spec, access: { ...spec.access, become: { kind: become, secret: 'root' }, bastion } });
    const secrets = join(await stage.directory(), 'secrets.json');
    await writeFile(secrets, JSON.stringify({ ssh: password, root: password, bastion: account.password }), { mode: 0o600 });
    const files = ['-f', operator.specFile, '-b', operator.bundle, '-w', operator.workspace, '--secrets', secrets];
    const { said, ...ended } = await onTerminal(stage, [command, ...files, '--yes'], typed);
    server.stdin.end();
    const audit: unknown = JSON.parse(await text(server.stdout));
    const found = { ...ended, audit };
    stage.say(`        ${become}, terminal ${terminal}, ${typed === code ? 'right' : 'wrong'} code: ${JSON.stringify(found)}`);
    assert.deepEqual(found, expected, said.slice(-3000));
  } finally {
    server.kill();
  }
}

/** Runs barque on a terminal, without which it asks for no code, and types one whenever it does. */
async function onTerminal(stage: Stage, args: readonly string[], typed: string) {
  const child = start(stage, ['script', '-qefc', commandLine([process.execPath, program, ...args]), '/dev/null']);
  let [said, asked] = ['', 0];
  child.stdout.setEncoding('utf8').on('data', (more: string) => {
    said += more;
    const hosts = new Set(said.match(/[mw]\d asks: /g));
    for (; asked < hosts.size; asked++) child.stdin.write(`${typed}\r`);
  });
  await once(child, 'close');
  return { succeeded: child.exitCode === 0, asked, said };
}

function start({ lab, signal }: Stage, command: readonly string[]) {
  const [file, ...argv] = argvInLab(lab, command);
  const env = { ...process.env, ...trusting(lab), SHELL: '/bin/sh', LC_ALL: 'C' };
  return spawn(file, argv, { stdio: ['pipe', 'pipe', 'inherit'], env, signal }).on('error', () => undefined);
}
