import { beforeEach, describe, expect, it } from 'vitest';
import type { ServiceResource } from '../../../shared/plan/resources/service.ts';
import { reconcile } from './reconcile.ts';
import { type ReconcileFixture, createReconcileFixture, firstProblemOf } from './reconciling.fixture.ts';

let node: ReconcileFixture['node'];
let context: ReconcileFixture['context'];
let events: ReconcileFixture['events'];
let states: ReconcileFixture['states'];
/** The units that were started, in order. */
let starts: string[];
/** The hosts that answer. */
let answering: Set<string>;
let log: string;
beforeEach(() => {
  ({ node, context, events, states } = createReconcileFixture());
  starts = [];
  answering = new Set();
  log = '';
  node.put('/etc/x.conf', 'a');
  node.starts = (unit) => {
    starts.push(unit);
    return { active: 'active' };
  };
  node.run = ([binary = '', name = '', ...rest]) => {
    if (binary === 'journalctl') return { status: 0, output: log };
    if (binary !== 'ask') return { status: 127 };
    return answering.has(name) ? { status: 0, output: `${rest.join(' ')}\n` } : { status: 1, errors: `${name}: no answer\n` };
  };
});

const unit = 'x.service';
const service = (readinessProbe?: Partial<NonNullable<ServiceResource['readinessProbe']>>): ServiceResource => ({
  kind: 'service',
  unit,
  started: true,
  watch: ['/etc/x.conf'],
  readinessProbe: { argv: ['ask', 'x'], restart: true, timeoutSeconds: 0, ...readinessProbe },
});
const startUnresponsive = async () => {
  answering.add('x');
  await reconcile([service()], context);
  answering.delete('x');
  starts.length = 0;
};

describe('a running service', () => {
  it('is in the desired state only if its probe succeeds too', async () => {
    await startUnresponsive();
    expect(await states([service()])).toEqual(['unsatisfied']);
    answering.add('x');
    expect(await states([service()])).toEqual(['satisfied']);
    expect(await reconcile([service()], context)).toBe('satisfied');
    expect(starts).toEqual([]);
  });

  it('is restarted if systemd has started it in the second in which its file is written', async () => {
    answering.add('x');
    // every file of this node was changed at this time
    node.units.set(unit, { active: 'active', enabled: 'enabled', stamp: '-', since: 'Thu 1970-01-01 00:16:40 UTC' });
    expect(await reconcile([service()], context)).toBe('satisfied');
    await reconcile([{ kind: 'file', path: '/etc/x.conf', mode: 0o644, content: 'b' }, service()], context);
    expect(starts).toEqual([unit]);
  });

  it('is probed in the same round trip that reads its state', async () => {
    await startUnresponsive();
    node.trips.length = 0;
    await states([service()]);
    expect(node.trips).toEqual([['paths', 'units', 'run']]);
  });

  it('passes its probe if a line has the expected words in order, whatever is between them', async () => {
    await startUnresponsive();
    answering.add('x');
    const printing = (...words: string[]) => service({ argv: ['ask', 'x', 'grpc.v1   cri', ' - ', 'error'], prints: words });
    expect(await states([printing('grpc.v1', 'cri', 'error')])).toEqual(['satisfied']);
    expect(await states([printing('grpc.v1', 'cri', 'ok')])).toEqual(['unsatisfied']);
    expect(await states([printing('cri', 'grpc.v1')])).toEqual(['unsatisfied']);
  });

  it('that fails its probe is restarted once', async () => {
    await startUnresponsive();
    node.starts = () => {
      starts.push(unit);
      answering.add('x');
      return { active: 'active' };
    };
    expect(await reconcile([service()], context)).toBe('changed');
    expect(starts).toEqual([unit]);
  });

  it("that still fails its probe after a restart is reported with the probe's output and its log", async () => {
    await startUnresponsive();
    log =
      'level=info starting\nlevel=warning failed to load plugin: too many open files\nlevel=error no network\nlevel=info ready\n';
    expect(await firstProblemOf(reconcile([service()], context))).toEqual({
      code: 'service.silent',
      host: 'm1',
      params: { unit, seconds: 0 },
      evidence: ['x: no answer', ...log.trim().split('\n')],
    });
    expect(starts).toEqual([unit]);
  });

  it('that has just started is not started again', async () => {
    expect(await firstProblemOf(reconcile([service()], context))).toMatchObject({ code: 'service.silent' });
    expect(starts).toEqual([unit]);
  });
});

