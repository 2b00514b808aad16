import { mkdir, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TextWriter, Uint8ArrayReader, ZipReader } from '@zip.js/zip.js';
import PizZip from 'pizzip';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { main } from '../../electron/cli/main.ts';
import { type Engine, openEngine } from '../../electron/engine/api/engine.ts';
import { listFaults } from '../../shared/cluster/health-report.ts';
import { followToEnd, readDraftSpec } from './engine-contract.ts';

const signal = new AbortController().signal;
const timeout = 3 * 60_000;
let folder: string;
let engine: Engine;
let dir: string;
const waitForOutcome = async (started: Promise<{ run: string }>) =>
  (await followToEnd(engine.api, dir, (await started).run)).state.status;
const apply = async () =>
  waitForOutcome(engine.api['runs.start']({ dir, spec: await readDraftSpec(engine.api, dir), accepted: [] }, signal));
const repair = () => waitForOutcome(engine.api['repair.begin']({ dir, discardEdits: false }, signal));
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-health-'));
  engine = openEngine({ home: join(folder, 'home'), config: join(folder, 'config'), host: 'web', version: '0' });
  dir = (await engine.api['practice.start']({ masters: 3, workers: 1, speed: 1000 }, signal)).dir;
  expect(await apply()).toBe('success');
}, timeout);
afterEach(() => void vi.useRealTimers());
afterAll(async () => {
  await engine.close();
  await rm(folder, { recursive: true, force: true });
});

async function status() {
  for await (const item of engine.api['status.look']({ dir }, signal)) if (item.type === 'status') return item.status;
  throw new Error('the stream ended without a result');
}
const injectDrift = () => engine.api['practice.damage']({ dir, masters: ['master-2', 'master-3'], host: 'worker-1' }, signal);
const lastHealthCheck = async () => (await engine.api['clusters.open']({ dir }, signal)).health;
const readExportedReport = () => readFile(join(dir, 'exports', 'report.en.md'), 'utf8');
const firstPage = (report: string): string => report.slice(0, report.indexOf('\n## '));
const findSection = (report: string, title: string) => report.split('\n## ').find((section) => section.startsWith(title)) ?? '';
const report = async () => (await engine.api['handOver.summary']({ dir }, signal)).report;

async function documentText(): Promise<string> {
  const { path } = await engine.api['handOver.document']({ dir, language: 'en' }, signal);
  return (
    new PizZip(await readFile(path))
      .file('word/document.xml')
      ?.asText()
      .replace(/<[^>]*>/g, '') ?? ''
  );
}

async function readReportFromZip(archive: string): Promise<string> {
  const entries = await new ZipReader(new Uint8ArrayReader(await readFile(archive))).getEntries();
  const entry = entries.find(({ filename }) => filename === 'report.en.md');
  return entry?.directory === false ? entry.getData(new TextWriter()) : '';
}

test('a deployment ends with a health check, for its report and for the list of clusters', async () => {
  expect(firstPage(await readExportedReport())).toMatch(/Health check at .*: healthy\.[^]*Nodes Ready: 4 of 4/);
  expect(await lastHealthCheck()).toMatchObject({ verdict: 'healthy', nodes: { ready: 4, all: 4 }, isBeforeRun: false });
});

test('an unchanged health result is not saved again, and status works even if the result cannot be saved', async () => {
  const file = join(dir, 'health.json');
  const before = await readFile(file, 'utf8');
  await status();
  expect(await readFile(file, 'utf8')).toBe(before);
  await rm(file);
  await mkdir(file);
  expect([(await status()).health?.verdict, await lastHealthCheck()]).toEqual(['healthy', undefined]);
  await rm(file, { recursive: true });
  await writeFile(file, '{', { mode: 0o600 });
  await status();
  expect(await lastHealthCheck()).toMatchObject({ verdict: 'healthy' });
});

test(
  'the report, the Word document and the exported archive all show a fault that occurred after the last run',
  { timeout },
  async () => {
    await injectDrift();
    const { path } = await engine.api['handOver.export']({ dir, keys: false }, signal);
    for (const text of [await readReportFromZip(path), await report(), await documentText()]) {
      expect(text).toMatch(/Health check at [\d :-]+: at risk\./);
      expect(text).toMatch(/Open issues[^]*master-2, master-3[^]*keepalived\.yaml[^]*Renewal dates/);
      expect(text).toContain('not confirmed by the current health check');
    }
    expect(await lastHealthCheck()).toMatchObject({ verdict: 'at-risk' });
  },
);

test('a repair is previewed and run; the health check from before it is marked as outdated', { timeout }, async () => {
  const hosts = new Set<string>();
  for await (const item of engine.api['repair.preview']({ dir, discardEdits: false }, signal))
    if (item.type === 'plan')
      for (const { host, risk, satisfied } of item.steps) if (!satisfied && risk !== 'read-only') hosts.add(host);
  expect([...hosts].sort()).toEqual(['master-2', 'master-3', 'worker-1']);
  expect(await repair()).toBe('success');
  expect(await lastHealthCheck()).toMatchObject({ isBeforeRun: true });
  await status();
  expect(await lastHealthCheck()).toMatchObject({ verdict: 'healthy', isBeforeRun: false });
});

test(
  "the report keeps the deployment's test results after an apply that only repairs, and after a failed run",
  { timeout },
  async () => {
    const records = (text: string) => [findSection(text, 'Verification'), findSection(text, 'Preflight checks')];
    const before = records(await report());
    expect(before[0]).toContain('4/4 Ready');
    await injectDrift();
    expect(await apply()).toBe('success');
    expect(firstPage(await readExportedReport())).toContain(': healthy.');
    expect(records(await readExportedReport())).toEqual(before);

    const fault = { dir, host: 'worker-1', fault: 'disk-full' } as const;
    await engine.api['practice.inject'](fault, signal);
    expect(await repair()).toBe('failed');
    await engine.api['practice.mend'](fault, signal);
    const after = await report();
    expect(firstPage(after)).toContain('The latest run (Repair): failed.');
    expect(records(after)).toEqual(before);
  },
);

test('`barque export` succeeds with unknown host keys and trusts none of them, even with --yes', { timeout }, async () => {
  const keys = join(dir, 'known_hosts');
  const to = join(folder, 'out.zip');
  await rename(keys, `${keys}.kept`);
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockImplementation(() => true));
  const exit = await main(['export', '-w', dir, '--to', to, '--yes'], { LANG: 'C' }).finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
  const pinned = await readFile(keys, 'utf8').catch(() => '');
  await rename(`${keys}.kept`, keys);
  expect([exit, pinned]).toEqual([0, '']);
  expect(firstPage(await readReportFromZip(to))).toMatch(/could not be checked at[^]*No host is reachable/);
});

test('a simulated cluster takes its scheduled backups, so that it is still healthy days later', async () => {
  expect((await status()).scheduled).toEqual({ overdue: false });
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 5 * 86_400_000, shouldAdvanceTime: true });
  const { scheduled, health } = await status();
  expect(scheduled).toMatchObject({ overdue: false, latest: { at: expect.any(Number) as number } });
  expect(health && listFaults(health)).toEqual([]);
});

test(
  'with a locked vault the acceptance document is still created, and says why the cluster was not checked',
  { timeout },
  async () => {
    await engine.api['vault.protect']({ dir, passphrase: 'a long enough passphrase' }, signal);
    await engine.api['vault.lock']({ dir }, signal);
    const text = await documentText();
    expect(text).toMatch(/could not be checked at [^]*locked[^]*The cluster/i);
    expect(text).not.toContain('None.');
  },
);
