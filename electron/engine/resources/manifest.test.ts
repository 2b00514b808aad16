import { beforeEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { reconcile } from './reconcile.ts';

import { type ReconcileFixture, createReconcileFixture, firstProblemOf, sha256 } from './reconciling.fixture.ts';

let node: ReconcileFixture['node'];
let context: ReconcileFixture['context'];
let states: ReconcileFixture['states'];
beforeEach(() => {
  ({ node, context, states } = createReconcileFixture());
});

describe('a manifest', () => {
  const content =
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: b\n  annotations:\n    x: "1"\n';
  const manifest: Resource = { kind: 'manifest', path: `${layout.manifests}/a.yaml`, content };
  let applied: string | undefined;
  let existing: ReturnType<typeof node.run>;
  beforeEach(() => {
    applied = undefined;
    existing = { status: 0 };
    node.run = (argv) => {
      if (argv.includes('apply')) applied = node.text(`${layout.manifests}/a.yaml`);
      if (argv.includes('--ignore-not-found')) return existing;
      if (argv.includes('get'))
        return applied === undefined
          ? { status: 1, errors: 'NotFound' }
          : { status: 0, output: `${sha256(content)}\n`.repeat(2) };
      return { status: 0 };
    };
  });

  it('is applied with its digest as an annotation on every object, and is up to date while all objects have it', async () => {
    expect(await reconcile([manifest], context)).toBe('changed');
    expect(applied?.match(/barque\/digest: sha256:[0-9a-f]{64}/g)).toEqual([
      `barque/digest: ${sha256(content)}`,
      `barque/digest: ${sha256(content)}`,
    ]);
    expect(applied).toContain("x: '1'");
    expect(await states([manifest])).toEqual(['satisfied']);
    node.run = () => ({ status: 0, output: `${sha256(content)}\nsha256:older\n` });
    expect(await states([manifest])).toEqual(['unsatisfied']);
  });

  it.each([
    ['manifest.not-owned', { status: 0, output: 'Secret\tdefault\tb\t\thelm\t  \n' }],
    ['manifest.unchecked', { status: 1, errors: 'Error from server (Forbidden)' }],
    ['manifest.unchecked', { status: 0, output: 'nonsense\n' }],
  ])('is neither stored nor applied after %s: %j', async (code, answer) => {
    existing = answer;
    expect(await firstProblemOf(reconcile([manifest], context))).toMatchObject({ code });
    expect([applied, [...node.files.keys()]]).toEqual([undefined, []]);
  });

  it('is observed again if the API does not respond right after it was applied', async () => {
    const run = node.run;
    let failuresLeft = 1;
    node.run = (argv) =>
      argv.includes('get') && applied !== undefined && failuresLeft-- > 0
        ? { status: 1, errors: 'TLS handshake timeout' }
        : run(argv);
    expect(await reconcile([manifest], context)).toBe('changed');
  });

  it('is retried while the API is unreachable, but not if the API rejects it', async () => {
    const run = node.run;
    let refusals = 1;
    node.run = (argv) => (argv.includes('apply') && refusals-- > 0 ? { status: 1, errors: 'connection refused' } : run(argv));
    expect(await reconcile([manifest], context)).toBe('changed');
    applied = undefined;
    node.run = (argv) => (argv.includes('apply') ? { status: 1, errors: 'error: a is invalid' } : run(argv));
    expect(await firstProblemOf(reconcile([manifest], context))).toMatchObject({
      code: 'manifest.refused',
      evidence: ['error: a is invalid'],
    });
  });
});
