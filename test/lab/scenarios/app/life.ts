import assert from 'node:assert/strict';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Uint8ArrayReader, TextWriter, ZipReader } from '@zip.js/zip.js';
import { labSpec, list, off, on, onNode } from '../../lab.ts';
import { run } from '../../command.ts';
import { type Barque, program } from '../barque.ts';
import { changedSteps, deploy, expectSuccess } from '../deploy.ts';
import { newestBackup, type Operator } from '../operator.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { packShop } from './shop.ts';
import { checkUpdate, expectProblems, openShopSite, type ShopSite } from './site.ts';

const ctr = '/opt/barque/bin/ctr -a /run/barque/containerd/containerd.sock -n k8s.io';

async function listPinned({ lab }: Stage, node: string): Promise<string[]> {
  const lines = (await onNode(lab, node, `${ctr} images ls`)).split('\n');
  return lines.flatMap((line) => (line.includes('shop') && line.includes('pinned=pinned') ? line.split(' ', 1) : []));
}

/** Starts an update, and returns once Helm has a pending revision. */
async function startUntilPending({ signal }: Stage, site: ShopSite, release: string): Promise<Barque> {
  const running = site.app(['update', release]);
  const pending = async () => (await site.kubectl('get secrets -n shop -l status=pending-upgrade -o name')) || undefined;
  await until('Helm has begun', 180, pending, signal, 1000);
  return running;
}

const expectHelmStopped = async ({ lab }: Stage) =>
  assert.match(await onNode(lab, 'm1', 'systemctl is-active barque-helm-shop-web || :'), /^inactive|^failed/);

/** The delta that the office makes from the site's file. */
async function deltaFor({ directory, say, signal }: Stage, site: ShopSite, release: string): Promise<string> {
  const folder = await directory();
  const [file, delta] = [join(folder, 'site.json'), join(folder, 'shop.delta')];
  await site.print(['app', 'site', '--to', file]);
  await run(process.execPath, [program, 'app', 'delta', release, '--for', file, '-o', delta], { signal });
  const sizes = await Promise.all([file, delta, release].map(async (path) => (await stat(path)).size));
  say(`        bytes of the site's file, the delta and the release: ${sizes.join(', ')}`);
  return delta;
}

/** The files of the zip that a command writes. */
async function readZipOf({ directory }: Stage, site: ShopSite, command: string): Promise<Map<string, string>> {
  const path = join(await directory(), 'out.zip');
  await site.print([command, '--to', path]);
  const entries = await new ZipReader(new Uint8ArrayReader(await readFile(path))).getEntries();
  const files = entries.flatMap((entry) => (entry.directory ? [] : [entry]));
  return new Map(await Promise.all(files.map(async (file) => [file.filename, await file.getData(new TextWriter())] as const)));
}

const textsOf = (files: ReadonlyMap<string, string>, name: RegExp): string =>
  [...files].flatMap(([path, text]) => (name.test(path) ? [text] : [])).join('\n');

async function checkFailedUpdates(stage: Stage, site: ShopSite): Promise<void> {
  const { check, signal } = stage;
  const broken = await packShop(stage, { version: '1.2.0', crashes: true });
  await check('1.2 crashes: the run says why, and returns to 1.1', async () => {
    const ended = await site.whileOrdering(() => site.app(['update', broken]).ended);
    stage.say(`        failed and returned in ${ended.seconds.toFixed(1)} s`);
    expectProblems(ended, 1, ['app.pod-failed', 'app.returned']);
    assert.match(JSON.stringify(ended.events), /fatal: no licence for shop with \*+/);
    await site.expectServing('1.1.0', 'hotfix');
  });
  await check('Cancel stops Helm, and returns to 1.1', async () => {
    const running = await startUntilPending(stage, site, broken);
    running.kill('SIGINT');
    expectProblems(await running.ended, 130, ['app.returned']);
    await expectHelmStopped(stage);
    await site.expectServing('1.1.0', 'hotfix');
  });
  await check('Barque is killed while Helm hangs: status and the support bundle show it', async () => {
    const running = await startUntilPending(stage, site, broken);
    running.kill();
    await running.ended;
    const crashes = async () => (await site.kubectl('get pods -n shop')).includes('CrashLoopBackOff') || undefined;
    await until('a pod crashes', 90, crashes, signal, 2000);
    assert.match(await site.print(['status']), /^shop +1\.1\.0 .* update to 1\.2\.0 unfinished .*:30080$/m);
    const support = await readZipOf(stage, site, 'support');
    assert.match(textsOf(support, /applications.shop.web-.*log$/), /fatal: no licence for shop with \S+$/m);
    assert.match(textsOf(support, /helm-history/), /pending-upgrade/);
    const password = atob(await site.kubectl('get secret db -n shop -o jsonpath={.data.password}'));
    assert.ok(!textsOf(support, /./).includes(password), 'the support bundle has the password');
  });
  await check('a rollback stops that Helm', async () => {
    await site.succeed('rollback', 'shop');
    await expectHelmStopped(stage);
    await site.expectServing('1.1.0', 'hotfix');
  });
}

