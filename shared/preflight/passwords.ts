import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

const leastDays = 14;

/** Warns if the password of the SSH user or of root is about to expire. */
export const passwords: HostCheck = {
  id: 'passwords',
  name: { en: 'Expiry of passwords', zh: '密码有效期' },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, facts: { expiring = [] } }) =>
      expiring
        .filter(({ days }) => days < leastDays)
        .map((one) => warning(problem('check.password-expires', { ...one, leastDays }, { host }))),
    ),
};
