import { describe, expect, test } from 'vitest';
import { memberOf, observedOf, recordFor } from '../../../../test/fixtures/cluster.ts';
import { lvsSpec, newDirector, runningDirector } from '../../../../test/fixtures/directors.ts';
import { siteWith } from '../../../../test/fixtures/findings.ts';
import { foundWith } from '../../../../test/fixtures/found-cluster.ts';
import { followOf } from '../../../../test/fixtures/scope.ts';
import { specOf } from '../../../../test/fixtures/site.ts';
import { problem } from '../../../problems/problem.ts';
import { checkedStatus } from '../../../../test/fixtures/health.ts';
import { changesBetween } from '../../../cluster/changes.ts';
import type { EndpointHost } from '../../../cluster/site.ts';
import { isHealthy } from '../../../cluster/status.ts';
import type { Step } from '../../../plan/plan.ts';
import type { ClusterSpec } from '../../../spec/cluster-spec.ts';
import { leave } from '../../remove-node/leave.ts';
import { reset } from '../../reset/reset.ts';
import { planOf, planSite } from '../plan.ts';
import type { ClusterState } from '../../../cluster/state.ts';
import { planWith } from '../../queries.fixture.ts';

const both = [runningDirector(3), runningDirector(4)];

const applied = (spec: ClusterSpec, deployed: ClusterSpec, directors: readonly EndpointHost[]) =>
  planSite({ ...siteWith({ spec, known: { record: recordFor(deployed), scope: followOf() } }), endpointHosts: directors }).steps;

function configOf({ resources }: Step): string {
  const file = resources.find((one) => one.kind === 'file' && one.path.endsWith('keepalived.conf'));
  return file?.kind === 'file' && typeof file.content === 'string' ? file.content : '';
}
const onDirectors = (steps: readonly Step[]) => steps.filter(({ host }) => host.startsWith('lvs-'));
/** Each step on a director, with the last bytes of its VRRP peers. */
const peersIn = (steps: readonly Step[]) =>
  onDirectors(steps).map((step) => [step.id, ...(configOf(step).match(/(?<=^ +10\.0\.0\.)\d+$/gm) ?? [])].join(' '));

describe('a new cluster', () => {
  const { steps } = planSite({
    ...siteWith({ spec: lvsSpec(3, 4) }),
    endpointHosts: [newDirector(3, { firewalls: ['nftables'] }), newDirector(4)],
  });

  test('has its directors before kubeadm init, and no node gets Keepalived', () => {
    expect(steps.find(({ title }) => title === 'init')?.needs).toEqual(
      expect.arrayContaining(onDirectors(steps).map(({ id }) => id)),
    );
    expect(peersIn(steps)).toEqual([
      'prepare-director/lvs-10-0-0-3',
      'prepare-director/lvs-10-0-0-4',
      'director/lvs-10-0-0-3 4',
      'director/lvs-10-0-0-4 3',
    ]);
    expect(JSON.stringify(steps.flatMap(({ resources }) => resources.filter(({ kind }) => kind === 'images')))).not.toContain(
      'keepalived',
    );
  });

  test('notes what a director has before anything is sent to it', () => {
    expect(onDirectors(steps)[0]?.resources.map(({ kind }) => kind)).toEqual(['inventory', 'file', 'noted']);
  });

  test('the files of a director', async () => {
    const files = onDirectors(steps)[2]?.resources.flatMap((one) =>
      one.kind === 'file' && /lvs|rules/.test(one.path) && typeof one.content === 'string'
        ? [`# ${one.path}\n${one.content}`]
        : [],
    );
    await expect(files?.join('\n')).toMatchFileSnapshot('golden/director.golden');
  });

  test('is tested on the directors, and through them from each master', () => {
    expect(
      steps
        .filter(({ title }) => /^(directors-serve|balancer-serves|single-vip)$/.test(title))
        .map(({ id }) => id)
        .toSorted(),
    ).toEqual([...['balancer-serves/m1', 'balancer-serves/m2', 'balancer-serves/m3', 'directors-serve/m1']]);
  });
});

