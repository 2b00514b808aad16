import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/** A password that expires in fewer days than this causes a warning. */
const minDays = 14;

/** Warns if the password of the SSH user or of root is about to expire. */
export const passwords: HostCheck = {
  id: 'passwords',
  name: { en: 'Password expiry', zh: '密码有效期' },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, facts: { expiring = [] } }) =>
      expiring
        .filter(({ days }) => days < minDays)
        .map((one) => warning(problem('check.password-expires', { ...one, leastDays: minDays }, { host }))),
    ),
};
