import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { address, port, secretName, user } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';

const loginSecret = setting(secretName, { about: { en: 'the password, or the private key', zh: '密码或私钥' } });

/** The SSH login method. `secret` is the *name* of a secret; its value is in the vault or the secrets file. */
export const authentication = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('password'), secret: loginSecret }),
  z.strictObject({
    kind: z.literal('key'),
    secret: loginSecret,
    passphrase: setting(secretName.optional(), { about: { en: 'the passphrase of the private key', zh: '私钥的口令' } }),
  }),
  z.strictObject({ kind: z.literal('agent') }),
  z.strictObject({
    kind: z.literal('keyboard-interactive'),
    secret: setting(secretName.optional(), {
      about: {
        en: 'the response to the password prompt; you answer any other prompts interactively',
        zh: '用于回答密码提问；其他问题会向您询问',
      },
    }),
  }),
]);
export type Authentication = z.infer<typeof authentication>;

/**
 * How the user becomes root: already root, with sudo (a password, if it prompts for one, is sent on stdin), or with `su -`, on a
 * terminal if there is one.
 */
export const become = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('none') }),
  z.strictObject({
    kind: z.literal('sudo'),
    secret: setting(secretName.optional(), {
      about: { en: 'the user’s password, if sudo asks for it', zh: '用户的密码，仅当 sudo 需要时填写' },
    }),
  }),
  z.strictObject({
    kind: z.literal('su'),
    secret: setting(secretName, { about: { en: 'the password of root', zh: 'root 的密码' } }),
  }),
]);
export type Become = z.infer<typeof become>;

/** The schema of a bastion or a jump host. @param host its name in the Chinese texts */
const hop = (host: string) =>
  z.strictObject({
    address: setting(address, { about: { en: 'the address of the bastion or jump host', zh: `${host}的地址` } }),
    port: setting(port.default(22), { about: { en: 'the SSH port of the bastion or jump host', zh: `${host}的 SSH 端口` } }),
    user: setting(user, { about: { en: 'the SSH user on the bastion or jump host', zh: `登录${host}的用户` } }),
    auth: setting(authentication, { about: { en: 'the login method', zh: '登录方式' } }),
  });

/** `{bastion}` stands for the bastion's user, `{user}` and `{host}` for the account and the address of the host. */
const bastionLogin = z
  .string(withFormat('bastionLogin'))
  .regex(/^(?=.*\{host\})([\w.@/#%+=~-]|\{(host|user|bastion)\}){1,200}$/, withFormat('bastionLogin'));

/**
 * The host through which the nodes are reached. Usually it forwards connections, and Barque logs in to the nodes through it. With
 * `login` the bastion logs in itself: it takes the host and the account from the login name, and `auth` is only for the bastion.
 */
export const bastion = hop('堡垒机').extend({
  login: setting(bastionLogin.optional(), {
    about: {
      en: 'the SSH user name template, for a bastion that selects the target host from the user name',
      zh: '用于由登录名指定目标主机的堡垒机：登录名的格式',
    },
  }),
  via: setting(hop('跳板机').optional(), {
    about: { en: 'a jump host that forwards connections to the bastion', zh: '位于堡垒机之前的跳板机，把连接转发给堡垒机' },
  }),
});
export type Bastion = z.infer<typeof bastion>;

export const access = z.strictObject({
  user: setting(user.default('root'), { about: { en: 'the SSH user on the hosts', zh: '登录主机的用户' } }),
  auth: setting(authentication, {
    about: {
      en: 'the login method: a password, a private key, your computer’s SSH agent, or keyboard-interactive',
      zh: '登录方式：密码、私钥、本机的 SSH agent，或回答主机的提问',
    },
  }),
  become: setting(become.default({ kind: 'none' }), {
    about: { en: 'how the user becomes root. Use `none` if the SSH user is root', zh: '如何提权为 root。`none`：本身就是 root' },
  }),
  bastion: setting(bastion.optional(), {
    about: {
      en: 'an SSH jump host through which the nodes are reached: [Sites behind a bastion](handbook/bastions.md)',
      zh: '连接其他主机所经过的堡垒机，见 [通过堡垒机部署](handbook/bastions.zh-CN.md)',
    },
  }),
});
export type Access = z.infer<typeof access>;