describe('an existing cluster', () => {
  test('a running director gets no other program, and is not restarted', () => {
    const resources = onDirectors(applied(lvsSpec(3, 4), lvsSpec(3, 4), both)).flatMap((step) => step.resources);
    expect(resources.filter(({ kind }) => kind === 'binary')).toEqual([]);
    expect(resources.flatMap((one) => (one.kind === 'service' ? [one.watch] : []))).toEqual([[], []]);
  });

  test('a director is replaced so that the running ones always hear each other', () => {
    const steps = applied(lvsSpec(2, 4), lvsSpec(3, 4), [newDirector(2), runningDirector(4), runningDirector(3)]);
    expect(peersIn(steps)).toEqual([
      'prepare-director/lvs-10-0-0-2',
      'director/lvs-10-0-0-3 2 4',
      'director/lvs-10-0-0-4 2 3',
      'director/lvs-10-0-0-2 3 4',
      'remove-director/lvs-10-0-0-3',
      'director-peers/lvs-10-0-0-2 4',
      'director-peers/lvs-10-0-0-4 2',
    ]);
    const own = onDirectors(steps);
    own.slice(1).forEach(({ needs }, at) => expect(needs).toEqual([own[at]?.id]));
  });

  test('one that is removed while it is off stays a peer', () => {
    expect(peersIn(applied(lvsSpec(4), lvsSpec(3, 4), [runningDirector(4)]))).toEqual(['director/lvs-10-0-0-4 3']);
  });

  test("a former director's address that another cluster has now is left alone", () => {
    const steps = applied(lvsSpec(4), lvsSpec(3, 4), [runningDirector(4), newDirector(3, { cluster: 'another' })]);
    expect(peersIn(steps)).toEqual(['director/lvs-10-0-0-4']);
  });

  test('directors can be replaced while no worker is Ready; their order and logins are no change', () => {
    const record = recordFor(lvsSpec(3, 4));
    const state: ClusterState = { kind: 'degraded', away: [{ host: 'w1', how: 'not-ready' }] };
    const changes = (spec: ClusterSpec) => changesBetween({ spec, record, state, observed: observedOf(spec) });
    expect(changes(lvsSpec(1, 2))).toMatchObject({ refused: [], scope: { settings: new Set(['directors']) } });
    const directors = lvsSpec(4, 3).directors?.map((one) => ({ ...one, port: 2222 }));
    expect(changes({ ...record.spec, directors }).scope).toEqual(followOf());
  });

  test('a master that leaves is taken out of every pool', () => {
    // without a list of members, the record says who votes
    const voting = (name: string) => ({ etcd: { ...memberOf(name, ['m1', 'm2', 'm3']), members: undefined } });
    const cluster = {
      ...foundWith(lvsSpec(3, 4), { m1: voting('m1'), m2: voting('m2'), m3: voting('m3') }),
      endpointHosts: both,
    };
    const noPods = { status: 0, output: '{"items":[]}' };
    const intent = leave.plan(cluster, { operation: 'leave', nodes: ['m3'] }, () => noPods);
    const { steps } = planOf(cluster, intent.steps);
    expect(intent.refused).toEqual([]);
    expect(onDirectors(steps).map((step) => configOf(step).match(/(?<=real_server )\S+/g))).toEqual([
      ['10.0.0.11', '10.0.0.12'],
      ['10.0.0.11', '10.0.0.12'],
    ]);
  });

  test('a reset cleans the directors, and names one that it does not reach', () => {
    const cluster = { ...foundWith(lvsSpec(3, 4)), endpointHosts: [runningDirector(3)] };
    const { steps, warnings } = planWith(reset, cluster, { operation: 'reset', cluster: 'demo' });
    expect(peersIn(planOf(cluster, steps).steps)).toEqual(['remove-director/lvs-10-0-0-3']);
    expect(warnings).toMatchObject([{ code: 'reset.unreached', host: 'lvs-10-0-0-4' }]);
  });

  test('a reset cleans the directors of an earlier spec, although the endpoint is another one now', () => {
    const cluster = { ...foundWith(specOf()), formerly: [lvsSpec(3)], endpointHosts: [runningDirector(3)] };
    const { steps } = planWith(reset, cluster, { operation: 'reset', cluster: 'demo' });
    expect(peersIn(planOf(cluster, steps).steps)).toEqual(['remove-director/lvs-10-0-0-3']);
  });

  test.each<[string, readonly EndpointHost[], boolean]>([
    ['running m1,m2,m3', both, true],
    ['running m1,m3', [runningDirector(3), runningDirector(4, [11, 13])], false],
    ['stopped ', [runningDirector(3), newDirector(4)], false],
    ['unknown ', [runningDirector(3)], false],
  ])('the status of a director: %s', (told, directors, healthy) => {
    const spec = lvsSpec(3, 4);
    const unreached = problem('ssh.connection-lost', { address: '10.0.0.4', reason: 'closed' }, { host: 'lvs-10-0-0-4' });
    const status = checkedStatus(spec, {
      ...{ record: recordFor(spec), observed: observedOf(spec), endpointHosts: directors, vipHolders: ['lvs-10-0-0-3'] },
      ...{ problems: directors.length === 2 ? [] : [unreached], skipped: [], backups: [], mounts: new Map() },
    });
    expect(status.directors?.map(({ state, pool }) => `${state} ${pool.join()}`)).toEqual(['running m1,m2,m3', told]);
    expect(isHealthy(status)).toBe(healthy);
  });
});
