import { expect, test } from 'vitest';
import { reconcile } from './reconcile.ts';
import { createReconcileFixture } from './reconciling.fixture.ts';

test("replaces the machine id and D-Bus's copy, then restarts the services that read it, once", async () => {
  const { node, context } = createReconcileFixture();
  const paths = ['/etc/machine-id', '/var/lib/dbus/machine-id'];
  for (const path of paths) node.put(path, 'old\n');
  const atRestarts: unknown[] = [];
  node.run = () => {
    atRestarts.push(paths.map((path) => node.text(path)));
    return { status: 0 };
  };
  for (const end of ['changed', 'satisfied']) expect(await reconcile([{ kind: 'machine-id', id: 'new' }], context)).toBe(end);
  expect(atRestarts).toEqual([['new\n', 'new\n']]);
});
