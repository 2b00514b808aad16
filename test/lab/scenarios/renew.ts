import assert from 'node:assert/strict';
import { z } from 'zod';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { inLab, onNode } from '../lab.ts';
import { type BarqueResult, describeExit, program, startBarque } from './barque.ts';
import { checkReapplyIsNoOp, expectSuccess } from './deploy.ts';
import { deletedImage } from './health/faults.ts';
import { kubectlOutside } from './kubectl.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';
import { describeDowntime, startWriter } from './writer.ts';

const namespace = 'renew';
/** The budget for the longest time without a successful write. */
const budgetMs = 3000;

/** Renews every leaf certificate, with an interruption, while a client writes all the time. */
export const renew: SharingScenario = {
  name: 'renew',
  shows:
    'all leaf certificates are renewed while a client writes; Barque is killed midway and the renewal is resumed; no write is lost',
  minutes: 20,
  ...onStandardCluster('external', 'healthy', testRenewal),
};

async function testRenewal(stage: Stage, cluster: Cluster): Promise<void> {
  const { step, check, say, lab, signal } = stage;

  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  const before = await step('barque certs list', () => listCertificates(stage, cluster));
  await check('every certificate matches the workspace', async () => {
    await Promise.resolve();
    const mismatched = [...before].filter(([, one]) => !['same', 'not-kept', 'rotated'].includes(one.match));
    assert.deepEqual(mismatched, []);
  });
  await step("a renewal is refused while an API server's image is missing, and a repair imports it", async () => {
    const { operator } = cluster;
    const { on, plant, code, isGone } = deletedImage('m2', 'kube-apiserver');
    await onNode(lab, on, plant);
    const ended = await startRenewal(stage, cluster).ended;
    assert.deepEqual([ended.status, ...ended.problems.map((one) => one.code)], [2, code], describeExit(ended));
    await expectSuccess(operator.operate(['repair', '-b', operator.bundle]).ended);
    await onNode(lab, on, isGone);
  });
  await kubectl(['create', 'namespace', namespace]);
  const writer = startWriter(lab, cluster.operator.adminConf, namespace);
  const events: RunEvent[] = [];
  const recordEvent = (event: RunEvent) => void events.push(event);
  try {
    await until('the client writes', 30, () => Promise.resolve(writer.writes.find((one) => one.ok)), signal);
    await step('a renewal is killed at the second master', async () => {
      const masters = new Set<string>();
      const triggered = await killRenewalAt(stage, cluster, (event) => {
        recordEvent(event);
        return event.type === 'resource-changed' && event.step.startsWith('renew/') && masters.add(event.step).size === 2;
      });
      say(`        ${triggered}`);
    });
    await step('an apply is refused while the renewal is unfinished', async () => {
      const ended = await cluster.operator.run('apply');
      assert.equal(ended.status, 2, describeExit(ended));
      assert.deepEqual(
        ended.problems.map((one) => one.code),
        ['certificates.renewal-unfinished'],
      );
    });
    const ended = await step('the renewal is resumed', () => expectSuccess(startRenewal(stage, cluster, recordEvent).ended));
    say(`        ${ended.seconds.toFixed(1)} s; ${formatStepDurations(ended)}`);
  } finally {
    await writer.stop();
    // also after a failed renewal, to show how long the API was unavailable
    say(`        ${describeDowntime(writer, events)}`);
  }
  stage.budget('renewal: API downtime', writer.longestOutage().awayMs, budgetMs);
  await check('no write that was acknowledged is lost', async () => {
    const names = await kubectl(['get', 'configmaps', '-n', namespace, '-o', 'jsonpath={.items[*].metadata.name}']);
    const stored = new Set(names.split(' '));
    const acknowledged = writer.writes.filter((one) => one.ok).map((one) => one.name);
    assert.deepEqual(
      acknowledged.filter((name) => !stored.has(name)),
      [],
    );
    say(`        ${acknowledged.length} writes acknowledged, all there`);
  });
  await step('every leaf certificate has a new serial number and matches the workspace; the CAs are unchanged', async () => {
    const after = await listCertificates(stage, cluster);
    assert.deepEqual([...after.keys()].sort(), [...before.keys()].sort());
    for (const [place, { group, match, certificate }] of after) {
      const serial = before.get(place)?.certificate?.serial;
      if (group === 'authority') assert.equal(certificate?.serial, serial, `${place} has changed`);
      else assert.notEqual(certificate?.serial, serial, `${place} is the old one`);
      assert.equal(match, 'same', place);
    }
    say(`        ${after.size} certificates`);
  });
  await step('kubeadm certs check-expiration agrees', async () => {
    for (const { name } of cluster.nodes.filter((node) => node.role === 'master')) {
      const text = await onNode(lab, name, '/opt/barque/bin/kubeadm certs check-expiration 2>/dev/null');
      // leaf certificates; the names of CAs end in `ca`
      const leaf = /^(admin|apiserver|controller|front|scheduler|etcd)\S*(?<!ca)\s+\S/;
      const lines = text.split('\n').filter((line) => leaf.test(line));
      assert.ok(lines.length >= 6, text);
      for (const line of lines) assert.match(line, /\b(364|365)d\b/, `${name}: ${line}`);
    }
  });
  await verifyClusterExternally(stage, cluster);
  await checkReapplyIsNoOp(stage, cluster.operator);
}

