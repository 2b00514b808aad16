import { expect, test } from 'vitest';
import { explain, problem } from './problem.ts';

test("a refused-password error does not show the secret's name as if it were the password", () => {
  const refused = problem('root.refused', { user: 'ops', how: 'sudo', secret: 'ssh.password' });
  expect(explain(refused, 'en').found).toMatch(/password \(saved as `?ssh\.password`?\)/);
  expect(explain(refused, 'zh').found).toMatch(/密码（已保存为 `?ssh\.password`?）/);
});
