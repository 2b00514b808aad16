import { expect, it } from 'vitest';
import { z } from 'zod';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { observeAll } from './observe.ts';
import { reconcile } from './reconcile.ts';
import { createReconcileFixture, firstProblemOf } from './reconciling.fixture.ts';

const stored = z.object({
  metadata: z.object({ annotations: z.record(z.string(), z.string()) }),
  data: z.object({ value: z.string() }),
});
const secret: Resource = { kind: 'secret', namespace: 'alerts', name: 'hook', content: [{ secret: 'hook', encoding: 'utf8' }] };

it('a Secret follows its value, which reaches neither a command line nor a diff, and stays in no file', async () => {
  const { node, context } = createReconcileFixture();
  const withValue = (value: string) => ({ ...context, resolve: () => Promise.resolve(value) });
  let applied: z.infer<typeof stored> | undefined;
  node.run = (argv) => {
    expect(argv.join(' ')).not.toMatch(/first|second/);
    if (argv.includes('apply')) applied = stored.parse(JSON.parse(node.text(argv.at(-1) ?? '') ?? ''));
    return applied ? { status: 0, output: `${applied.metadata.annotations['barque/digest'] ?? ''}\n` } : { status: 1 };
  };
  expect([await reconcile([secret], withValue('first')), await reconcile([secret], withValue('first'))]).toEqual([
    'changed',
    'satisfied',
  ]);
  expect((await observeAll([secret], withValue('second')))[0]?.detail).toEqual([
    { aspect: 'content', found: 'another secret', wanted: 'the secret' },
  ]);
  await reconcile([secret], withValue('second'));
  expect([applied?.data.value, [...node.files.keys()]]).toEqual([btoa('second'), []]);

  node.run = () => ({ status: 1, errors: 'Forbidden' });
  expect(await firstProblemOf(reconcile([secret], withValue('third')))).toMatchObject({ code: 'manifest.refused' });
  expect([...node.files.keys()]).toEqual([]);
});