async function checkPowerCut(stage: Stage, site: ShopSite, operator: Operator): Promise<void> {
  const { lab, signal } = stage;
  const running = await startUntilPending(stage, site, await packShop(stage, { version: '1.3.0', migrationSeconds: 8 }));
  await off(lab, 'm1');
  await on(lab, 'm1', { signal });
  const { status, seconds, events } = await running.ended;
  const last = events.at(-1);
  const codes = last?.type === 'run-finished' ? last.problems.map(({ code }) => code) : [];
  stage.say(`        the interrupted run ended after ${seconds.toFixed(0)} s with ${status} ${codes.join(' ')}`);
  if (last?.type === 'run-finished') for (const line of last.problems[0]?.evidence ?? []) stage.progress(`        ${line}`);
  if (status !== 0) await expectSuccess(operator.startInWorkspace('resume').ended);
  await site.expectServing('1.3.0');
  assert.equal((await listPinned(stage, 'w1')).length, 3);
}

async function checkRemoval(stage: Stage, site: ShopSite): Promise<void> {
  await site.succeed('remove', 'shop');
  const areGone = async () => (await site.kubectl('get pods -n shop -o name')) === '' || undefined;
  await until('the pods are gone', 30, areGone, stage.signal);
  const left = (await site.kubectl('get all,configmaps,secrets,pvc,pv -n shop -o name')).split('\n');
  const volumes = ['persistentvolume', 'persistentvolumeclaim'].flatMap((kind) => [`${kind}/data`, `${kind}/scratch`]);
  assert.deepEqual(left.toSorted(), ['configmap/kube-root-ca.crt', ...volumes, 'secret/db']);
  assert.deepEqual(await site.list(), []);
  for (const node of ['m1', 'w1', 'w2']) assert.deepEqual(await listPinned(stage, node), []);
}

export const life: Scenario = {
  name: 'app/life',
  shows:
    'a product with PostgreSQL under constant requests: update, a hotfix as a delta, a failed update, kills, a new node, repair, rollback, restore, removal',
  minutes: 35,
  expectedSeconds: 800,
  run: async (stage) => {
    const { lab, step, check } = stage;
    const first = await step('pack 1.0', () => packShop(stage, { version: '1.0.0' }));
    const { operator } = await deploy(stage, {
      masters: 1,
      workers: 2,
      choose: (all) => all.filter(({ name }) => name !== 'w2'),
    });
    const site = openShopSite(stage, operator);
    await check('a missing setting, and a value against the schema, are refused before any change', async () => {
      expectProblems(await site.app(['install', first]).ended, 2, ['app.setting-missing']);
      expectProblems(await site.app(['install', first, '--set', 'greeting=far too long to fit']).ended, 2, ['app.chart-refused']);
      assert.equal(await site.kubectl('get namespace shop --ignore-not-found'), '');
    });
    await step('install 1.0', () => site.succeed('install', first, '--set', 'greeting=hello'));
    await check('it serves, and installing it again changes nothing', async () => {
      await site.expectServing('1.0.0');
      assert.deepEqual(changedSteps(await site.succeed('install', first)), []);
    });
    const second = await packShop(stage, { version: '1.1.0' });
    await check('1.1 drops objects, keeps a claim, and migrates', () => checkUpdate(site, second));
    const hotfix = await packShop(stage, { version: '1.1.0', build: 'hotfix' });
    await step('a hotfix under the same tag comes as a delta, and reaches every pod', async () => {
      const delta = await deltaFor(stage, site, hotfix);
      await site.whileOrdering(() => site.succeed('update', delta));
      await site.expectServing('1.1.0', 'hotfix');
    });
    await check('the exported report has the application', async () =>
      assert.match(textsOf(await readZipOf(stage, site, 'export'), /report\.en\.md$/), /shop \| 1\.1\.0 .*:30080.*shop\/data/),
    );
    await checkFailedUpdates(stage, site);
    await check('the master loses power during Helm, and the update ends all the same', () =>
      checkPowerCut(stage, site, operator),
    );
    await check('a new node gets the images, without the release’s file', async () => {
      await operator.writeSpec(labSpec(await list(lab)));
      await expectSuccess(operator.run('apply'));
      assert.deepEqual(await listPinned(stage, 'w2'), await listPinned(stage, 'w1'));
    });
    await check('a repair brings back the images that a node has lost', async () => {
      await onNode(lab, 'w2', `${ctr} images rm --sync $(${ctr} images ls -q | grep shop)`);
      await expectSuccess(operator.operate(['repair']).ended);
      assert.deepEqual(await listPinned(stage, 'w2'), await listPinned(stage, 'w1'));
    });
    await check('a rollback returns to the hotfix', async () => {
      await site.whileOrdering(() => site.succeed('rollback', 'shop'));
      await site.expectServing('1.1.0', 'hotfix');
    });
    await check('a restore returns to the backup’s build, although its tag has named another since', async () => {
      await expectSuccess(operator.operate(['backup']).ended);
      const backup = await newestBackup(operator);
      await site.succeed('update', second);
      await expectSuccess(operator.operate(['restore', backup, '--confirm', 'lab', '--skip-backup']).ended);
      await until('the shop serves', 90, () => site.expectServing('1.1.0', 'hotfix').then(() => true), stage.signal, 3000);
    });
    await check('the removal leaves claims, volumes, the namespace and the password', () => checkRemoval(stage, site));
    await check('installed again, it has all its rows', async () => {
      await site.succeed('install', hotfix, '--set', 'greeting=hello');
      await site.expectServing('1.1.0', 'hotfix');
    });
    await check('Barque is killed during a good update, and resume finishes it', async () => {
      const running = await startUntilPending(stage, site, await packShop(stage, { version: '1.3.0', migrationSeconds: 4 }));
      running.kill();
      await running.ended;
      await expectSuccess(operator.startInWorkspace('resume').ended);
      await site.expectServing('1.3.0');
    });
  },
};
