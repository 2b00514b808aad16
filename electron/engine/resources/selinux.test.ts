import { expect, test } from 'vitest';
import { reconcile } from './reconcile.ts';
import { createReconcileFixture } from './reconciling.fixture.ts';

test.each([
  ['1', 'enforcing', 'permissive'],
  ['0', 'Enforcing', 'permissive'],
  ['1', 'disabled', 'disabled'],
])('with enforce=%s, SELINUX=%s becomes %s and no other line changes', async (enforce, before, after) => {
  const { node, context } = createReconcileFixture();
  const config = (mode: string) => `# SELINUX=enforcing\nSELINUX=${mode}\nSELINUXTYPE=targeted\n`;
  node.put('/sys/fs/selinux/enforce', enforce);
  node.put('/etc/selinux/config', config(before));
  node.run = ([binary, mode = '']) => {
    if (binary === 'setenforce') node.put('/sys/fs/selinux/enforce', mode);
    return { status: 0 };
  };
  expect(await reconcile([{ kind: 'selinux' }], context)).toBe('changed');
  expect([node.text('/sys/fs/selinux/enforce'), node.text('/etc/selinux/config')]).toEqual(['0', config(after)]);
  expect(await reconcile([{ kind: 'selinux' }], context)).toBe('satisfied');
});
