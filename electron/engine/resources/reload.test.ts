import { beforeEach, describe, expect, test } from 'vitest';
import { reconcile } from './reconcile.ts';
import { type Reconciling, reconciling, codeOf } from './reconciling.fixture.ts';

const noted = '/run/barque/keepalived/revision';
const [old, wanted] = ['0000000000000001', '0000000000000002'];
const resource = { kind: 'reload', container: 'keepalived', noted, revision: wanted, timeoutSeconds: 60 } as const;
const [running, ended, other] = ['a'.repeat(64), 'b'.repeat(64), 'c'.repeat(64)];

let node: Reconciling['node'];
let context: Reconciling['context'];
let states: Reconciling['states'];
let signalled: string[];
/** What a signal does. */
let reloads: () => void;
beforeEach(() => {
  ({ node, context, states } = reconciling());
  signalled = [];
  reloads = () => node.put(noted, `${wanted}\n`);
  node.run = (argv) => {
    if (argv.includes('containers')) return { status: 0, output: `${running}\n${ended}\n` };
    if (argv[0] === 'find') return { status: 0, output: `900.5 /run/x/${other}\n901.5 /run/x/${running}\n` };
    expect(argv).toContain('SIGHUP');
    signalled.push(argv.at(-1) ?? '');
    reloads();
    return { status: 0 };
  };
});

describe('a program that reads its configuration again', () => {
  test('is satisfied if it runs with this revision, or does not run', async () => {
    expect(await states([resource])).toEqual(['satisfied']);
    node.put(noted, `${wanted}\n`);
    expect(await states([resource])).toEqual(['satisfied']);
    expect(await reconcile([resource], context)).toBe('satisfied');
    expect(signalled).toEqual([]);
  });

  test('is not satisfied if it runs with another revision or an invalid one', async () => {
    for (const text of [`${old}\n`, '', 'x\u001b[2J', `${wanted} and more`]) {
      node.put(noted, text);
      expect(await states([resource])).toEqual(['unsatisfied']);
    }
  });

  test('gets a signal in its own running container, and the new revision is awaited', async () => {
    node.put(noted, `${old}\n`);
    expect(await reconcile([resource], context)).toBe('changed');
    expect(signalled).toEqual([running]);
    expect(await states([resource])).toEqual(['satisfied']);
  });

  test('gets no signal if only its record is left', async () => {
    node.put(noted, `${old}\n`);
    const run = node.run;
    node.run = (argv) => (argv[0] === 'find' ? { status: 0 } : run(argv));
    expect(await reconcile([resource], context)).toBe('changed');
    expect([signalled, node.files.has(noted)]).toEqual([[], false]);
  });

  test('that keeps the old revision is a problem', async () => {
    node.put(noted, `${old}\n`);
    reloads = () => undefined;
    expect(await codeOf(reconcile([{ ...resource, timeoutSeconds: -1 }], context))).toMatchObject({
      code: 'resource.not-in-place',
      params: { resource: 'reload keepalived', found: old, wanted },
    });
  });

  test('does not count as stopped if containerd does not answer', async () => {
    node.put(noted, `${old}\n`);
    node.run = () => ({ status: 1, errors: 'connection refused' });
    expect(await codeOf(reconcile([resource], context))).toMatchObject({ code: 'resource.not-in-place' });
    expect(node.files.has(noted)).toBe(true);
  });
});
