import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { emptyDraft } from '../../../shared/spec/draft/draft.ts';
import { latestDeployRequest, readRunRequest } from '../../engine/workspace/journal/run-request.ts';
import { type Practice, startPractice } from '../../engine/simulator/practice.fixture.ts';
import { takeLease } from '../../engine/workspace/lease.ts';
import { exit } from '../exit.ts';
import { main } from '../main.ts';
import { parseTestArguments } from '../arguments.fixture.ts';
import { openConsole } from '../console.ts';
import { openSession } from '../session.ts';
import { runInTerminal } from './run.ts';

let practice: Practice;
beforeEach(async () => {
  practice = await startPractice(1, 0);
  await practice.workspace.vault.set('ssh.password', practice.hosts.credentials.password);
});
afterEach(() => practice.close());

/** Runs a command on the workspace; returns its exit code and all that it printed. */
async function barque(...argv: string[]) {
  let printed = '';
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((text) => ((printed += String(text)), true)),
  );
  try {
    return { code: await main([...argv, '-w', practice.workspace.dir, '--yes'], { LANG: 'C' }), printed };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

test('`barque plan` locks the workspace, because it creates certificates', async () => {
  const plan = () => barque('plan', '-b', practice.hosts.bundle);
  const lease = await takeLease(practice.workspace.dir, 'somebody else');
  expect(await plan()).toMatchObject({ code: exit.refused, printed: expect.stringContaining('workspace.held') as string });
  await lease.release();
  expect(await plan()).toMatchObject({
    code: exit.success,
    printed: expect.stringMatching(/~ file \S+.*\n {8}type: missing/) as string,
  });
});

test('`barque verify` reads the bundle path and the accepted findings from the draft after the bundle was moved', async () => {
  const { workspace, hosts, folder } = practice;
  expect((await barque('apply', '-b', hosts.bundle)).code).toBe(exit.success);
  const manifest = (await latestDeployRequest(workspace))?.manifest;
  const bundle = join(folder, 'moved');
  await rename(hosts.bundle, bundle);
  const accepted = [{ check: 'system', code: 'check.firewall', by: 'Li', reason: 'agreed', manifest }];
  await workspace.saveDraft({ ...emptyDraft('practice'), bundle, accepted });
  expect((await barque('verify')).code).toBe(exit.success);
  expect(await readRunRequest(workspace, (await workspace.runs()).at(-1) ?? '')).toMatchObject({
    operation: 'verify',
    bundle,
    accepted,
  });
});

test('each operation prints its plan summary and its result', async () => {
  expect((await barque('apply', '-b', practice.hosts.bundle)).printed).toMatch(
    /steps on 1 hosts make changes[^]*passed all health checks/,
  );
  expect((await barque('certs', 'renew', '--only', 'etcd')).printed).toMatch(
    /new certificates on 1 nodes[^]*are renewed and in use/,
  );
  expect((await barque('backup')).printed).toMatch(
    /master-1: take an etcd snapshot[^]*Lost: Nothing\.\nKept: .*\nDuration: [^]*Done\.\n$/,
  );
  expect(await barque('reset', '--all')).toMatchObject({
    code: exit.refused,
    printed: expect.stringContaining('reset.not-named') as string,
  });
  expect(await barque('reset', '--all', '--confirm', 'practice')).toMatchObject({
    code: exit.success,
    printed: expect.stringMatching(/^Kept: .* a new one taken before the deletion/m) as string,
  });
});

test('each phase of a CA rotation states its impact once, and `--yes` is enough to start it', async () => {
  expect((await barque('apply', '-b', practice.hosts.bundle)).code).toBe(exit.success);
  for (const [phase, lost] of [
    ['trust', 'Lost: Nothing.'],
    ['switch', 'Lost: API access'],
  ] as const) {
    const { code, printed } = await barque('certs', 'rotate-ca', phase);
    expect(code).toBe(exit.success);
    expect(printed.match(/^(Downtime|Lost|Kept|Duration):/gm)).toEqual(['Downtime:', 'Lost:', 'Kept:', 'Duration:']);
    expect(printed).toContain(lost);
  }
});

test('a shutdown in a terminal still starts after a yes, as scripts for earlier releases expect', async () => {
  expect((await barque('apply', '-b', practice.hosts.bundle)).code).toBe(exit.success);
  const { signal } = new AbortController();
  const shutDown = async (answer: boolean) => {
    const quiet = { print: () => undefined, note: () => undefined, warnings: () => undefined };
    const console = {
      ...openConsole('en', false, () => undefined),
      ...quiet,
      interactive: true,
      confirm: () => Promise.resolve(answer),
    };
    const args = parseTestArguments('shutdown', '-w', practice.workspace.dir);
    const session = await openSession(args, console, false, signal);
    return runInTerminal({ arguments: args, console, signal }, session, { operation: 'shut-down' });
  };
  expect([await shutDown(false), await shutDown(true)]).toEqual([exit.refused, exit.success]);
});

test('`barque move` reads a list from Windows, shows its plan, and is resumed after a failure', async () => {
  const { hosts, folder } = practice;
  expect((await barque('apply', '-b', hosts.bundle)).code).toBe(exit.success);
  await hosts.readdress(new Map([['master-1', '10.91.0.11']]));
  const list = join(folder, 'addresses.csv');
  await writeFile(list, '\ufeffNode\tAddress\r\nmaster-1\t10.91.0.11\r\n', 'utf16le');
  expect(await barque('move', list)).toMatchObject({
    code: exit.refused,
    printed: expect.stringContaining('check.vip-outside') as string,
  });
  const move = (...options: string[]) => barque('move', list, '--vip', '10.91.0.10', ...options);
  expect((await move('--dry-run')).printed).toMatch(/Lost:[^]*Kept:[^]*Duration:[^]*master-1: 10\.90\.0\.11 → 10\.91\.0\.11/);
  expect(await practice.workspace.readSpec()).not.toContain('10.91.');

  const database = '/var/lib/etcd/member/snap/db';
  const master = practice.onHost('master-1');
  const data = master.readFile(database) ?? '';
  master.writeFile(database, 'damaged');
  expect((await move()).printed).toContain('move.no-majority');
  const [kept = ''] = master.listDiskContents().flatMap((line) => /^\S+barque-before-\S+\/snap\/db/.exec(line) ?? []);
  master.writeFile(kept, data);
  expect(await barque('resume')).toMatchObject({
    code: exit.success,
    printed: expect.stringContaining('The cluster is running at its new addresses') as string,
  });
  const { printed } = await barque('status', '--details');
  expect([printed.includes('10.90.'), printed.includes('10.91.0.10')]).toEqual([false, true]);
});