describe('a service that depends on peers on other hosts', () => {
  const others = ['m2', 'm3'].map((name) => ({ name, argv: ['ask', name] }));
  const member = service({ restart: false, others });

  it('is never restarted for failing its probe', async () => {
    await startUnresponsive();
    expect(await firstProblemOf(reconcile([member], context))).toMatchObject({ code: 'service.waits' });
    expect(starts).toEqual([]);
  });

  it('is reported as waiting for the hosts that do not answer', async () => {
    answering.add('m3');
    expect(await firstProblemOf(reconcile([member], context))).toMatchObject({
      code: 'service.waits',
      params: { unit, others: ['m2'], seconds: 0 },
    });
  });

  it('reports which hosts it waits for until they answer', async () => {
    const withLongTimeout = service({ restart: false, others, timeoutSeconds: 60 });
    context = {
      ...context,
      emit: (event) => {
        events.push(event);
        if (event.type === 'step-waiting') answering.add('x');
      },
    };
    expect(await reconcile([withLongTimeout], context)).toBe('changed');
    expect(events.filter(({ type }) => type === 'step-waiting')).toEqual([{ type: 'step-waiting', what: 'm2\nm3' }]);
    expect(starts).toEqual([unit]);
  });

  it('is not started again while it is starting with its current files', async () => {
    await startUnresponsive();
    node.units.set(unit, { active: 'activating', sub: 'start', enabled: 'enabled', stamp: node.units.get(unit)?.stamp ?? '' });
    expect(await firstProblemOf(reconcile([member], context))).toMatchObject({
      code: 'service.waits',
      params: { others: ['m2', 'm3'] },
    });
    expect(starts).toEqual([]);
  });

  it('is probed until its first success; the peers are not probed if the wait is short', async () => {
    const statuses = [1, 1, 0];
    const probed: string[] = [];
    node.run = ([, name = '']) => {
      probed.push(name);
      return { status: statuses.shift() ?? 1 };
    };
    expect(await reconcile([service({ restart: false, others, timeoutSeconds: 60 })], context)).toBe('changed');
    expect(probed).toEqual(['x', 'x', 'x']);
    expect(starts).toEqual([unit]);
  });

  it('is restarted if its files have changed', async () => {
    await startUnresponsive();
    node.put('/etc/x.conf', 'b');
    answering.add('x');
    expect(await reconcile([member], context)).toBe('changed');
    expect(starts).toEqual([unit]);
  });
});

describe('the start of a service', () => {
  it('is not complete while systemd still has a job pending for the unit', async () => {
    answering.add('x');
    node.starts = () => ({ active: 'active', job: true });
    context = {
      ...context,
      emit: (event) => {
        if (event.type === 'step-waiting') node.units.set(unit, { active: 'failed', enabled: 'enabled', stamp: '' });
      },
    };
    const resource = service({ timeoutSeconds: 60 });
    expect(await firstProblemOf(reconcile([resource], context))).toMatchObject({ code: 'service.failed' });
  });

  it('that failed is reported with its log, even if systemd keeps trying', async () => {
    log = 'because\n';
    for (const [active, sub] of [
      ['failed', 'failed'],
      ['activating', 'auto-restart'],
    ] as const) {
      node.starts = () => ({ active, sub });
      expect(await firstProblemOf(reconcile([service()], context))).toEqual({
        code: 'service.failed',
        host: 'm1',
        params: { unit, state: `${active} (${sub})` },
        evidence: ['because'],
      });
    }
  });
});

it('a service that watches no files is not restarted, even if a certificate renewal recorded a file digest for it', async () => {
  node.units.set(unit, { active: 'active', enabled: 'enabled', stamp: 'sha256:of-a-renewal' });
  answering.add('x');
  expect(await states([{ ...service(), watch: [] }])).toEqual(['satisfied']);
});