const access = ({ operator }: Cluster) => ['-w', operator.workspace, '--secrets', operator.secrets, '--yes'];

/** `barque certs renew` for every leaf certificate. */
export const startRenewal = ({ lab, signal }: Stage, cluster: Cluster, onEvent?: (event: RunEvent) => void) =>
  startBarque(lab, ['certs', 'renew', ...access(cluster)], { signal, ...(onEvent && { onEvent }) });

/** Runs a renewal until an event occurs, and returns what was changed before. */
async function killRenewalAt(stage: Stage, cluster: Cluster, triggers: (event: RunEvent) => boolean): Promise<string> {
  let triggered: RunEvent | undefined;
  const barque = startRenewal(stage, cluster, (event) => {
    if (triggered || !triggers(event)) return;
    triggered = event;
    barque.kill();
  });
  const ended = await barque.ended;
  assert.ok(triggered, `it ended before\n${describeExit(ended)}`);
  assert.equal(ended.status, null, 'it was to be killed');
  return `${'step' in triggered ? triggered.step : ''} ${'what' in triggered ? triggered.what : ''}`;
}

const formatStepDurations = ({ events }: BarqueResult): string => {
  const startedAt = new Map(events.flatMap((event) => (event.type === 'step-started' ? [[event.step, event.at] as const] : [])));
  return events
    .flatMap((event) =>
      event.type === 'step-finished'
        ? [`${event.step} ${((event.at - (startedAt.get(event.step) ?? event.at)) / 1000).toFixed(1)} s`]
        : [],
    )
    .join(', ');
};

const certificate = z.object({
  host: z.string().optional(),
  path: z.string(),
  group: z.string(),
  match: z.string(),
  certificate: z.object({ serial: z.string(), notAfter: z.string(), length: z.string() }).optional(),
});

/** The output of `barque certs list` by node and path. Exit code 1 means that a certificate needs attention. */
export async function listCertificates(
  { lab, signal }: Stage,
  { operator }: Pick<Cluster, 'operator'>,
): Promise<Map<string, z.infer<typeof certificate>>> {
  const argv = [
    ...['sh', '-c', '"$@" || [ $? = 1 ]', 'sh'],
    process.execPath,
    program,
    'certs',
    'list',
    '-w',
    operator.workspace,
    '--secrets',
    operator.secrets,
    '--yes',
    '--json',
  ];
  const lines = (await inLab(lab, argv, { signal })).split('\n');
  const listed = lines.find((line) => line.includes('"type":"certificates"')) ?? '{}';
  const { certificates } = z.object({ certificates: z.array(certificate) }).parse(JSON.parse(listed));
  return new Map(certificates.map((one) => [`${one.host ?? 'workspace'} ${one.path}`, one]));
}
