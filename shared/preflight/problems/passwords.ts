import { kind } from '../../problems/define.ts';

/** Logins that will soon stop working. */
export const passwords = {
  'check.password-expires': kind<{ user: string; days: number; leastDays: number }>({
    retry: true,
    en: (p) => ({
      what: `The password or account of ${p.user} expires`,
      found: p.days === 0 ? 'it has expired' : `days left: ${p.days}`,
      expected: `${p.leastDays} days or more: after it has expired, logins may be refused even with a key`,
      remedies: ['Change the password or have the account extended; if Barque uses the password, enter the new one'],
    }),
    zh: (p) => ({
      what: `${p.user} 的密码或账号即将或已经过期`,
      found: p.days === 0 ? '已过期' : `剩余 ${p.days} 天`,
      expected: `至少 ${p.leastDays} 天：过期后即使使用密钥也可能无法登录`,
      remedies: ['修改密码或延长账号有效期；如果 Barque 使用该密码，请填写新密码'],
    }),
  }),
};
