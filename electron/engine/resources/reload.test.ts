import { beforeEach, describe, expect, test } from 'vitest';
import { reconcile } from './reconcile.ts';
import { type ReconcileFixture, createReconcileFixture, firstProblemOf } from './reconciling.fixture.ts';

const revisionFile = '/run/barque/keepalived/revision';
const [old, wanted] = ['0000000000000001', '0000000000000002'];
const resource = { kind: 'reload', container: 'keepalived', noted: revisionFile, revision: wanted, timeoutSeconds: 60 } as const;
const [running, exited, other] = ['a'.repeat(64), 'b'.repeat(64), 'c'.repeat(64)];

let node: ReconcileFixture['node'];
let context: ReconcileFixture['context'];
let states: ReconcileFixture['states'];
let signalled: string[];
/** The effect of SIGHUP. */
let onSignal: () => void;
beforeEach(() => {
  ({ node, context, states } = createReconcileFixture());
  signalled = [];
  onSignal = () => node.put(revisionFile, `${wanted}\n`);
  node.run = (argv) => {
    if (argv.includes('containers')) return { status: 0, output: `${running}\n${exited}\n` };
    if (argv[0] === 'find') return { status: 0, output: `900.5 /run/x/${other}\n901.5 /run/x/${running}\n` };
    expect(argv).toContain('SIGHUP');
    signalled.push(argv.at(-1) ?? '');
    onSignal();
    return { status: 0 };
  };
});

describe('a container that reloads its configuration on SIGHUP', () => {
  test('is up to date if it runs with the desired configuration revision, or does not run', async () => {
    expect(await states([resource])).toEqual(['satisfied']);
    node.put(revisionFile, `${wanted}\n`);
    expect(await states([resource])).toEqual(['satisfied']);
    expect(await reconcile([resource], context)).toBe('satisfied');
    expect(signalled).toEqual([]);
  });

  test('is out of date if it runs with a different or invalid configuration revision', async () => {
    for (const text of [`${old}\n`, '', 'x\u001b[2J', `${wanted} and more`]) {
      node.put(revisionFile, text);
      expect(await states([resource])).toEqual(['unsatisfied']);
    }
  });

  test('receives the signal while it runs, and the new revision is awaited', async () => {
    node.put(revisionFile, `${old}\n`);
    expect(await reconcile([resource], context)).toBe('changed');
    expect(signalled).toEqual([running]);
    expect(await states([resource])).toEqual(['satisfied']);
  });

  test('receives no signal if it has exited; its stale revision file is deleted', async () => {
    node.put(revisionFile, `${old}\n`);
    const run = node.run;
    node.run = (argv) => (argv[0] === 'find' ? { status: 0 } : run(argv));
    expect(await reconcile([resource], context)).toBe('changed');
    expect([signalled, node.files.has(revisionFile)]).toEqual([[], false]);
  });

  test('is reported if it keeps the old revision', async () => {
    node.put(revisionFile, `${old}\n`);
    onSignal = () => undefined;
    expect(await firstProblemOf(reconcile([{ ...resource, timeoutSeconds: -1 }], context))).toMatchObject({
      code: 'resource.not-in-place',
      params: { resource: 'reload keepalived', found: old, wanted },
    });
  });

  test('does not count as stopped if containerd does not answer', async () => {
    node.put(revisionFile, `${old}\n`);
    node.run = () => ({ status: 1, errors: 'connection refused' });
    expect(await firstProblemOf(reconcile([resource], context))).toMatchObject({ code: 'resource.not-in-place' });
    expect(node.files.has(revisionFile)).toBe(true);
  });
});
