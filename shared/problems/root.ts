import { kind, savedAs } from './define.ts';

/** Problems with becoming root on a host that was reached. */
export const rootProblems = {
  'root.refused': kind<{ user: string; how: string; secret: string }>({
    retry: false,
    en: ({ how: method, user, secret }) => ({
      what: `${method} rejected the password`,
      found: `user ${user}, password${savedAs(secret, 'en')}: refused by ${method}`,
      expected: method === 'su' ? "root's password" : `the password of ${user}`,
      remedies: ['Correct the password. Barque tried it only once, and only on this host, to avoid locking the account'],
    }),
    zh: ({ how: method, user, secret }) => ({
      what: `${method} 拒绝了密码`,
      found: `用户 ${user}，密码${savedAs(secret, 'zh')}：被 ${method} 拒绝`,
      expected: method === 'su' ? 'root 的密码' : `${user} 的密码`,
      remedies: ['更正该凭据；只在这一台主机上尝试了一次，以免账号被锁定'],
    }),
  }),
  'root.not-allowed': kind<{ user: string; how: string }>({
    retry: false,
    en: ({ how: method, user }) => ({
      what: `The user is not allowed to become root with ${method}`,
      found: `${method} denies root access to ${user}`,
      expected: 'a user that can run any command as root',
      remedies: [
        method === 'su'
          ? `Add ${user} to the group that may use su (often wheel)`
          : `Grant root access in sudoers, for example: \`${user} ALL=(ALL) ALL\``,
        'Or log in as another user',
      ],
    }),
    zh: ({ how: method, user }) => ({
      what: `该用户不能通过 ${method} 成为 root`,
      found: `${method} 不允许 ${user} 这样做`,
      expected: '可以 root 身份执行任意命令的用户',
      remedies: [
        method === 'su'
          ? `将 ${user} 加入允许使用 su 的组（通常是 wheel）`
          : `在 sudoers 中允许，例如：\`${user} ALL=(ALL) ALL\``,
        '或使用其他用户登录',
      ],
    }),
  }),
  // sudo or su is not installed
  'root.missing': kind<{ how: string }>({
    retry: false,
    en: ({ how: method }) => ({
      what: `The host has no ${method}`,
      found: `${method}: command not found`,
      expected: `${method} installed on the host, because the spec uses it to become root`,
      remedies: [`Install ${method}, or choose another way to become root in the spec (none, sudo, su)`],
    }),
    zh: ({ how: method }) => ({
      what: `主机上没有 ${method}`,
      found: `${method}：找不到命令`,
      expected: `主机上有配置中指定的 ${method}`,
      remedies: [`安装 ${method}，或在配置中选择其他成为 root 的方式（none、sudo、su）`],
    }),
  }),
  'root.password-needed': kind<{ user: string }>({
    retry: false,
    en: (p) => ({
      what: 'sudo requires a password, but none is set in the spec',
      found: `sudo needs the password of ${p.user}`,
      expected: 'the name of a secret in access.become.secret, or NOPASSWD in sudoers',
      remedies: ['Set access.become.secret in the spec', `Or allow sudo without a password: ${p.user} ALL=(ALL) NOPASSWD: ALL`],
    }),
    zh: (p) => ({
      what: 'sudo 需要密码，但配置中没有指定',
      found: `sudo 需要 ${p.user} 的密码`,
      expected: 'access.become.secret 中指定凭据名称，或在 sudoers 中设置 NOPASSWD',
      remedies: ['在配置中指定凭据', `或允许免密码：${p.user} ALL=(ALL) NOPASSWD: ALL`],
    }),
  }),
  'root.shell-failed': kind<{ how: string; exit: string }>({
    retry: false,
    en: ({ how: method, exit }) => ({
      what: 'No root shell could be started on the host',
      found: `${method}: ${exit === 'timeout' ? 'timed out' : `exited early (${exit})`}`,
      expected: '/bin/sh running as root',
      remedies: [
        'Check the host’s output',
        'Check that the user has a login shell and that its profile does not exit or block when there is no terminal',
        ...(method === 'sudo' && exit === 'timeout'
          ? ['Add the host’s name to its /etc/hosts: otherwise sudo waits for every nameserver that does not respond']
          : []),
      ],
    }),
    zh: ({ how: method, exit }) => ({
      what: '无法在主机上启动 root shell',
      found: `${method}：${exit === 'timeout' ? '未及时应答' : `提前结束（${exit}）`}`,
      expected: '以 root 身份运行的 /bin/sh',
      remedies: [
        '查看主机的输出',
        '检查该用户有登录 shell，且其 profile 在没有终端时不会退出或等待',
        ...(method === 'sudo' && exit === 'timeout'
          ? ['把主机名加入该主机的 /etc/hosts：否则 sudo 会等待每个无应答的 DNS 服务器']
          : []),
      ],
    }),
  }),
  'root.shell-ended': kind<{ exit: string }>({
    retry: true,
    en: (p) => ({
      what: 'The root shell on the host exited unexpectedly',
      found: `exited (${p.exit})`,
      expected: 'a shell that stays open until Barque has finished on the host',
      remedies: ['Check whether something on the host kills processes (OOM killer, ulimits, cleanup at logout), then try again'],
    }),
    zh: (p) => ({
      what: '主机上的 root shell 在使用中结束',
      found: `已结束（${p.exit}）`,
      expected: 'Barque 使用主机期间 shell 保持运行',
      remedies: ['检查主机上是否有人或程序终止进程（内存、ulimit、注销），然后重新运行'],
    }),
  }),
  'root.local': kind<{ user: string }>({
    retry: false,
    en: (p) => ({
      what: 'Barque is running locally on this host, but not as root',
      found: `running as ${p.user}, and the spec does not enable sudo`,
      expected: 'root, or sudo in access.become (su needs a terminal and works over SSH only)',
      remedies: ['Start Barque as root', 'Or set access.become to sudo in the spec'],
    }),
    zh: (p) => ({
      what: 'Barque 在主机本机上运行，但不是 root',
      found: `以 ${p.user} 身份运行，且配置中未指定 sudo`,
      expected: 'root，或在 access.become 中指定 sudo（su 需要终端，仅可通过 SSH 使用）',
      remedies: ['以 root 启动 Barque', '或在配置中将 access.become 设为 sudo'],
    }),
  }),
};
